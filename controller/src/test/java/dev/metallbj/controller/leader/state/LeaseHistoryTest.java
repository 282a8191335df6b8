package dev.metallbj.controller.leader.state;

import static dev.metallbj.controller.leader.state.SimulatedApiServer.MILLIS;
import static dev.metallbj.controller.leader.state.SimulatedApiServer.SECONDS;
import static dev.metallbj.controller.leader.state.SimulatedApiServer.SETTINGS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Simulates two or three replicas with lost messages, delays of up to 30 s, clock drift, pauses, crashes and restarts.
 * Two replicas must never be allowed to write at once, and none may start a write while another replica's write could
 * still be in flight.
 */
class LeaseHistoryTest {

    private static final int HISTORIES = 250;
    private static final long LENGTH = 300 * SECONDS;

    /** When each identity's last permitted write must have ended. A write can outlive a crashed process. */
    private final Map<String, Long> busyUntil = new HashMap<>();

    private Optional<String> leader = Optional.empty();
    private int changes;
    private SimulatedApiServer world = new SimulatedApiServer(0, () -> {});

    @Test
    void neverElectsTwoLeadersAndEventuallyElectsOne() {
        int total = 0;
        for (long seed = 1; seed <= HISTORIES; seed++) {
            begin(seed);
            injectFaults(LENGTH, true);
            heal();
            assertEquals(1, world.licensed(), "seed " + seed + ": who leads in a good world");
            total += changes;
        }
        assertTrue(total > 5 * HISTORIES, "the leader hardly ever changed: " + total);
    }

    /** Replicas that have observed a leader respect its term after the Lease is deleted. A new replica could not. */
    @Test
    void deletingTheLeaseDoesNotElectASecondLeader() {
        for (long seed = 1; seed <= HISTORIES; seed++) {
            begin(seed);
            for (int deletion = 0; deletion < 3; deletion++) {
                pauseRandomReplicas();
                world.delete();
                injectFaults(100 * SECONDS, false);
                heal();
                assertEquals(1, world.licensed(), "seed " + seed);
            }
        }
    }

    @Test
    void releasedLeaseIsAcquiredImmediatelyOrAtTheNextPollWithoutAWatch() {
        for (long seed = 1; seed <= 50; seed++) {
            begin(seed);
            SimulatedReplica old = world.replicas.stream()
                    .filter(SimulatedReplica::mayWrite)
                    .findFirst()
                    .orElseThrow();
            stop(old);
            world.runUntil(world.now() + 100 * MILLIS);
            assertEquals(1, world.licensed(), "seed " + seed);
        }
    }

    /** Gatekeeper's two webhooks fail open after 1 s and 3 s. */
    @Test
    void webhooksThatDelayEachWriteByFourSecondsNeitherEndATermNorElectTwoLeaders() {
        for (long seed = 1; seed <= 50; seed++) {
            begin(seed);
            world.admissionTime = 4 * SECONDS;
            assertOneLeaderThroughout(seed);
            assertEquals(1, changes, "seed " + seed);
            injectFaults(LENGTH, true);
            heal();
            assertOneLeaderThroughout(seed);
        }
    }

    private void assertOneLeaderThroughout(long seed) {
        for (int i = 0; i < 600; i++) {
            world.runUntil(world.now() + 100 * MILLIS);
            assertEquals(1, world.licensed(), "seed " + seed);
        }
    }

    /** Creates a fault-free simulation that has a leader. */
    private void begin(long seed) {
        busyUntil.clear();
        leader = Optional.empty();
        changes = 0;
        world = new SimulatedApiServer(seed, this::check);
        int replicas = seed % 2 == 0 ? 2 : 3;
        for (int i = 0; i < replicas; i++) {
            new SimulatedReplica(world, "controller-" + i);
        }
        world.runUntil(10 * SECONDS);
        assertEquals(1, world.licensed(), "seed " + seed + ": who leads at the start");
    }

    private void injectFaults(long nanos, boolean ends) {
        world.trouble = world.random.nextDouble();
        long end = world.now() + nanos;
        while (world.now() < end) {
            world.runUntil(world.now() + (long) (world.random.nextDouble() * 10 * SECONDS));
            SimulatedReplica one = world.replicas.get(world.random.nextInt(world.replicas.size()));
            int what = world.random.nextInt(10);
            if (what < 4) {
                one.pause((long) (world.random.nextDouble() * 40 * SECONDS));
            } else if (what == 4) {
                world.trouble = world.random.nextBoolean() ? 0 : world.random.nextDouble();
            } else if (ends) {
                stopOrRestart(one, what);
            }
        }
    }

    private void pauseRandomReplicas() {
        for (SimulatedReplica one : world.replicas) {
            if (world.random.nextInt(3) == 0) {
                one.pause((long) (world.random.nextDouble() * 40 * SECONDS));
            }
        }
    }

    private void stopOrRestart(SimulatedReplica one, int what) {
        if (!one.isRunning()) {
            String name = what < 8 ? one.identity() : one.identity() + "'";
            one.restart(name);
        } else if (what < 7) {
            one.crash();
        } else if (what == 7) {
            stop(one);
        }
    }

    private void stop(SimulatedReplica one) {
        one.stop();
        // A replica waits for its writes before it releases the Lease.
        busyUntil.put(one.identity(), world.now());
        check();
    }

    private void heal() {
        world.trouble = 0;
        // Covers the longest pause, the longest message delay and one full term.
        world.runUntil(world.now() + 40 * SECONDS);
        world.replicas.stream().filter(one -> !one.isRunning()).forEach(one -> one.restart(one.identity()));
        world.runUntil(world.now() + 40 * SECONDS);
    }

    private void check() {
        assertTrue(world.licensed() <= 1, () -> world.licensed() + " leaders at " + world.now());
        Optional<SimulatedReplica> writer =
                world.replicas.stream().filter(SimulatedReplica::mayWrite).findFirst();
        if (writer.isEmpty()) {
            return;
        }
        String identity = writer.get().identity();
        if (!leader.equals(Optional.of(identity))) {
            leader = Optional.of(identity);
            changes++;
            busyUntil.forEach((other, end) -> assertTrue(
                    other.equals(identity) || end <= world.now(),
                    () -> identity + " leads at " + world.now() + ", and a write of " + other + " may last until "
                            + end));
        }
        // A cancellation needs time to reach the API server. The rest of the margin covers clock drift.
        busyUntil.put(
                identity,
                writer.get().licenceEnd()
                        + SETTINGS.duration().minus(SETTINGS.renewDeadline()).toNanos() * 7 / 10);
    }
}
