package dev.metallbj.controller.leader.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Simulates an API server with one Lease, and a network that delays and loses messages. It runs in virtual nanoseconds,
 * which the replicas see only through their own drifting clocks.
 */
final class SimulatedApiServer {

    static final LeaseSettings SETTINGS = LeaseSettings.DEFAULT;
    static final long MILLIS = 1_000_000;
    static final long SECONDS = 1_000 * MILLIS;

    private record Event(long time, long number, Runnable what) {}

    private static final long LOST = -1;

    final Random random;
    final List<SimulatedReplica> replicas = new ArrayList<>();
    /** From 0 (no faults) to 1. Above 0, messages can be lost or delayed by up to 30 s. */
    double trouble;
    /** How long admission webhooks delay each write. */
    long admissionTime;

    private final PriorityQueue<Event> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private final Runnable afterEach;
    private long now;
    private long number;
    private long revision = 100;
    private Optional<ObservedLease> lease = Optional.empty();

    /** Calls {@code afterEach} after every simulated event. */
    SimulatedApiServer(long seed, Runnable afterEach) {
        this.random = new Random(seed);
        this.afterEach = afterEach;
    }

    long now() {
        return now;
    }

    Optional<ObservedLease> lease() {
        return lease;
    }

    void at(long time, Runnable what) {
        agenda.add(new Event(Math.max(time, now), number++, what));
    }

    void after(long nanos, Runnable what) {
        at(now + nanos, what);
    }

    /** Runs all events that are due up to the given time. */
    void runUntil(long end) {
        while (!agenda.isEmpty() && agenda.peek().time <= end) {
            Event next = agenda.remove();
            now = next.time;
            next.what.run();
            afterEach.run();
        }
        now = end;
    }

    /** Sends a message, which may be lost. */
    void send(Runnable arrival) {
        long delay = delay();
        if (delay != LOST) {
            after(delay, arrival);
        }
    }

    private long delay() {
        double luck = random.nextDouble();
        if (luck < trouble * 0.3) {
            return LOST;
        }
        if (luck < trouble * 0.5) {
            return (long) (random.nextDouble() * 30 * SECONDS);
        }
        return (long) ((0.2 + random.nextDouble() * 10) * MILLIS);
    }

    void read(Consumer<Optional<ObservedLease>> response) {
        Optional<ObservedLease> read = lease;
        send(() -> response.accept(read));
    }

    /** Writes the Lease if it is still unchanged after admission. An empty response means a conflict. */
    void write(Optional<ObservedLease> before, LeaseRecord record, Consumer<Optional<ObservedLease>> response) {
        if (admissionTime == 0) {
            store(before, record, response);
        } else {
            after(admissionTime, () -> store(before, record, response));
        }
    }

    private void store(Optional<ObservedLease> before, LeaseRecord record, Consumer<Optional<ObservedLease>> response) {
        Optional<ObservedLease> after = Optional.empty();
        if (before.map(ObservedLease::resourceVersion).equals(lease.map(ObservedLease::resourceVersion))) {
            after = change(Optional.of(record));
        }
        Optional<ObservedLease> result = after;
        send(() -> response.accept(result));
    }

    /** Simulates a user who deletes the Lease. */
    void delete() {
        if (lease.isPresent()) {
            change(Optional.empty());
        }
    }

    private Optional<ObservedLease> change(Optional<LeaseRecord> record) {
        revision++;
        String version = Long.toString(revision);
        lease = record.map(what -> new ObservedLease(version, what, Optional.empty()));
        Optional<ObservedLease> seen = lease;
        for (SimulatedReplica replica : replicas) {
            send(() -> replica.watched(version, seen));
        }
        return lease;
    }

    /** Counts the replicas that may write now. */
    long licensed() {
        return replicas.stream().filter(SimulatedReplica::mayWrite).count();
    }
}
