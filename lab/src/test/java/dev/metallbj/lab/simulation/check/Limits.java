package dev.metallbj.lab.simulation.check;

import dev.metallbj.lab.simulation.time.Scheduler;

/**
 * How long each invariant may be violated, in nanoseconds. The time counts from the start of the violation, or from the
 * last start or end of a fault if that is later.
 */
public record Limits(long available, long unique, long correctCaches) {
    /** Replaces {@code available} for a node that cannot rule out its own isolation, and so waits as MetalLB does. */
    static final long WITHOUT_WITNESS = 30 * Scheduler.SECOND;

    /** Replaces {@code available} while the cluster network is split, because speakers first wait for a stall to end. */
    static final long SPLIT = 8 * Scheduler.SECOND;

    /** How long a Node may be NotReady before its stale forwarding rules count against {@code available}. */
    static final long NOT_READY = 25 * Scheduler.SECOND;

    public static final Limits DEFAULT = new Limits(5 * Scheduler.SECOND, 3 * Scheduler.SECOND, 5 * Scheduler.SECOND);

    /** For a dead uplink with carrier, and for two owners while gossip is blocked. */
    public static final Limits THREE_SECONDS =
            new Limits(3 * Scheduler.SECOND, 3 * Scheduler.SECOND, 3 * Scheduler.SECOND);
}
