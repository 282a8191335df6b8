package dev.metallbj.speaker.layer2.table;

import java.util.function.LongSupplier;

/**
 * Lets the capture threads ensure that only one node replies to a request while an IP moves between live nodes. Under a
 * CPU limit, the speaker can stall for 100 ms between two steps of a move, and requests wait in the capture buffer
 * meanwhile. Thread-safe.
 */
final class OwnerChange {
    /**
     * The longest that a request waits in the buffer of a throttled process. Wall clock timestamps are ignored after
     * that, because the clock may be adjusted.
     */
    private static final long MAX_BUFFER_DELAY = 1_000_000_000L;

    private volatile boolean fromAnother;
    // Written before {@code fromAnother}.
    private long sinceNanos;
    private long sinceMillis;

    private volatile boolean claimed;
    private volatile long claimedAt;

    /**
     * Records that a live node has replied for the IP until now. Call it just before the takeover is published.
     *
     * @param nanos monotonic nanoseconds
     * @param millis the same moment in epoch milliseconds, the clock of captured frames
     */
    void takenOver(long nanos, long millis) {
        sinceNanos = nanos;
        sinceMillis = millis;
        fromAnother = true;
    }

    /** Records another host's unsolicited claim at {@code now}, in monotonic nanoseconds. */
    void claimed(long now) {
        claimedAt = now;
        claimed = true;
    }

    /**
     * Returns whether the IP was claimed after the announcer's last iteration, which therefore missed it. A claim that
     * arrives during an iteration counts as known, and is processed in the next one.
     */
    boolean isClaimedAfter(long turnNanos) {
        return claimed && claimedAt - turnNanos > 0;
    }

    /** Returns whether the previous owner replied to a frame captured at the given time, in epoch milliseconds. */
    boolean wasAnsweredElsewhere(long now, LongSupplier capturedMillis) {
        return fromAnother && now - sinceNanos < MAX_BUFFER_DELAY && capturedMillis.getAsLong() < sinceMillis;
    }
}
