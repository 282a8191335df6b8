package dev.metallbj.lab.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.network.Port;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Behavior that the invariants alone do not demand: planned moves happen, needless ones do not, and probes are few. */
class Layer2BehaviorTest {
    private static final long SEED = 1;

    /** Switches with ARP inspection shut a port down at 15 packets a second by default. */
    private static final int MAX_IDLE_FRAMES_PER_SECOND = 10;

    @ParameterizedTest
    @EnumSource(names = {"CORDON", "LABEL", "CABLE", "REBOOT"})
    void theIpsOfANodeMoveWithinOneSecond(FaultKind kind) {
        run(family -> Layout.of(4, family), history -> {
            history.begin(kind, 1);
            history.runSeconds(1);
            history.expect(
                    history.checker()
                            .movedIps()
                            .equals(history.checker()
                                    .originalIps(history.cluster().node(1))),
                    "exactly the IPs of n1 have moved");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCH_STALL", "LOSS", "API_DOWN", "CONTROLLER_DOWN"})
    void aFaultThatAffectsAllNodesMovesNothing(FaultKind kind) {
        run(family -> Layout.of(4, family, Layout.Option.TWO_NETWORKS), history -> {
            history.begin(kind, 1);
            history.runSeconds(30);
        });
    }

    @Test
    void aRollingUpdateMovesNothing() {
        run(family -> Layout.of(3, family), history -> {
            for (int node = 1; node <= 3; node++) {
                Runnable start = history.begin(FaultKind.REPLACE, node);
                history.runSeconds(4);
                start.run();
                history.runSeconds(2);
                history.expect(history.checker().movedIps().isEmpty(), "no IP has moved");
            }
        });
    }

    @Test
    void isolatedPortsCauseNoTakeover() {
        run(family -> Layout.of(4, family, Layout.Option.TWO_NETWORKS, Layout.Option.ISOLATED_PORTS), history -> {
            for (int second = 0; second < 30; second++) {
                history.runSeconds(1);
                history.expect(history.checker().movedIps().isEmpty(), "no IP has moved");
            }
        });
    }

    @Test
    void onIsolatedPortsARestartedSpeakerConfirmsThatItHasItsIpsBack() {
        run(family -> Layout.of(4, family, Layout.Option.TWO_NETWORKS, Layout.Option.ISOLATED_PORTS), history -> {
            Runnable start = history.begin(FaultKind.KILL, 1);
            history.runSeconds(5);
            start.run();
            history.runSeconds(10);
        });
    }

    @Test
    void aSpeakerWithAFrozenViewTakesTheIpsThatAnotherWithdrawsForLackOfCandidates() {
        run(family -> new Layout(2, 20, 0, List.of(family), Set.of(), 0, 0), history -> {
            history.begin(FaultKind.API_BLOCKED, 2);
            history.begin(FaultKind.LABEL, 2);
            history.runSeconds(5);
            history.begin(FaultKind.LABEL, 1);
            history.runSeconds(10);
        });
    }

    @Test
    void withTwoNodesTheOwnerKeepsItsIpsAfterItsUplinkHasRecovered() {
        run(family -> Layout.of(2, family, Layout.Option.TWO_NETWORKS), history -> {
            Runnable repair = history.begin(FaultKind.DEAD_PORT, 1);
            history.runSeconds(40);
            repair.run();
            history.runSeconds(5);
            history.expect(history.checker().movedIps().isEmpty(), "no IP has moved");
        });
    }

    @Test
    void aDeadUplinkIsFoundWithinThreeSecondsAmongManyNodes() {
        Layout layout = new Layout(24, 24, 0, List.of(IpFamily.IPV4), Set.of(Layout.Option.TWO_NETWORKS), 0, 0);
        Outcome outcome = History.run(SEED, layout, Limits.THREE_SECONDS, history -> {
            for (int node = 1; node <= 3; node++) {
                history.begin(FaultKind.DEAD_PORT, node);
                history.runSeconds(4);
            }
        });
        assertTrue(outcome.violation().isEmpty(), outcome::toString);
    }

    @Test
    void idleSpeakersWithManyIpsSendFewFrames() {
        run(family -> new Layout(5, 100, 0, List.of(family), Set.of(), 0, 0), history -> {
            // The clients confirm their entries 35 s after the Services were created.
            Port port = history.cluster().node(1).servicePort();
            history.runSeconds(5);
            long before = port.sentFrames();
            history.runSeconds(10);
            long sent = port.sentFrames() - before;
            history.expect(
                    sent <= 10 * MAX_IDLE_FRAMES_PER_SECOND, "n1 is quiet, but it sent " + sent + " frames in 10 s");
        });
    }

    private static void run(Function<IpFamily, Layout> layout, Consumer<History> script) {
        for (IpFamily family : IpFamily.values()) {
            Outcome outcome = History.run(SEED, layout.apply(family), Limits.DEFAULT, script);
            assertTrue(outcome.violation().isEmpty(), outcome::toString);
        }
    }
}
