package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.check.FrameBudget;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.scripted.ReplyRecorder.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs fault scenarios with three speakers. No IP may have two owners, or none, for long (behaviour 7). */
@Tag("long")
class SegmentFaultTest {
    /** Without a controller, the Services get no home node. */
    private static final String NO_HOMES = "; always CONTROLLER_DOWN";

    private static final String FLAT = "nodes=3" + NO_HOMES;

    /** A node can lose its address on the clients' network and keep gossiping. */
    private static final String TWO_NETWORKS = "nodes=3 TWO_NETWORKS" + NO_HOMES;

    /** The time that gossip needs to detect a failure. */
    private static final long FAILOVER_MILLIS = 560;

    /** The time limits for detecting a second owner on a healed segment, and for replacing a silent owner. */
    private static final long MAX_OVERLAP_MILLIS = 1_500;

    private static final long MAX_OUTAGE_MILLIS = 2_600;

    /** A speaker that has lost all others waits about as long as MetalLB, because the fault may be its own. */
    private static final long MAX_LONE_OUTAGE_MILLIS = 7_400;

    /** A speaker that gossip has lost keeps its IPs until its last proof expires. */
    private static final long MAX_PROOF_OUTAGE_MILLIS = 1_700;

    /** The time for a change of a speaker's metadata to reach the others. */
    private static final long PROPAGATION_MILLIS = 100;

    @Test
    void gossipPartitionLeavesEachIpWithOneOwner() {
        Script script = start(FLAT);
        script.begin("GOSSIP_BLOCKED n1", "GOSSIP_BLOCKED n2");
        assertOneOwnerFor(script, 60_000);
    }

    /** Only n1 seems to be beyond a split, so n2 has no reason to leave its IPs to the node of the Pods. */
    @Test
    void aNodeThatLosesTheApiServerWhileGossipIsBlockedMovesNoIpOfAnotherNode() {
        Script script = start(FLAT);
        script.services().forEach(name -> script.api().setPods(name, List.of("n3"), List.of("n3")));
        script.begin("GOSSIP_BLOCKED n1", "GOSSIP_BLOCKED n2");
        script.settle(10_000);
        assertTrue(script.countOwnedBy("n2") > 0);
        List<IpAddress> onFirst = script.ips().stream()
                .filter(ip -> script.owners().get(script.ips().indexOf(ip)).equals("n1"))
                .toList();

        script.during(10_000, "API_BLOCKED n1");

        assertEquals(onFirst, List.copyOf(script.recorder().moves().keySet()));
    }

    @Test
    void portSecurityLeavesEachIpWithOneOwnerAndAllowsFailover() {
        Script script = start(FLAT + "; always DROP eth0 from_none");
        assertOneOwnerFor(script, 30_000);
        script.during(5_000, "REBOOT n2");
        script.assertOutageAtMost(1_000);
        script.settle(10_000);
        assertOneOwnerFor(script, 20_000);
    }

    @Test
    void gossipPartitionWithAThousandIpsStaysWithinTheProbeRateLimit() {
        Script script = new Script("services=0 " + FLAT);
        script.api().setPool(new IpRange(IpAddress.parse("198.18.128.0"), IpAddress.parse("198.18.131.255")));
        for (int i = 0; i < 1_000; i++) {
            script.addService(IpAddress.parse("198.18." + (128 + i / 256) + "." + i % 256), TrafficPolicy.CLUSTER);
        }
        List<Object> violations = new ArrayList<>();
        for (Node node : script.cluster().nodes()) {
            node.managementPort()
                    .onSend(new FrameBudget(script.cluster(), node, node.managementPort(), violations::add));
        }
        script.run(20_000, 1_000);
        script.recorder().reset();
        script.begin("GOSSIP_BLOCKED n1");
        script.run(10_000, 20);
        script.assertDuplicateAtMost(0);
        script.assertOutageAtMost(0);
        assertEquals(List.of(), violations);
        script.begin("REBOOT n1");
        script.run(3_000, 20);
        script.assertOutageAtMost(MAX_PROOF_OUTAGE_MILLIS);
    }

    @Test
    void failsOverDuringAGossipPartition() {
        Script script = start(FLAT);
        script.begin("GOSSIP_BLOCKED n2");
        script.settle(10_000);
        script.during(5_000, "REBOOT n2");
        script.assertDuplicateAtMost(0);
        script.assertOutageAtMost(MAX_PROOF_OUTAGE_MILLIS);
    }

    @Test
    void failoverTakesNoLongerThanGossipDetection() {
        Script script = start(FLAT);
        script.during(5_000, "REBOOT n2");
        script.assertOutageAtMost(FAILOVER_MILLIS);
    }

    @Test
    void segmentPartitionHasOneOwnerPerSideAndConvergesAfterHealing() {
        Script script = start(FLAT);
        script.begin("PARTITION n1 eth0 1");
        script.runIdle(MAX_LONE_OUTAGE_MILLIS);
        for (int millis = 0; millis < 12_000; millis += 5) {
            for (IpAddress ip : script.ips()) {
                List<Reply> replies = script.recorder().replies(ip);
                assertTrue(replies.size() == 2 && replies.contains(new Reply("n1", "n1")), () -> ip + " " + replies);
            }
            script.run(5, 5);
        }
        script.end("PARTITION n1 eth0 1");
        script.recorder().reset();
        script.run(5_000);
        script.assertDuplicateAtMost(1_000);
        script.assertOutageAtMost(0);
    }

    @Test
    void startingNodeTakesNoIpUntilItIsReady() {
        // After a power failure, IPs return to their node, so the test can see when the node starts to count.
        Script script = start(FLAT);
        int before = script.countOwnedBy("n2");
        assertTrue(before > 0);
        script.begin("REBOOT n1", "REBOOT n2", "REBOOT n3", "NOT_READY n2");
        script.run(1_500);
        script.end("REBOOT n1", "REBOOT n3");
        script.settle(5_000);
        script.end("REBOOT n2");
        script.run(60_000, 5);
        assertEquals(0, script.countOwnedBy("n2"));
        script.end("NOT_READY n2");
        script.runIdle(Script.BOOT_DELAY);
        assertEquals(0, script.countOwnedBy("n2"));
        script.run(3_000);
        assertEquals(before, script.countOwnedBy("n2"));
        script.assertOutageAtMost(0);
        script.assertDuplicateAtMost(PROPAGATION_MILLIS);
    }

    /** With no other speaker running, the node announces although it is not Ready. */
    @Test
    void unreadyNodeAnnouncesWhenItIsAlone() {
        Script script = new Script(FLAT);
        script.begin("REBOOT n1", "REBOOT n3", "NOT_READY n2");
        script.during(1_000, "REBOOT n2");
        script.run(5_000);
        for (IpAddress ip : script.ips()) {
            assertEquals(List.of(new Reply("n2", "n2")), script.recorder().replies(ip));
        }
    }

    /** Simulates a firewall that blocks gossip. Each side knows only the other side's last metadata. */
    @Test
    void speakersInDifferentNetworksAgreeDuringAGossipPartition() {
        Script script = new Script(TWO_NETWORKS);
        leaveNetwork(script, 1);
        script.settle(5_000);
        script.begin("GOSSIP_BLOCKED n1", "GOSSIP_BLOCKED n2");
        assertOneOwnerFor(script, 30_000);
        assertEquals(0, script.countOwnedBy("n1"));
    }

    /** The other speakers cannot learn of the change, so they keep ranking the node by its last metadata. */
    @Test
    void ipsStayReachableWhenTheirNodeLeavesTheNetworkDuringAGossipPartition() {
        Script script = start(TWO_NETWORKS);
        script.begin("GOSSIP_BLOCKED n1");
        script.settle(3_000);
        leaveNetwork(script, 1);
        script.run(20_000, 5);
        script.assertOutageAtMost(MAX_OUTAGE_MILLIS);
    }

    /** DHCP gives every node a new address, so gossip fails until the speakers are restarted. */
    @Test
    void ipsStayReachableWhenAllNodeAddressesChange() {
        Script script = start(FLAT);
        script.begin("GOSSIP_BLOCKED n1", "GOSSIP_BLOCKED n2", "GOSSIP_BLOCKED n3");
        assertOneOwnerFor(script, 20_000);
        for (String node : script.nodeNames()) {
            script.during(1_500, "REBOOT " + node);
            script.end("GOSSIP_BLOCKED " + node);
            script.run(8_000, 5);
        }
        script.assertDuplicateAtMost(MAX_OVERLAP_MILLIS);
        script.assertOutageAtMost(MAX_OUTAGE_MILLIS);
        script.recorder().reset();
        assertOneOwnerFor(script, 20_000);
    }

    private static Script start(String plan) {
        Script script = new Script(plan);
        script.settle(5_000);
        return script;
    }

    private static void leaveNetwork(Script script, int node) {
        script.cluster().node(node).port(Network.ETH1).removeAddress();
    }

    private static void assertOneOwnerFor(Script script, long millis) {
        script.run(millis, 5);
        script.assertDuplicateAtMost(0);
        script.assertOutageAtMost(0);
    }
}
