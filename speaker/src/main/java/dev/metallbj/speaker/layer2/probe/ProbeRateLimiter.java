package dev.metallbj.speaker.layer2.probe;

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

    private static final long FRAME_NANOS = 1_000_000_000L / PER_SECOND;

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

        private final int leaves;

        Purpose(int leaves) {
            this.leaves = leaves;
        }
    }

    private static final class Bucket {
        long frames = BURST;
        long filledAt;

        Bucket(long now) {
            filledAt = now;
        }

        void fill(long now) {
            long more = (now - filledAt) / FRAME_NANOS;
            filledAt += more * FRAME_NANOS;
            frames = Math.min(BURST, frames + more);
        }
    }

    private final Map<String, Bucket> buckets = new HashMap<>();

    /**
     * Takes tokens for the frames, and returns whether enough were available.
     *
     * @param frames a request for more than {@link #BURST} always fails
     */
    public boolean take(String interfaceName, int frames, Purpose purpose, long now) {
        Bucket bucket = buckets.computeIfAbsent(interfaceName, _ -> new Bucket(now));
        bucket.fill(now);
        if (bucket.frames < frames + Math.min(purpose.leaves, BURST - frames)) {
            return false;
        }
        bucket.frames -= frames;
        return true;
    }
}
