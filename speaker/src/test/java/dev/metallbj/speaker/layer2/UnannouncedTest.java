package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Exactly one speaker reports a Service that no node announces, and reports each cause once. */
class UnannouncedTest {
    private static final List<String> NODES = List.of("node-1", "node-2");
    private static final Map<String, String> EXCLUDED = Map.of(NodeView.EXCLUDE_LABEL, "");

    /** IPs whose node order starts with this speaker's node, and with the other node. */
    private static final String OURS = firstIs("node-1");

    private static final String THEIRS = firstIs("node-2");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    UnannouncedTest() {
        bench.cluster.node("node-2", Map.of());
        bench.peer(2);
    }

    @Test
    void reportsRulesAndNodesOnceAfterTheViewSettles() {
        exclude("node-1", "node-2");
        bench.cluster.service("web", OURS);
        bench.advance(Duration.ofMillis(2_900));
        assertEquals(List.of(), bench.events, "views may still be incomplete");
        bench.advance(Duration.ofHours(1));
        assertEquals(
                List.of("Warning default/web announceFailed: no node can announce LB IP \"" + OURS
                        + "\": label node.kubernetes.io/exclude-from-external-load-balancers: node-1, node-2 (to use them"
                        + " anyway, remove the label or start the speakers with --ignore-exclude-lb)"),
                bench.events);
    }

    @Test
    void leavesTheReportToTheFirstSpeakerInTheNodeOrder() {
        exclude("node-1", "node-2");
        bench.cluster.service("web", THEIRS);
        bench.advance(Duration.ofMinutes(1));
        assertEquals(List.of(), bench.events);
        bench.peer(2).status(Status.DEAD); // It was alive when the report was due.
        bench.advance(Duration.ofMinutes(3));
        assertEquals(List.of(), bench.events, "only the node list has changed");
        bench.advance(Duration.ofMinutes(2));
        assertEquals(1, bench.events.size());
        assertTrue(bench.events.getFirst().contains("no live speaker: node-2; label"), bench.events.getFirst());
    }

    @Test
    void reportsForASpeakerThatDiedBeforeItsReportWasDue() {
        exclude("node-1", "node-2");
        bench.advance(Duration.ofSeconds(20));
        long heard = bench.now;
        bench.cluster.service("web", THEIRS);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(4));
        bench.gossip.peer("node-2", new Peer(Status.DEAD, Optional.empty(), bench.now, heard));
        bench.advance(Duration.ofSeconds(1));
        assertEquals(1, bench.events.size(), () -> bench.events.toString());
        assertTrue(bench.events.getFirst().contains("no live speaker: node-2; label"), bench.events.getFirst());
    }

    @Test
    void doesNotLeaveTheReportToAMetalLbSpeaker() {
        exclude("node-1", "node-2");
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.cluster.service("web", THEIRS);
        bench.advance(Duration.ofSeconds(5));
        assertEquals(1, bench.events.size());
    }

    @Test
    void firstNodeReportsWithoutGossip() {
        bench.gossip.phase(Phase.OFF, 0);
        exclude("node-1", "node-2");
        bench.cluster.service("web", OURS);
        bench.cluster.service("other", THEIRS);
        bench.advance(Duration.ofSeconds(5));
        assertEquals(1, bench.events.size());
        assertTrue(bench.events.getFirst().startsWith("Warning default/web "), bench.events.getFirst());
    }

    @Test
    void aSpeakerThatHasLostItsLinkDoesNotReportForTheCluster() {
        bench.peer(2).announce(THEIRS);
        bench.cluster.service("web", THEIRS);
        bench.advance(Duration.ofSeconds(5));

        bench.links = Links.NONE;
        bench.peer(2).status(Status.DEAD);
        bench.advance(Duration.ofSeconds(30));
        assertEquals(List.of(), bench.events);

        bench.peer(2).status(Status.LEFT);
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(5));
        assertLastEvent("no node can announce");
    }

    @Test
    void ignoresAShortFailure() {
        exclude("node-1", "node-2");
        bench.cluster.service("web", OURS);
        bench.advance(Duration.ofSeconds(2));
        bench.cluster.node("node-1", Map.of());
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(20));
        assertEquals(
                List.of("Normal default/web nodeAssigned: announcing from node \"node-1\" with protocol \"layer2\""),
                bench.events);
    }

    @Test
    void ignoresNewServicesWithoutEndpointsAndForeignIps() {
        exclude("node-1", "node-2");
        bench.cluster.service("idle", false, OURS);
        bench.cluster.service("foreign", firstIs("node-1", "203.0.113."));
        bench.advance(Duration.ofMinutes(10));
        assertEquals(List.of(), bench.events);
    }

    @Test
    void limitsEventsWhileANodeFlaps() {
        bench.cluster.service("web", OURS);
        exclude("node-1", "node-2");
        bench.advance(Duration.ofSeconds(10));
        bench.events.clear();
        for (int i = 0; i < 360; i++) {
            bench.peer(2).status(i % 2 == 0 ? Status.DEAD : Status.ALIVE);
            bench.advance(Duration.ofSeconds(10));
        }
        assertTrue(bench.events.size() <= 12, () -> "in an hour: " + bench.events);
    }

    @Test
    void limitsEventsWhileTheSameCauseRecurs() {
        bench.cluster.service("web", OURS);
        for (int i = 0; i < 360; i++) {
            exclude("node-1", "node-2");
            bench.advance(Duration.ofSeconds(5));
            include("node-1", "node-2");
            bench.advance(Duration.ofSeconds(5));
        }
        long warnings =
                bench.events.stream().filter(e -> e.startsWith("Warning")).count();
        assertTrue(warnings >= 2 && warnings <= 13, warnings + " in an hour");
    }

    @Test
    void reportsAMissingAdvertisement() {
        bench.cluster.config = new Config(FakeCluster.config(List.of()).pools(), List.of());
        bench.cluster.service("web", OURS);
        bench.advance(Duration.ofSeconds(5));
        assertEquals(1, bench.events.size());
        assertTrue(
                bench.events.getFirst().contains("announceFailed: no advertisement covers"), bench.events.getFirst());
    }

    @Test
    void reportsEachChangedCauseWithoutWaitingForTheRepeatInterval() throws Exception {
        bench.cluster.service("web", OURS);
        for (String rack : List.of("7", "8", "7")) {
            selectRack(rack);
            bench.advance(Duration.ofSeconds(4));
            assertLastEvent("L2Advertisement \"edge\" selects only nodes with \"rack=" + rack + "\"");
        }
        exclude("node-1", "node-2");
        bench.advance(Duration.ofSeconds(4));
        assertLastEvent(NodeView.EXCLUDE_LABEL);
        assertEquals(4, bench.events.size(), bench.events::toString);
    }

    @Test
    void reportsAnotherCauseSoonAfterARecovery() throws Exception {
        bench.cluster.service("web", OURS);
        for (boolean sameCauseFirst : List.of(false, true)) {
            exclude("node-1", "node-2");
            bench.advance(Duration.ofSeconds(4));
            assertLastEvent(NodeView.EXCLUDE_LABEL);
            Config healthy = bench.cluster.config;
            include("node-1", "node-2");
            bench.advance(Duration.ofSeconds(4));
            assertLastEvent("nodeAssigned");
            if (sameCauseFirst) {
                exclude("node-1", "node-2");
                bench.advance(Duration.ofSeconds(4));
                include("node-1", "node-2");
            }
            selectRack("7");
            bench.advance(Duration.ofSeconds(4));
            assertLastEvent("rack=7");
            bench.cluster.config = healthy;
        }
    }

    @Test
    void reportsThatAnAnnouncedServiceLostItsLastEndpoint() {
        bench.cluster.service("web", OURS);
        bench.advance(Duration.ofSeconds(4));
        bench.cluster.service("web", false, OURS);
        bench.serviceChanged("web");
        bench.advance(Duration.ofHours(1));
        assertLastEvent("announceFailed: LB IP \"" + OURS + "\" is not announced: the service has no ready endpoints");
        assertEquals(2, bench.events.size(), bench.events::toString);
    }

    private void selectRack(String rack) throws Exception {
        List<LabelSelector> nodes =
                List.of(new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("rack", rack))));
        bench.cluster.config = new Config(
                bench.cluster.config.pools(),
                List.of(new Layer2Advertisement("edge", List.of(), List.of(), nodes, List.of(), List.of(), List.of())));
        bench.inbox.clusterChanged();
    }

    private void assertLastEvent(String expected) {
        assertTrue(bench.events.getLast().contains(expected), bench.events::toString);
    }

    private void exclude(String... nodes) {
        for (String node : nodes) {
            bench.cluster.node(node, EXCLUDED);
        }
        bench.inbox.clusterChanged();
    }

    private void include(String... nodes) {
        for (String node : nodes) {
            bench.cluster.node(node, Map.of());
        }
        bench.inbox.clusterChanged();
    }

    private static String firstIs(String node) {
        return firstIs(node, "198.51.100.");
    }

    private static String firstIs(String node, String block) {
        for (int i = 1; i < 255; i++) {
            String ip = block + i;
            if (NodeOrder.of(IpAddress.parse(ip), NODES).nodes().getFirst().equals(node)) {
                return ip;
            }
        }
        throw new AssertionError("no IP in the range has this node order");
    }
}
