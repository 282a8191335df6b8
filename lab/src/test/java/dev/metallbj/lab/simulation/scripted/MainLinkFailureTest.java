package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Impairment;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.scripted.ReplyRecorder.Reply;
import dev.metallbj.text.EventReason;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the failure of eth0 on a node whose second port stays on the clients' switch (behaviour 7.10). */
@Tag("long")
class MainLinkFailureTest {
    private static final long FAILOVER_LIMIT = 500;
    private static final String REMOVE_ADDRESS = "CABLE and no address";

    /** In these layouts, the other speakers still get the failed node's gossip. */
    private static final String ROUTED_NIC = "SECOND_NIC SECOND_PORT_ROUTES";

    private static final String ROUTED_STORAGE_PORT = "STORAGE_PORT SECOND_PORT_ROUTES";

    static Stream<Arguments> failures() {
        return layouts("SECOND_NIC", "SPARE_PORT", "STORAGE_PORT")
                .flatMap(layout ->
                        Stream.of("CABLE", "DEAD_PORT", REMOVE_ADDRESS).map(fault -> Arguments.of(layout, fault)));
    }

    static Stream<Arguments> routedFailures() {
        return layouts(ROUTED_NIC, ROUTED_STORAGE_PORT)
                .flatMap(layout -> Stream.of("CABLE", "DEAD_PORT").map(fault -> Arguments.of(layout, fault)));
    }

    private static Stream<String> layouts(String... ports) {
        return Stream.of(ports)
                .flatMap(port -> Stream.of("nodes=3", "nodes=2", "nodes=6 ONE_SECOND_PORT", "nodes=3 API_ON_NODE")
                        .map(nodes -> nodes + " services=12 IDLE " + port));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theIpsFailOverAndTheNodeAttractsNoClient(String layout, String fault) {
        assertFailover(layout, fault, FAILOVER_LIMIT);
    }

    /** The failed node can still accuse the other speakers, which makes their gossip more cautious. */
    @ParameterizedTest
    @MethodSource("routedFailures")
    void theIpsFailOverAlthoughGossipLeavesThroughTheSecondPort(String layout, String fault) {
        assertFailover(layout, fault, 2 * FAILOVER_LIMIT);
    }

    @Test
    void theNodeRepliesUntilTheEndOfALongFailoverTime() {
        assertFailover("nodes=3 services=12 IDLE SLOW_FAILOVER " + ROUTED_NIC, "CABLE", 4_000 + 2 * FAILOVER_LIMIT);
    }

    @Test
    void theNodeFallsSilentAlthoughTheNetworkDropsClaims() {
        Script script = start("nodes=3 services=12 IDLE STORAGE_PORT");
        IpAddress local = script.poolAddress(12);
        script.api().apply("local", local, TrafficPolicy.LOCAL, false, List.of("n1"));
        script.runIdle(5_000);

        script.begin("DROP eth0 announcement", "CABLE n1 eth0");
        script.runIdle(16_000);
        assertTrue(script.ips().stream().noneMatch(ip -> announces(script, ip)));
        assertTrue(announces(script, local));

        script.api().setPods("local", List.of("n2"), List.of("n2"));
        script.runIdle(2 * FAILOVER_LIMIT);
        assertFalse(announces(script, local), script.cluster().timeline()::toString);
    }

    /** The search for the other node keeps the main link busy with proof frames, which delays its failure. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aClaimCountsThatArrivesBeforeTheNodeNoticesItsFailure(int seed) {
        Script script = start("nodes=4 services=12 IDLE SECOND_NIC seed=" + seed);
        script.begin("REBOOT n4 1000");
        script.runIdle(15_000);

        script.begin("CABLE n1 eth0");
        script.runIdle(2 * FAILOVER_LIMIT);

        assertTrue(
                script.ips().stream().noneMatch(ip -> announces(script, ip)),
                script.cluster().timeline()::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SECOND_NIC", "SPARE_PORT", "STORAGE_PORT", "STORAGE_PORT ONE_SECOND_PORT"})
    void blockedGossipMovesNothing(String ports) {
        Script script = start("nodes=3 services=12 IDLE " + ports);

        script.during(20_000, "GOSSIP_BLOCKED n1");
        script.runIdle(10_000);

        script.assertNoMoves();
        script.assertOutageAtMost(0);
        assertFalse(splitBrainWarnings(script).isEmpty());
    }

    /** In a large group, the speakers search for a lost one less often. */
    @Test
    void theNodeStaysSilentInALargeGroup() {
        theIpsFailOverAndTheNodeAttractsNoClient("nodes=20 services=40 IDLE STORAGE_PORT ONE_SECOND_PORT", "DEAD_PORT");
    }

    @Test
    void aStallResetsNoConnectionInTheSecondPortsOwnSubnet() {
        Script script = new Script("nodes=3 services=0 IDLE STORAGE_PORT");
        IpRange pool = new IpRange(IpAddress.parse("203.0.113.120"), IpAddress.parse("203.0.113.131"));
        script.api().setPool(pool);
        for (int i = 0; i < 12; i++) {
            script.addService(IpAddress.parse("203.0.113." + (120 + i)), TrafficPolicy.CLUSTER);
        }
        List<IpAddress> ips = script.ips();
        script.settle(15_000);
        List<IpAddress> before =
                ips.stream().filter(ip -> announces(script, ip)).toList();
        assertFalse(before.isEmpty());

        script.begin("DEAD_PORT n1 eth0");

        for (int elapsed = 0; elapsed < 3_500; elapsed += 50) {
            script.runIdle(50);
            assertEquals(
                    before, ips.stream().filter(ip -> announces(script, ip)).toList());
            assertTrue(
                    before.stream().allMatch(ip -> script.recorder().replies(ip).size() == 1));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SECOND_NIC, " + REMOVE_ADDRESS + ", 192.0.2.120",
        ROUTED_NIC + ", CABLE, 192.0.2.120",
        ROUTED_NIC + ", DEAD_PORT, 192.0.2.120",
        ROUTED_STORAGE_PORT + ", CABLE, 198.18.0.120"
    })
    void theNodeKeepsAnIpThatNoOtherNodeCanServeUntilItsPodIsReplaced(String ports, String fault, String address) {
        Script script = new Script("nodes=3 services=0 IDLE " + ports);
        IpAddress ip = IpAddress.parse(address);
        script.api().setPool(new IpRange(ip, ip));
        script.api().apply("local", ip, TrafficPolicy.LOCAL, false, List.of("n1"));
        script.cluster().clients().forEach(client -> client.use(ip));
        script.settle(15_000);
        Port secondPort = script.cluster().node(1).ports().getLast();

        fail(script, fault);
        for (int elapsed = 0; elapsed < 80_000; elapsed += 50) {
            script.runIdle(50);
            assertTrue(announces(script, ip), script.cluster().timeline()::toString);
            if (elapsed == 5_000) {
                script.assertClientsUse(ip, secondPort);
            }
        }

        script.api().setPods("local", List.of("n2"), List.of("n2"));
        script.runIdle(FAILOVER_LIMIT);
        for (int elapsed = 0; elapsed < 20_000; elapsed += 250) {
            assertFalse(announces(script, ip), script.cluster().timeline()::toString);
            assertEquals(List.of(new Reply("n2", "n2")), script.recorder().replies(ip));
            script.runIdle(250);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"STORAGE_PORT", ROUTED_NIC, ROUTED_STORAGE_PORT})
    void aSpeakerThatRestartsDuringTheFailureLeavesNoIpToTheFailedNode(String ports) {
        Script script = start("nodes=3 services=12 IDLE " + ports);
        script.begin("CABLE n1 eth0");
        script.settle(2_000);

        script.during(2_000, "KILL n2");
        script.runIdle(20_000);

        script.assertOutageAtMost(FAILOVER_LIMIT);
        assertFalse(script.owners().contains("n1"));
    }

    /** The new speaker has never seen the failed node's main link in its metadata. */
    @ParameterizedTest
    @ValueSource(strings = {ROUTED_NIC, ROUTED_STORAGE_PORT})
    void theOnlyOtherSpeakerTakesAllIpsAgainAfterItsRestart(String ports) {
        Script script = start("nodes=2 services=12 IDLE " + ports);
        script.begin("CONTROLLER_DOWN", "CABLE n1 eth0");
        script.runIdle(2_000);

        script.during(500, "KILL n2");
        script.settle(5_000);
        script.runIdle(20_000);

        script.assertOutageAtMost(0);
        assertTrue(script.ips().stream().noneMatch(ip -> announces(script, ip)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SECOND_NIC IDLE", "SECOND_NIC", "STORAGE_PORT", "SECOND_NIC IDLE NO_GATEWAY"})
    void nodesWhoseMainLinksShareAFailedSwitchTakeNoIpFromAHealthyNode(String options) {
        Script script = start("nodes=3 services=12 " + options);
        List<IpAddress> healthy = ipsOf(script, "n3");

        cutOff(
                script,
                script.cluster().node(1).managementPort(),
                script.cluster().node(2).managementPort());

        for (int elapsed = 0; elapsed < 80_000; elapsed += 50) {
            script.runIdle(50);
            for (IpAddress ip : healthy) {
                assertEquals(
                        List.of(new Reply("n3", "n3")),
                        script.recorder().replies(ip),
                        script.cluster().timeline()::toString);
            }
        }
    }

    /** The other nodes hear the last one's main link only on their second ports, but their main links reach the gateway. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aNodeThatSharesAFailedSwitchWithTheSecondPortsLosesItsIps(int nodes) {
        Script script = start("services=12 IDLE SECOND_NIC nodes=" + nodes);
        Node last = script.cluster().node(nodes);
        Stream<Port> secondPorts =
                script.cluster().nodes().stream().map(node -> node.ports().getLast());

        cutOff(
                script,
                Stream.concat(secondPorts, Stream.of(last.managementPort())).toArray(Port[]::new));
        script.runIdle(FAILOVER_LIMIT);

        for (int elapsed = 0; elapsed < 20_000; elapsed += 250) {
            for (IpAddress ip : script.ips()) {
                assertTrue(
                        script.recorder().replies(ip).stream()
                                .anyMatch(reply -> !reply.speaker().equals(last.name())),
                        script.cluster().timeline()::toString);
            }
            script.runIdle(250);
        }
    }

    @ParameterizedTest
    @CsvSource({"SECOND_NIC, CABLE", "SPARE_PORT, CABLE", "STORAGE_PORT, CABLE", "STORAGE_PORT, DEAD_PORT"})
    void aMainLinkThatReturnsIsNoBlockedGossip(String ports, String fault) {
        Script script = start("nodes=3 services=12 IDLE " + ports);

        script.during(20_000, fault + " n1 eth0");
        script.runIdle(20_000);

        assertEquals(List.of(), splitBrainWarnings(script), script.cluster().timeline()::toString);
    }

    @Test
    void gossipThatIsBlockedAfterTheMainLinkHasReturnedIsReported() {
        Script script = start("nodes=3 services=12 IDLE STORAGE_PORT");
        script.begin("CABLE n1 eth0", "GOSSIP_BLOCKED n1");
        script.runIdle(20_000);

        script.end("CABLE n1 eth0");
        script.runIdle(5_000);

        assertFalse(splitBrainWarnings(script).isEmpty(), script.cluster().timeline()::toString);
    }

    private static void assertFailover(String layout, String fault, long limit) {
        Script script = start(layout);
        assertTrue(script.ips().stream().anyMatch(ip -> announces(script, ip)));

        fail(script, fault);
        for (int elapsed = 0; elapsed < limit; elapsed += 50) {
            script.runIdle(50);
            for (IpAddress ip : script.ips()) {
                // A spare port drops the clients' packets, so it need not reply.
                assertTrue(
                        layout.contains("SPARE_PORT")
                                || announces(script, ip)
                                || !script.recorder().replies(ip).isEmpty(),
                        script.cluster().timeline()::toString);
            }
        }

        // This is long enough for the API server to mark the Nodes that it cannot reach as NotReady.
        for (int elapsed = 0; elapsed < 80_000; elapsed += 250) {
            for (IpAddress ip : script.ips()) {
                assertFalse(announces(script, ip), script.cluster().timeline()::toString);
                assertEquals(
                        1,
                        script.recorder().replies(ip).size(),
                        script.cluster().timeline()::toString);
                for (Client client : script.cluster().clients()) {
                    assertFalse(
                            client.cached(ip).flatMap(script.cluster()::nodeOf).stream()
                                    .anyMatch(script.cluster().node(1)::equals),
                            script.cluster().timeline()::toString);
                }
            }
            script.runIdle(250);
        }
    }

    private static List<String> splitBrainWarnings(Script script) {
        return script.api().warningEvents().stream()
                .filter(event -> event.contains(EventReason.SPLIT_BRAIN_AVOIDED.toString()))
                .toList();
    }

    private static List<IpAddress> ipsOf(Script script, String node) {
        List<IpAddress> ips = script.ips().stream()
                .filter(ip -> script.recorder().replies(ip).contains(new Reply(node, node)))
                .toList();
        assertFalse(ips.isEmpty());
        return ips;
    }

    /** Leaves the ports on a switch that has lost its uplink. */
    private static void cutOff(Script script, Port... ports) {
        Set<Port> side = Set.of(ports);
        script.cluster()
                .serviceSegment()
                .impair(Impairment.dropAll((from, to) -> side.contains(from) != side.contains(to)));
    }

    private static Script start(String layout) {
        Script script = new Script(layout);
        script.cluster().clients().forEach(client -> script.ips().forEach(client::use));
        script.settle(15_000);
        return script;
    }

    private static void fail(Script script, String fault) {
        script.begin(fault.split(" ", 2)[0] + " n1 eth0");
        if (fault.equals(REMOVE_ADDRESS)) {
            script.cluster().node(1).managementPort().removeAddress();
        }
    }

    /** Whether n1 replies for the IP on any port. */
    private static boolean announces(Script script, IpAddress ip) {
        Node node = script.cluster().node(1);
        return node.servicePorts().stream()
                .anyMatch(
                        port -> node.speaker().orElseThrow().replyFor(ip, port).isPresent());
    }
}
