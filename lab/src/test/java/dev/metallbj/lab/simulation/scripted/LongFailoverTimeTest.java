package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.simulation.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests link faults of n1 while its failover time is 3 s or 5 s (behaviour 6.6 and 7.10). Times are in milliseconds. */
@Tag("long")
class LongFailoverTimeTest {
    /** The other nodes keep the default failover time. */
    private static final boolean ONLY_N1 = true;

    private static final boolean ALL_NODES = false;

    static Stream<Arguments> onePort() {
        return clusters("nodes=2", "nodes=2 NO_GATEWAY", "nodes=3", "nodes=8");
    }

    static Stream<Arguments> anyPorts() {
        return clusters("nodes=2", "nodes=3", "nodes=3 SECOND_NIC", "nodes=3 TWO_NETWORKS");
    }

    static Stream<Arguments> secondPort() {
        return clusters("nodes=2 SECOND_NIC", "nodes=3 SECOND_NIC", "nodes=3 STORAGE_PORT", "nodes=3 SPARE_PORT");
    }

    private static Stream<Arguments> clusters(String... layouts) {
        return Stream.of(layouts)
                .flatMap(layout -> Stream.of(3_000, 5_000)
                        .flatMap(
                                time -> Stream.of(ALL_NODES, ONLY_N1).map(scope -> Arguments.of(layout, time, scope))));
    }

    /** A driver resets an adapter that has hung. The takeover is before or during the reset. */
    @ParameterizedTest
    @MethodSource("onePort")
    void aLossOfCarrierAfterASilenceMovesTheIpsOnce(String layout, long failoverTime, boolean isOnlyN1) {
        for (long silence : List.of(failoverTime + 1_000, failoverTime - 1_000)) {
            Script script = start(layout, failoverTime, isOnlyN1);

            resetAdapter(script, silence, 2_000);

            script.assertMovesPerIpAtMost(1);
            assertFalse(script.owners().contains("n1"), script.cluster().timeline()::toString);
        }
    }

    @ParameterizedTest
    @MethodSource("onePort")
    void aShortSilenceAndLossOfCarrierMoveNothing(String layout, long failoverTime, boolean isOnlyN1) {
        Script script = start(layout, failoverTime, isOnlyN1);

        resetAdapter(script, failoverTime - 2_200, 1_000);

        script.assertNoMoves();
    }

    /** The speaker notices the silence later than it began, but must give up no later than the other speakers. */
    @ParameterizedTest
    @ValueSource(strings = {"nodes=2", "nodes=2 NO_GATEWAY", "nodes=3"})
    void aLinkThatReturnsAroundTheTakeoverMovesTheIpsAtMostOnce(String layout) {
        for (long lossOfCarrier = 900; lossOfCarrier <= 1_300; lossOfCarrier += 100) {
            Script script = start(layout, 3_000, ALL_NODES);

            resetAdapter(script, 2_000, lossOfCarrier);

            script.assertMovesPerIpAtMost(1);
        }
    }

    /** A DHCP client removes the address when the carrier is lost. */
    @ParameterizedTest
    @MethodSource("anyPorts")
    void anAddressThatReturnsAfterTheCarrierMovesNothing(String layout, long failoverTime, boolean isOnlyN1) {
        Script script = start(layout, failoverTime, isOnlyN1);
        Node node = script.cluster().node(1);
        String cable = "CABLE n1 " + script.cluster().layout().serviceNetwork();

        // The interval is no multiple of a gossip timer, so each loss begins at another point of their periods.
        for (int i = 0; i < 3; i++) {
            script.begin(cable);
            script.run(10);
            Runnable restoreAddress = node.servicePorts().getFirst().removeAddress();
            script.run(Math.min(2_000, failoverTime - 1_500), 10);
            script.end(cable);
            script.run(300);
            restoreAddress.run();
            script.run(1_500, 10);
            script.runIdle(9_137);
        }

        script.assertNoMoves();
        assertEquals(List.of(), script.api().warningEvents(), script.cluster().timeline()::toString);
    }

    @ParameterizedTest
    @MethodSource("secondPort")
    void aMainLinkWhoseProofsReturnBeforeGossipTakesNoIpBack(String layout, long failoverTime, boolean isOnlyN1) {
        for (long silence : List.of(failoverTime + 500, failoverTime + 3_000)) {
            Script script = start(layout, failoverTime, isOnlyN1);

            script.begin("DEAD_PORT n1 eth0", "GOSSIP_BLOCKED n1");
            script.run(silence, 10);
            script.end("DEAD_PORT n1 eth0");
            script.run(800, 10);
            script.end("GOSSIP_BLOCKED n1");
            script.run(10_000, 10);

            script.assertMovesPerIpAtMost(1);
            assertFalse(script.owners().contains("n1"), script.cluster().timeline()::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes=3", "nodes=4"})
    void aShortSwitchOutageMovesNothingInAClusterWithBothDefaults(String layout) {
        for (long outage : List.of(700, 1_400, 1_900, 2_500)) {
            Script script = new Script("services=6 HALF_VIRTUAL " + layout);
            script.settle(15_000);

            script.begin("SWITCH_OFF eth0");
            script.run(outage, 20);
            script.end("SWITCH_OFF eth0");
            script.run(2_500, 20);

            script.assertNoMoves();
        }
    }

    /** Without a peer that responds, the rejoin takes more than 2 s, which counts towards the failover time. */
    @ParameterizedTest
    @ValueSource(strings = {"nodes=2", "nodes=2 TWO_NETWORKS"})
    void aShortLossOfCarrierMovesNothingWhileTheOnlyPeerRestarts(String layout) {
        Script script = start(layout, 5_000, ALL_NODES);
        script.begin("REPLACE n2");
        script.settle(4_000);

        script.begin("CABLE n1 eth0");
        script.run(1_000, 20);
        script.end("CABLE n1 eth0");
        script.run(3_000, 20);
        script.end("REPLACE n2");
        script.run(9_000, 20);

        script.assertNoMoves();
    }

    @Test
    void aShortLossOfCarrierMovesNothingWhileGossipIsBlocked() {
        Script script = start("nodes=3", 5_000, ALL_NODES);
        script.begin("GOSSIP_BLOCKED n1");
        script.settle(10_000);

        script.begin("CABLE n1 eth0");
        script.run(1_000, 20);
        script.end("CABLE n1 eth0");
        script.run(9_000, 20);

        script.assertNoMoves();
    }

    private static void resetAdapter(Script script, long silence, long lossOfCarrier) {
        script.begin("DEAD_PORT n1 eth0");
        script.run(silence, 10);
        script.begin("CABLE n1 eth0");
        script.end("DEAD_PORT n1 eth0");
        script.run(lossOfCarrier, 10);
        script.end("CABLE n1 eth0");
        script.run(10_000, 10);
    }

    private static Script start(String layout, long failoverTime, boolean isOnlyN1) {
        Script script = new Script("services=16 IDLE " + layout);
        script.cluster().nodes().stream()
                .filter(node -> node.number() == 1 || !isOnlyN1)
                .forEach(node -> node.setFailoverTime(Duration.ofMillis(failoverTime)));
        script.settle(15_000);
        assertTrue(script.owners().contains("n1"));
        return script;
    }
}
