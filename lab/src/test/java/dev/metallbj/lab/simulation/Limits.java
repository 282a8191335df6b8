package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.time.Scheduler;

/**
 * How long each invariant may be violated, in nanoseconds. The time counts from the start of the violation, or from the
 * last start or end of a fault if that is later.
 */
record Limits(long available, long unique, long correctCaches) {
    /** For {@link #available} if the node that could serve hears no other node: it first assumes a failed segment. */
    static final long AVAILABLE_WHEN_CUT_OFF = 15 * Scheduler.SECOND;

    static final Limits DEFAULT = new Limits(5 * Scheduler.SECOND, 3 * Scheduler.SECOND, 5 * Scheduler.SECOND);

    /** For a dead uplink with carrier, and for two owners while gossip is blocked. */
    static final Limits THREE_SECONDS = new Limits(3 * Scheduler.SECOND, 3 * Scheduler.SECOND, 3 * Scheduler.SECOND);
}
