package dev.metallbj.speaker.membership;

import java.time.Duration;

/**
 * Measures how late the gossip thread has been during one wait, as it is under a CPU limit. This process may then not
 * have read the response. Not thread-safe.
 */
public final class StallTracker {
    /** Even an idle gossip thread wakes slightly late each time. */
    private static final long USUAL_DELAY = Duration.ofMillis(100).toNanos();

    private final GossipHealth gossip;
    private long stalledBefore;

    public StallTracker(GossipHealth gossip) {
        this.gossip = gossip;
    }

    /** Records the start of a wait. */
    public void start() {
        stalledBefore = gossip.stalledNanos();
    }

    /** Returns the total delay since {@link #start} in nanoseconds, or zero if it is no more than usual. */
    public long delay() {
        long delay = gossip.stalledNanos() - stalledBefore;
        return delay > USUAL_DELAY ? delay : 0;
    }
}
