package dev.metallbj.lab.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.check.Limits;
import dev.metallbj.lab.simulation.fault.Plan;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Behavior that the invariants alone do not demand: planned moves happen, and needless ones do not. */
class Layer2BehaviorTest {
    @ParameterizedTest
    @ValueSource(strings = {"CORDON n1", "LABEL n1", "CABLE n1 eth0", "REBOOT n1 4000"})
    void theIpsOfANodeMoveWithinOneSecond(String fault) {
        run("nodes=4; 15..16.1 " + fault, history -> {
            history.runUntil(16);
            history.expect(
                    history.monitor()
                            .movedIps()
                            .equals(history.monitor()
                                    .originalIps(history.cluster().node(1))),
                    "exactly the IPs of n1 have moved");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SWITCH_STALL eth1", "LOSS eth0", "LOSS eth1", "API_DOWN", "CONTROLLER_DOWN", "GATEWAY_DOWN"})
    void aFaultThatAffectsAllNodesMovesNothing(String fault) {
        run("nodes=4 TWO_NETWORKS; 15..45 " + fault, Scenario.noMovesUntil(70));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "15..30 GOSSIP_BLOCKED n1",
                "15..30 API_BLOCKED n1",
                "15..30 API_DOWN",
                "15..30 GOSSIP_BLOCKED n2; 15..30 API_BLOCKED n3"
            })
    void withoutASplitNoIpFollowsItsPods(String faults) {
        run("nodes=3 TWO_NETWORKS FEW_PODS API_ON_NODE; " + faults, Scenario.noMovesUntil(35));
    }

    @Test
    void aRollingUpdateMovesNothing() {
        run("nodes=3; 15..19 REPLACE n1; 21..25 REPLACE n2; 27..31 REPLACE n3", Scenario.noMovesUntil(55));
    }

    @Test
    void isolatedPortsCauseNoTakeover() {
        run("nodes=4 TWO_NETWORKS ISOLATED_PORTS", Scenario.noMovesUntil(45));
    }

    @Test
    void onIsolatedPortsARestartedSpeakerConfirmsThatItHasItsIpsBack() {
        run("nodes=4 TWO_NETWORKS ISOLATED_PORTS; 15..20 KILL n1", _ -> {});
    }

    @Test
    void aSpeakerWithAFrozenViewLeavesTheIpsThatAnotherWithdrawsForLackOfCandidates() {
        run("nodes=2 services=20; 15..30 API_BLOCKED n2; 15..30 LABEL n2; 20..30 LABEL n1", history -> {
            history.runUntil(29);
            var frozen = history.cluster().node("n2");
            history.expect(
                    history.monitor().originalIps(history.cluster().node("n1")).stream()
                            .allMatch(ip -> frozen.speaker()
                                    .orElseThrow()
                                    .replyFor(ip, frozen.managementPort())
                                    .isEmpty()),
                    "n2 took none of the IPs for which n1 ranks first");
        });
    }

    @Test
    void withTwoNodesAndNoGatewayADeadUplinkMovesNothing() {
        run("nodes=2 TWO_NETWORKS NO_GATEWAY; 15..55 DEAD_PORT n1 eth1", Scenario.noMovesUntil(80));
    }

    @Test
    void aDeadUplinkIsFoundWithinThreeSecondsAmongManyNodes() {
        Plan plan = Plan.parse("nodes=24 services=24 TWO_NETWORKS;"
                + " 15..27 DEAD_PORT n1 eth1; 19..27 DEAD_PORT n2 eth1; 23..27 DEAD_PORT n3 eth1");
        Outcome outcome = History.run(plan, Limits.THREE_SECONDS, _ -> {});
        assertTrue(outcome.violation().isEmpty(), outcome::toString);
    }

    @Test
    void speakersWithManyIpsKeepTheFrameBudget() {
        run("nodes=5 services=100; 15..20 REPLACE n1", _ -> {});
    }

    private static void run(String plan, Consumer<History> expectations) {
        for (IpFamily family : IpFamily.values()) {
            Outcome outcome = History.run(Plan.parse(plan).with(1, family), Limits.DEFAULT, expectations);
            assertTrue(outcome.violation().isEmpty(), outcome::toString);
        }
    }
}
