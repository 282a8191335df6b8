package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.election.Members;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MemberTableTest {
    private static final String READY = "'phase': 'Running', 'conditions': [{'type': 'Ready', 'status': 'True'}]";
    private static final String NOT_READY = READY.replace("True", "False");
    private static final String TERMINATING = "'deletionTimestamp': '2026-01-01T00:00:05Z'";

    private final List<String> changes = new ArrayList<>();
    private final MemberTable table =
            new MemberTable((before, after) -> changes.add(new TreeSet<>(before) + " > " + new TreeSet<>(after)));

    @Test
    void everyNodeCountsUntilAPodIsSeen() {
        assertEquals(Members.EVERY_NODE, table.members());
        accept(Change.Kind.ADDED, "a", "", "'phase': 'Pending'");
        assertMembers();
        accept(Change.Kind.UPDATED, "a", "", READY);
        assertMembers("node-a");
        accept(Change.Kind.DELETED, "a", "", READY);
        assertMembers();
        assertEquals(List.of("[] > []", "[] > [node-a]", "[node-a] > []"), changes);
    }

    /** The old Pod is deleted and terminates, and then a new one starts and becomes ready. */
    @Test
    void aRollingUpdateLeavesAndReturnsOnce() {
        accept(Change.Kind.ADDED, "a", "", READY);
        accept(Change.Kind.ADDED, "b", "", READY);
        changes.clear();
        accept(Change.Kind.UPDATED, "a", TERMINATING, READY);
        assertMembers("node-b");
        accept(Change.Kind.UPDATED, "a", TERMINATING, NOT_READY);
        accept(Change.Kind.DELETED, "a", TERMINATING, NOT_READY);
        accept(Change.Kind.ADDED, "a", "", "'phase': 'Pending'");
        accept(Change.Kind.UPDATED, "a", "", NOT_READY);
        assertMembers("node-b");
        accept(Change.Kind.UPDATED, "a", "", READY);
        assertMembers("node-a", "node-b");
        assertEquals(List.of("[node-a, node-b] > [node-b]", "[node-b] > [node-a, node-b]"), changes);
    }

    @Test
    void aNewPodBesideTheOldOneKeepsItsNode() {
        accept(Change.Kind.ADDED, "a", "", READY);
        accept(Change.Kind.ADDED, "b", "", READY);
        accept(Change.Kind.ADDED, "b2", "", "'phase': 'Pending'");
        accept(Change.Kind.UPDATED, "b2", "", READY);
        accept(Change.Kind.UPDATED, "b", TERMINATING, READY);
        accept(Change.Kind.DELETED, "b", TERMINATING, NOT_READY);
        assertMembers("node-a", "node-b");
    }

    @Test
    void failedAndUnreadyPodsAreNotMembers() {
        accept(Change.Kind.ADDED, "a", "", READY);
        accept(Change.Kind.ADDED, "b", "", "'phase': 'Failed', 'reason': 'Evicted'");
        accept(Change.Kind.ADDED, "c", "", NOT_READY);
        accept(Change.Kind.ADDED, "d", "", READY.replace("'True'", "'Unknown'"));
        assertMembers("node-a");
    }

    /** Otherwise, a control plane that lost all of its nodes would withdraw every IP when it reconnects. */
    @Test
    void runningPodsCountIfNoneIsReady() {
        accept(Change.Kind.ADDED, "a", "", READY);
        accept(Change.Kind.ADDED, "b", "", READY);
        accept(Change.Kind.ADDED, "c", "", "'phase': 'Pending'");
        accept(Change.Kind.UPDATED, "a", "", NOT_READY);
        assertMembers("node-b");
        accept(Change.Kind.UPDATED, "b", "", NOT_READY);
        assertMembers("node-a", "node-b");
        accept(Change.Kind.UPDATED, "b", TERMINATING, NOT_READY);
        assertMembers("node-a");
        accept(Change.Kind.UPDATED, "c", "", READY);
        assertMembers("node-c");
    }

    private void assertMembers(String... nodes) {
        assertEquals(Members.of(Set.of(nodes)), table.members());
    }

    /** Applies a change of a Pod. The first letter of its name selects its node. */
    private void accept(Change.Kind kind, String name, String metadata, String status) {
        String json = "{'metadata': {'namespace': 'metallb-system', 'name': '" + name + "'"
                + (metadata.isEmpty() ? "" : ", " + metadata) + "}, 'spec': {'nodeName': 'node-" + name.charAt(0)
                + "'}, 'status': {" + status + "}}";
        try {
            Pod pod = new ObjectMapper().readValue(json.replace('\'', '"'), Pod.class);
            table.accept(new Change<>(kind, "metallb-system/" + name, pod));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }
}
