package dev.metallbj.speaker.cluster;

import dev.metallbj.election.Members;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Pod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Derives the live speakers from the speaker Pods. Nothing else counts, not even this speaker's knowledge that it is
 * running, so that all speakers see the same members and elect the same winner. Written by the client's callback
 * thread, and read by any thread.
 */
final class MemberTable {
    private final Map<String, Pod> pods = new HashMap<>();
    private final BiConsumer<Set<String>, Set<String>> onChange;
    private Set<String> nodes = Set.of();
    private volatile Members members = Members.EVERY_NODE;

    /**
     * @param onChange receives the old and the new nodes, which are empty while every node counts. Most Pod changes do
     *     not trigger it
     */
    MemberTable(BiConsumer<Set<String>, Set<String>> onChange) {
        this.onChange = onChange;
    }

    /**
     * Returns the members. Every node counts until a Pod has been seen, because until then either this speaker runs
     * outside a Pod or the label selector is wrong.
     */
    Members members() {
        return members;
    }

    void accept(Change<Pod> change) {
        if (change.kind() == Change.Kind.DELETED) {
            pods.remove(change.key());
        } else {
            pods.put(change.key(), change.object());
        }
        Set<String> before = nodes;
        nodes = memberNodes();
        Members present = Members.of(nodes);
        if (!present.equals(members)) {
            members = present;
            onChange.accept(before, nodes);
        }
    }

    /**
     * If no Pod is ready, the running Pods count, so that some node still announces. This happens after all nodes have
     * lost the API server, or while the speaker of a single-node cluster starts.
     */
    private Set<String> memberNodes() {
        Set<String> ready = new HashSet<>();
        Set<String> running = new HashSet<>();
        for (Pod pod : pods.values()) {
            if (!pod.getStatus().phase().equals("Running") || pod.isTerminating()) {
                continue;
            }
            if (pod.isReady()) {
                ready.add(pod.getSpec().nodeName());
            } else {
                running.add(pod.getSpec().nodeName());
            }
        }
        return Set.copyOf(ready.isEmpty() ? running : ready);
    }
}
