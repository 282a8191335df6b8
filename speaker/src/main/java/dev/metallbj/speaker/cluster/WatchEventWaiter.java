package dev.metallbj.speaker.cluster;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Waits for a watch event to change a cache. It counts polls instead of time, because a watch makes no progress either
 * while a CPU limit throttles the process. Blocks the calling thread.
 *
 * @param nanoTime monotonic nanoseconds
 * @param sleep pauses for at least the given nanoseconds
 */
record WatchEventWaiter(LongSupplier nanoTime, LongConsumer sleep) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** Throttling can make the wait this many times as long as the timeout. */
    private static final int MAX_SLOWDOWN = 6;

    /** Returns whether the condition has become true. */
    boolean await(BooleanSupplier condition, Duration timeout) {
        long end = nanoTime.getAsLong() + MAX_SLOWDOWN * timeout.toNanos();
        for (long polls = timeout.dividedBy(POLL_INTERVAL);
                polls > 0 && !condition.getAsBoolean() && nanoTime.getAsLong() - end < 0;
                polls--) {
            sleep.accept(POLL_INTERVAL.toNanos());
        }
        return condition.getAsBoolean();
    }
}
