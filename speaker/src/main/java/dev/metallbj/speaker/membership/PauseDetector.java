package dev.metallbj.speaker.membership;

/**
 * Detects process pauses (SIGSTOP, CPU throttling, a frozen VM) that are long enough for other nodes to have taken over
 * (behaviour 6.7). All threads share one instance.
 *
 * <p>The process counts as paused if none of its loops has run and no frame was handled for that long. Watching one
 * loop would give false positives: if only the announcer stalls, gossip keeps this speaker alive, and if only gossip
 * stalls, the announcer still hears other nodes' claims. Thread-safe; a query costs a few volatile reads. Times are
 * monotonic nanoseconds.
 */
public class PauseDetector {
    /** A detector that never reports a pause, for when no node would take over from a paused speaker. */
    public static final PauseDetector NONE = new PauseDetector(0) {
        @Override
        public boolean pausedSince(long since, long now) {
            return false;
        }
    };

    /** The threshold at which no pause counts. */
    public static final long NO_THRESHOLD = Long.MAX_VALUE;

    /** Other members wait three seconds for a speaker whose kernel still responds. */
    private static final long MAX_LOOP_STALL = 2_000_000_000L;

    private volatile long threshold = NO_THRESHOLD;
    private volatile long lastRun;
    private volatile long lastFrame;
    private volatile long endedAt;
    private volatile long lastLength;

    /** @param now the time from which pauses are detected */
    public PauseDetector(long now) {
        lastRun = now;
        lastFrame = now;
        endedAt = now;
    }

    /** Sets the length above which a pause counts. Use {@link #NO_THRESHOLD} while no other node could take over. */
    public void setThreshold(long nanos) {
        threshold = nanos;
    }

    /**
     * Records that a loop is running. Call it often, also during long work, because a gap between two calls can count
     * as a pause.
     *
     * @return whether this call ended a pause
     */
    public synchronized boolean recordLoopRun(long now) {
        boolean wasPaused = isPaused(now);
        if (wasPaused) {
            lastLength = now - lastRun;
            endedAt = now; // Written first, so that a thread that sees the loop running also sees the pause.
        }
        if (now - lastRun > 0) {
            lastRun = now;
        }
        return wasPaused;
    }

    /** Returns the length of the last pause. */
    public long lastLength() {
        return lastLength;
    }

    /**
     * Records that a capture thread is handling a frame. The machine is then running and the loops are only throttled,
     * so no node takes over immediately. This does not end a pause.
     */
    public void recordCapture(long now) {
        if (now - lastRun < MAX_LOOP_STALL && !isPaused(now)) {
            lastFrame = now;
        }
    }

    /** Returns whether a pause has occurred since the given time, or is still in progress. */
    public boolean pausedSince(long since, long now) {
        return isPaused(now) || endedAt - since > 0;
    }

    private boolean isPaused(long now) {
        return now - lastRun > threshold && now - lastFrame > threshold;
    }
}
