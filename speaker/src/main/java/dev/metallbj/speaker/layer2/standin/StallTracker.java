package dev.metallbj.speaker.layer2.standin;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides whether to repeat an anti-spoofing check that got no acknowledgement, because the gossip thread was late
 * meanwhile, as it is under a CPU limit. That thread may then not have read the acknowledgement. Times are monotonic
 * nanoseconds.
 */
final class StallTracker {
    private static final long MAX_STALL = Duration.ofMillis(100).toNanos();

    /** Limits the repetitions, because a speaker with a CPU limit may always be late. */
    private static final long MAX_WAIT = Duration.ofSeconds(2).toNanos();

    private final LongSupplier stalledNanos;
    private long waitingSince;
    private long stalledBefore;

    /** @param stalledNanos returns the total time by which the gossip thread has been late */
    StallTracker(LongSupplier stalledNanos) {
        this.stalledNanos = stalledNanos;
    }

    /** Records the start of the first round. */
    void start(long now) {
        waitingSince = now;
        stalledBefore = stalledNanos.getAsLong();
    }

    /** A stall in an earlier round counts too. */
    boolean shouldRepeat(long now) {
        return stalledNanos.getAsLong() - stalledBefore > MAX_STALL && now - waitingSince < MAX_WAIT;
    }
}
