package dev.metallbj.memberlist.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.state.Parameters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants under random faults: the views converge, no dead member is resurrected, and the queues stay
 * bounded. {@code -Dsimulation.chaos=N} sets the number of seeds.
 */
@Tag("long")
final class ChaosSimulationTest {
    private static final int SEEDS = Integer.getInteger("simulation.chaos", 5);
    private static final long FIRST_SEED = Long.getLong("simulation.seed", 1);
    private static final Duration CHAOS_DURATION = Duration.ofMinutes(3);

    /** A member that was paused for up to a minute may still be paused. */
    private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(75);

    @Test
    void viewsConvergeWithoutResurrectionsOrUnboundedQueues() {
        Durations times = new Durations();
        int queued = 0;
        int pending = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            int size = 3 + (int) (seed * 7 % 20);
            Simulation simulation = Simulation.started(size, Parameters.FAST, seed);
            FaultInjector chaos = new FaultInjector(simulation);
            chaos.run(CHAOS_DURATION);
            List<Host> dead = List.of(simulation.host((int) (seed % size)));
            chaos.end(dead);
            times.add(simulation.untilConverged(CONVERGENCE_TIMEOUT));
            simulation.run(Duration.ofMinutes(1));
            assertTrue(simulation.isConverged(), "seed " + seed + ": " + simulation.describeViews());
            assertEquals(List.of(), simulation.resurrections(), "seed " + seed);
            assertTrue(chaos.mostQueued() <= 2 * size, "seed " + seed + ": " + chaos.mostQueued() + " queued");
            assertTrue(chaos.mostPending() <= 200 * size, "seed " + seed + ": " + chaos.mostPending() + " pending");
            queued = Math.max(queued, chaos.mostQueued());
            pending = Math.max(pending, chaos.mostPending());
        }
        System.out.println("soak: chaos, 3 to 22 members, " + SEEDS + " seeds from " + FIRST_SEED + " of "
                + CHAOS_DURATION.toMinutes() + " min: convergence time after the last fault: " + times
                + "; 0 resurrections; at most "
                + queued
                + " queued, " + pending + " pending");
    }

    /** The paused member still lists the dead one as alive, after all other members have forgotten it. */
    @Test
    void aMemberPausedForAMinuteDoesNotResurrectTheDead() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Simulation simulation = Simulation.started(6, Parameters.FAST, seed);
            simulation.host(1).pause(Duration.ofSeconds(60).toNanos());
            simulation.run(Duration.ofMillis(200));
            simulation.host(2).cutPower();
            simulation.run(Duration.ofSeconds(65));
            assertEquals(List.of(), simulation.resurrections(), "seed " + seed);
            assertTrue(simulation.isConverged(), simulation::describeViews);
        }
    }

    @Test
    void aLargeGroupConvergesAfterRollingAndSimultaneousRestarts() {
        int size = 200;
        Simulation simulation = Simulation.started(size, Parameters.FAST, FIRST_SEED);
        simulation.network().lose(0.01);
        simulation.untilConverged(Duration.ofSeconds(5));
        for (Host host : simulation.hosts().subList(0, 20)) {
            host.kill();
            simulation.run(Duration.ofMillis(300));
            simulation.start(host);
        }
        Duration rolling = simulation.untilConverged(Duration.ofSeconds(10));
        simulation.hosts().forEach(Host::kill);
        simulation.hosts().forEach(simulation::start);
        Duration atOnce = simulation.untilConverged(Duration.ofSeconds(10));
        System.out.println("soak: %d members, 20 restarted one by one: converged in %d ms; all at once: in %d ms"
                .formatted(size, rolling.toMillis(), atOnce.toMillis()));
        assertEquals(List.of(), simulation.resurrections());
    }
}
