package dev.metallbj.memberlist.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.state.Parameters;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks in virtual time how fast a group detects a failure, and prints the times. */
final class DetectionSimulationTest {
    @Test
    void threeMembersDetectAPowerCutWithin600Milliseconds() {
        Durations times = powerCuts(3, 0.01, 60, Parameters.FAST);
        System.out.println("fast, 3 members, power cut: " + times);
        assertTrue(times.quantile(0.5).toMillis() <= 400, times::toString);
        assertTrue(times.quantile(1).toMillis() <= 600, times::toString);
    }

    /** A member that joins learns of all others at once. Their probes of it must not stay synchronized. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 8})
    void repeatedPowerCutsAreDetectedQuicklyInSmallGroups(int size) {
        Durations times = new DetectionBenchmark(
                        size, Parameters.FAST, 0, Load.NONE, DetectionBenchmark.Fault.POWER_CUT)
                .measure(60, 1);
        System.out.println("fast, " + size + " members, repeated power cuts: " + times);
        assertTrue(times.quantile(0.5).toMillis() <= 320, times::toString);
        // Up to 160 ms until the next exchange just after a join, 100 ms for the probe and 160 ms for the suspicion.
        assertTrue(times.quantile(1).toMillis() <= 430, times::toString);
    }

    @ParameterizedTest
    @CsvSource({"8, 3, 10, 600", "16, 4, 5, 700", "100, 25, 1, 1000"})
    void aMemberThatFailsTogetherWithItsNeighborsIsDetectedQuickly(int size, int failing, int runs, int limitMillis) {
        for (int seed = 0; seed < runs; seed++) {
            Simulation simulation = Simulation.started(size, Parameters.FAST, seed);
            simulation.hosts().stream()
                    .sorted(Comparator.comparing(Host::name))
                    .limit(failing)
                    .forEach(Host::cutPower);
            Duration time = simulation.untilConverged(Duration.ofMinutes(1));
            assertTrue(time.toMillis() <= limitMillis, time::toString);
        }
    }

    /** Idle gossip is most of an idle speaker's CPU time. One probe per member and interval is 25 packets a second. */
    @ParameterizedTest
    @CsvSource({"3, 14", "8, 19", "16, 21"})
    void idleGroupsSendFewPackets(int size, int packetsPerSecond) {
        GroupStatistics idle = GroupStatistics.of(size, Parameters.FAST, 0, Load.NONE, Duration.ofSeconds(30), 1);
        assertTrue(idle.packetsSent() <= packetsPerSecond, idle::toString);
    }

    @Test
    void tenMembersDetectAPowerCutWithin500Milliseconds() {
        Durations times = powerCuts(10, 0.01, 30, Parameters.FAST);
        System.out.println("fast, 10 members, power cut: " + times);
        assertTrue(times.quantile(1).toMillis() <= 500, times::toString);
    }

    @Test
    void aHundredMembersDetectAPowerCutWithin500Milliseconds() {
        Durations times = powerCuts(100, 0.01, 3, Parameters.FAST);
        System.out.println("fast, 100 members, power cut: " + times);
        assertTrue(times.quantile(1).toMillis() <= 500, times::toString);
    }

    @Test
    void theLanProfileTakesSecondsToDetectAPowerCut() {
        Durations times = powerCuts(3, 0.01, 10, Parameters.LAN);
        System.out.println("lan, 3 members, power cut: " + times);
        assertTrue(times.quantile(0.5).toMillis() >= 4000, times::toString);
    }

    @Test
    void aKilledProcessIsNoticedByItsClosedPort() {
        Durations times = new Durations();
        for (int seed = 0; seed < 20; seed++) {
            Simulation simulation = Simulation.started(3, Parameters.FAST, seed);
            simulation.run(Duration.ofSeconds(20));
            simulation.host(1).kill();
            times.add(simulation.untilConverged(Duration.ofSeconds(5)));
        }
        System.out.println("fast, 3 members, process killed: " + times);
        assertTrue(times.quantile(1).toMillis() <= 600, times::toString);
    }

    @Test
    void aLeaveSpreadsWithin200Milliseconds() {
        for (int seed = 0; seed < 20; seed++) {
            Simulation simulation = Simulation.started(10, Parameters.FAST, seed);
            Host leaver = simulation.host(4);
            leaver.deliver(new Input.Leave());
            simulation.run(Duration.ofMillis(200));
            for (Host host : simulation.hosts()) {
                if (host != leaver) {
                    assertTrue(!simulation.viewOf(host).contains(leaver.name()), host.name() + " missed the leave");
                }
            }
            leaver.kill();
            simulation.run(Duration.ofSeconds(10));
            assertEquals(List.of(), simulation.deaths(), "a leave is not a death");
            assertTrue(simulation.isConverged());
        }
    }

    private static Durations powerCuts(int size, double loss, int runs, Parameters parameters) {
        Durations times = new Durations();
        for (int seed = 0; seed < runs; seed++) {
            Simulation simulation = Simulation.started(size, parameters, seed);
            simulation.network().lose(loss);
            simulation.run(Duration.ofMillis(1000 + 37L * seed));
            simulation.host(seed % size).cutPower();
            times.add(simulation.untilConverged(Duration.ofMinutes(2)));
        }
        return times;
    }
}
