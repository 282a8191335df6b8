package dev.metallbj.ratelimit;

import java.time.Duration;

/**
 * A rate limiter that allows a burst of operations and then one operation per refill interval. Times are nanoseconds
 * on any one clock. Not thread-safe.
 */
public final class TokenBucket {
    private final long tokenNanos;
    private final long capacityNanos;

    /** The available tokens, as the time that it took to gain them, so that fractions of a token are kept. */
    private long availableNanos;

    private long updatedAt;

    /**
     * Creates a full bucket.
     *
     * @param burst the number of tokens in a full bucket
     * @param refillInterval the time in which the bucket gains one token
     */
    public TokenBucket(int burst, Duration refillInterval, long now) {
        this.tokenNanos = refillInterval.toNanos();
        this.capacityNanos = burst * tokenNanos;
        this.availableNanos = capacityNanos;
        this.updatedAt = now;
    }

    /** Takes one token if there is one. */
    public boolean tryAcquire(long now) {
        return tryAcquire(1, 0, now);
    }

    /**
     * Takes all of the tokens or none. A clock that steps backwards neither adds nor removes tokens.
     *
     * @param reserve the number of tokens that must remain for more urgent callers; a full bucket ignores it
     */
    public boolean tryAcquire(int tokens, int reserve, long now) {
        availableNanos += Math.clamp(now - updatedAt, 0, capacityNanos - availableNanos);
        updatedAt = now;
        long cost = tokens * tokenNanos;
        if (availableNanos < cost + Math.clamp(capacityNanos - cost, 0, reserve * tokenNanos)) {
            return false;
        }
        availableNanos -= cost;
        return true;
    }
}
