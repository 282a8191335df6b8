package dev.metallbj.runtime.kubernetes;

import java.time.Duration;

/**
 * Capped exponential backoff. Jitter shortens each delay by up to half, so that clients do not retry together. Pure.
 *
 * @param first the delay before the first retry, which must be positive
 * @param cap the longest delay
 */
public record Backoff(Duration first, Duration cap) {

    /**
     * Returns the delay before a retry.
     *
     * @param failures the number of consecutive failures, at least 1
     * @param random a random number from 0 (inclusive) to 1 (exclusive)
     */
    public Duration delay(int failures, double random) {
        int doublings = Math.min(Math.max(failures, 1) - 1, 30);
        long full = Math.min(
                first.toNanos() << Math.min(doublings, Long.numberOfLeadingZeros(first.toNanos()) - 1), cap.toNanos());
        return Duration.ofNanos(full - (long) (full / 2.0 * random));
    }
}
