package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.election.NodeView;
import dev.metallbj.text.ProblemFormats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broken gossip group is one problem, whatever symptoms the speakers report. */
class GossipFaultsTest {
    private final TestCluster cluster = new TestCluster();

    GossipFaultsTest() {
        cluster.service("web").on("a");
    }

    /** Lets c and each other node report this about each other. */
    private void reportBothWays(String kind) {
        for (String other : List.of("a", "b")) {
            cluster.reportProblem(other, true, kind, "c", "a firewall drops the packets");
            cluster.reportProblem("c", true, kind, other, "a firewall drops the packets");
        }
    }

    private void isolateC() {
        List.of("a", "b").forEach(node -> cluster.report(node).deadPeers.put("c", cluster.now));
        cluster.report("c").heartbeatExpiry = Optional.of(cluster.now.plusSeconds(10));
    }

    private void reportConflict(String node, String ip, String mac) {
        String text = ProblemFormats.formatConflict(new ProblemFormats.ConflictingHost(mac, "eth0"));
        cluster.reportProblem(node, true, "AddressConflict", ip, text);
    }

    @Test
    void aDifferentKeyExplainsTheFirewallAndTheConflictsBetweenNodes() {
        List.of("GossipWrongKey", "GossipPeerSilent", "GossipFlapping").forEach(this::reportBothWays);
        isolateC();
        reportConflict("a", "198.18.0.1", "02:00:00:00:00:0c");
        cluster.reportProblem("a", true, "AddressConflict", "198.18.0.2", "");

        assertEquals(List.of("error gossip-wrong-key"), cluster.problems());
        cluster.run("/status")
                .assertHas(
                        1,
                        "The speaker on c does not use the same gossip key as a and b, so two nodes can announce",
                        "delete pod -l app.kubernetes.io/component=speaker");
        assertEquals(
                List.of(Level.OK, Level.OK, Level.ERROR),
                cluster.overview("").nodes().stream().map(NodeRow::level).toList());

        cluster.report("a").problems.removeIf(problem -> problem.text().isEmpty());
        reportConflict("b", "198.18.0.1", "02:00:00:00:00:99");
        assertEquals(List.of("error AddressConflict/198.18.0.1/b", "error gossip-wrong-key"), cluster.problems());
    }

    @Test
    void ofTwoNodesNeitherIsBlamed() {
        cluster.reportProblem("a", true, "GossipNotEncrypted", "b", "");
        cluster.reportProblem("b", true, "GossipNoKey", "a", "");
        assertEquals(List.of("error gossip-not-encrypted"), cluster.problems());
        cluster.run("/status").assertHas(1, "The speakers on a and b do not use the same gossip encryption");
    }

    @Test
    void aConflictWithANodeNamesTheNode() {
        reportConflict("a", "198.18.0.1", "02:00:00:00:00:0c");
        cluster.run("/status")
                .assertHas(
                        1,
                        "also used by node c (MAC 02:00:00:00:00:0c)",
                        "on node c. To end the conflict, remove the IP from the pool",
                        "from that node instead only if nothing needs it there");
    }

    @Test
    void aMemberThatKeepsRejoiningIsAnErrorUnlessAFirewallExplainsIt() {
        reportBothWays("GossipFlapping");
        assertEquals(List.of("error gossip-flapping"), cluster.problems());
        cluster.run("/doctor").assertHas(1, "The speaker on c keeps leaving and rejoining");

        cluster.reportProblem("a", true, "GossipBlocked", "c", "");
        assertEquals(List.of("error gossip-blocked"), cluster.problems());
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a", "b, c"})
    void aSharedInternalIpIsNamedWhicheverNodeReportsTheFailure(String reporter, String peer) {
        giveAddressOfC("b");
        cluster.reportProblem(reporter, true, "GossipPeerSilent", peer, "a firewall drops the packets");
        assertEquals(List.of("error gossip-blocked"), cluster.problems());
        cluster.run("/doctor").assertHas(1, "b and c, because they have the same InternalIP 192.0.2.3", "--node-ip");
    }

    @Test
    void aSharedInternalIpIsNamedIfItsNodesDeclareAnotherOneDead() {
        giveAddressOfC("b");
        List.of("b", "c").forEach(node -> cluster.report(node).deadPeers.put("a", cluster.now));
        cluster.report("a").heartbeatExpiry = Optional.of(cluster.now.plusSeconds(10));
        cluster.run("/doctor").assertHas(1, "b and c, because they have the same InternalIP 192.0.2.3");
    }

    private void giveAddressOfC(String node) {
        List<IpAddress> addresses = List.of(IpAddress.parse("192.0.2.3"));
        cluster.nodes.put(
                node,
                new NodeInfo(new NodeView(node, Map.of(), false, false, addresses), true, addresses, List.of(), false));
    }

    @Test
    void aHungSpeakerWithAStandInIsNoOutage() {
        List.of("b", "c").forEach(node -> cluster.report(node).deadPeers.put("a", cluster.now));
        cluster.report("b").standInFor = Set.of("a");
        cluster.waitForGracePeriod();
        assertEquals(List.of("error speaker-not-ready/a"), cluster.problems());
        cluster.run("/why?service=shop/web").assertHas(0, "is announced by a", "on node a has stopped responding");
    }

    @Test
    void theEndpointsOfADeadNodeAreNamedUntilKubernetesRemovesThem() {
        cluster.service("local").on("a").local("a", "c");
        List.of("a", "b").forEach(node -> cluster.report(node).deadPeers.put("c", cluster.now));
        assertEquals(List.of("warning node-down/c"), cluster.problems());
        cluster.run("/why?service=shop/web").assertHas(0, "still has ready endpoints of 1 Service", "NotReady");
        assertEquals(
                List.of("shop/web"), cluster.overview("").findings().getFirst().services());

        cluster.services.values().forEach(service -> service.endpoints = Set.of("a", "b"));
        assertFalse(cluster.run("/status").text().contains("ready endpoints"));
    }

    @Test
    void aSpeakerWithoutItsGossipAddressCannotDeclareNodesDown() {
        List.of("a", "b").forEach(node -> cluster.report("c").deadPeers.put(node, cluster.now));
        cluster.reportProblem("c", true, "GossipAddressGone", "192.0.2.3", "the node no longer has this address");

        assertEquals(List.of("error GossipAddressGone/192.0.2.3/c"), cluster.problems());
    }

    @Test
    void aLostGossipAddressExplainsWhatLooksLikeAFirewall() {
        reportBothWays("GossipPeerSilent");
        isolateC();
        cluster.reportProblem("c", true, "GossipAddressGone", "192.0.2.3", "the node no longer has this address");

        assertEquals(List.of("error GossipAddressGone/192.0.2.3/c"), cluster.problems());
    }

    @Test
    void aNotReadyNodeCountsAsAnnouncingOnlyWhileGossipHasItsSpeaker() {
        cluster.service("kept").on("c");
        cluster.node("c", false, false, Map.of());
        cluster.speaker("c", false, cluster.now, "");
        cluster.reportProblem("a", false, "NotReadyMember", "c", "its speaker still runs");
        cluster.waitForGracePeriod();

        assertEquals(List.of("warning node-down/c"), cluster.problems());
        cluster.run("/why?service=shop/kept")
                .assertHas(0, "is announced by c", "Node c is NotReady, but its speaker runs and still announces");

        cluster.report("a").problems.clear();
        cluster.run("/why?service=shop/kept").assertHas(1, "Node c is down");
    }
}
