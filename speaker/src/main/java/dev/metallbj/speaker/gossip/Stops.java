package dev.metallbj.speaker.gossip;

/**
 * Whether this process was stopped (SIGSTOP, a CPU quota, a frozen machine) for so long that others may have taken over what it announces (behaviour
 * 6.7). The only judge of that, for all threads.
 *
 * <p>It was stopped if none of its loops has run for that long, and no frame was handled. One loop alone would say so too often: while only the announcer's waits for the CPU,
 * gossip answers for this speaker, and nobody calls it dead; while only gossip's does, the announcer hears what others claim. Any thread; asking costs
 * some volatile reads. All times are monotonic nanoseconds.
 */
public class Stops {
    /** Where nobody takes over from a speaker that was stopped. */
    public static final Stops NONE = new Stops(0) {
        @Override
        public boolean anySince(long moment, long now) {
            return false;
        }
    };

    /** No stop is too long. */
    public static final long HARMLESS = Long.MAX_VALUE;

    /** Others wait three seconds for a speaker whose kernel answers. */
    private static final long WITHOUT_LOOPS = 2_000_000_000L;

    private volatile long longest = HARMLESS;
    private volatile long lastRun;
    private volatile long lastFrame;
    private volatile long endedAt;
    private volatile long lastLength;

    /** @param now there was no stop before */
    public Stops(long now) {
        lastRun = now;
        lastFrame = now;
        endedAt = now;
    }

    /** From now on a stop that is longer than this counts; {@link #HARMLESS} while there is nobody who could take over. */
    public void countAbove(long nanos) {
        longest = nanos;
    }

    /**
     * A loop of this process runs, now. To be said often, in the middle of long work too: what lies between two of these may have been a stop.
     *
     * @return whether a stop has ended with this call
     */
    public synchronized boolean running(long now) {
        boolean wasStopped = isStopped(now);
        if (wasStopped) {
            lastLength = now - lastRun;
            endedAt = now; // first: whoever finds the loop running again must find the stop too
        }
        if (now - lastRun > 0) {
            lastRun = now;
        }
        return wasStopped;
    }

    /** How long no loop ran in the stop that ended last. */
    public long lastLength() {
        return lastLength;
    }

    /**
     * A capture thread handles a frame, now. So the machine runs, and the loops only wait for their part of a CPU quota: nobody takes over from such a speaker at once. It
     * ends no stop.
     */
    public void capturing(long now) {
        if (now - lastRun < WITHOUT_LOOPS && !isStopped(now)) {
            lastFrame = now;
        }
    }

    /** Whether there was a stop after a moment, or there still is one. */
    public boolean anySince(long moment, long now) {
        return isStopped(now) || endedAt - moment > 0;
    }

    private boolean isStopped(long now) {
        return now - lastRun > longest && now - lastFrame > longest;
    }
}
