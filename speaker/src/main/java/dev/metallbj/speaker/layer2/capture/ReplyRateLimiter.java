package dev.metallbj.speaker.layer2.capture;

/**
 * Allows a few replies while gossip is waiting for the CPU. Only a storm of requests can starve gossip. The few clients
 * on a quiet segment must not have to wait until the speaker has finished starting or taking over. Owned by one capture
 * thread.
 */
final class ReplyRateLimiter {
    /** One period of a container's CPU quota. */
    static final long WINDOW_NANOS = 100_000_000L;

    /** At about 7 µs per reply, this uses less than 1 ms of the 10 ms that a 100m limit allows per window. */
    static final int PER_WINDOW = 100;

    private long windowStart;
    private int taken;

    /**
     * Takes one reply from the current window's allowance, and returns whether any was left.
     *
     * @param now monotonic nanoseconds
     */
    boolean take(long now) {
        if (now - windowStart >= WINDOW_NANOS) {
            windowStart = now;
            taken = 0;
        }
        if (taken >= PER_WINDOW) {
            return false;
        }
        taken++;
        return true;
    }
}
