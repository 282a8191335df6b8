package dev.metallbj.lab.probe;

import java.sql.Timestamp;
import java.time.Instant;

/**
 * Converts the kernel's wall-clock timestamps of captured frames to {@link System#nanoTime}, accurate to a few
 * microseconds. It reads both clocks several times and uses the closest pair, so a garbage collection between two reads
 * does no harm. Use from one thread.
 */
final class KernelClock {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final int TRIES = 8;
    /** Time synchronization slews the wall clock by at most 0.5 ms per second. */
    private static final long VALID_NANOS = NANOS_PER_SECOND;

    private long offset;
    private long measuredAt;

    KernelClock() {
        measure();
    }

    /** Converts the timestamp of a frame from the last few seconds. */
    long nanoTime(Timestamp stamp) {
        if (System.nanoTime() - measuredAt > VALID_NANOS) {
            measure();
        }
        return epochNanos(stamp) - offset;
    }

    /** Returns the timestamp in nanoseconds since 1970. */
    static long epochNanos(Timestamp stamp) {
        return Math.floorDiv(stamp.getTime(), MILLIS_PER_SECOND) * NANOS_PER_SECOND + stamp.getNanos();
    }

    private void measure() {
        long closest = Long.MAX_VALUE;
        for (int i = 0; i < TRIES; i++) {
            long before = System.nanoTime();
            Instant now = Instant.now();
            long after = System.nanoTime();
            if (after - before < closest) {
                closest = after - before;
                offset = now.getEpochSecond() * NANOS_PER_SECOND + now.getNano() - (before + (after - before) / 2);
                measuredAt = after;
            }
        }
    }
}
