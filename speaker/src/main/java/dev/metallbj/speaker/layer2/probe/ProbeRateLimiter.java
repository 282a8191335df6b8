package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.ratelimit.TokenBucket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The rate limiter that keeps all of a speaker's probes below 200 frames per second and interface (behaviour 7.2). Each
 * interface has a token bucket with a reserve, so that failover probes never wait behind periodic ones.
 */
public final class ProbeRateLimiter {
    /** Together with {@link #PER_SECOND}, this allows at most 190 frames in any second. */
    static final int BURST = 40;

    static final int PER_SECOND = 150;

    private static final Duration REFILL_INTERVAL = Duration.ofSeconds(1).dividedBy(PER_SECOND);

    /** The purpose of a probe. A lower priority leaves more tokens in reserve. */
    public enum Purpose {
        /** Checks a failed node. Its clients are waiting for the result. */
        FAILOVER(0),
        /** Checks whether a new owner has started to reply. */
        HAND_OVER(8),
        /** Checks whether a speaker still replies. */
        STANDBY(16),
        /** Checks whether another host uses an IP. */
        BACKGROUND(28);

        private final int reserve;

        Purpose(int reserve) {
            this.reserve = reserve;
        }
    }

    private final Map<String, TokenBucket> buckets = new HashMap<>();

    /**
     * Takes tokens for the frames, and returns whether enough were available.
     *
     * @param frames a request for more than {@link #BURST} always fails
     */
    public boolean take(String interfaceName, int frames, Purpose purpose, long now) {
        return buckets.computeIfAbsent(interfaceName, _ -> new TokenBucket(BURST, REFILL_INTERVAL, now))
                .tryAcquire(frames, purpose.reserve, now);
    }
}
