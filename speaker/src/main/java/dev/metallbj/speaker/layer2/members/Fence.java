package dev.metallbj.speaker.layer2.members;

import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.PauseDetector;

/**
 * Silences this speaker after a process pause ({@link PauseDetector}) until it has rechecked its membership, because
 * other nodes may have taken over its IPs (behaviour 6.7). Owned by the announcer's loop thread.
 */
public final class Fence {
    private final Gossip gossip;
    private long lastSeenRunning;
    private long lastPause;
    private boolean closed;
    private long closedSince;
    private boolean wasClosed;

    /** @param now monotonic nanoseconds */
    public Fence(Gossip gossip, long now) {
        this.gossip = gossip;
        this.lastSeenRunning = now;
    }

    /** Returns the group to use in this iteration. Call it at the start of each iteration. */
    public GroupSnapshot update(long now) {
        isOpen(now);
        GroupSnapshot group = gossip.group();
        if (closed && group.confirmedAt() - closedSince >= 0) {
            closed = false;
            wasClosed = true;
        }
        return group;
    }

    /**
     * Records that the loop is running. Call it often, also during long work, because a gap between two calls can count
     * as a pause.
     *
     * @return whether this speaker may reply and send claims
     */
    public boolean isOpen(long now) {
        PauseDetector stops = gossip.pauseDetector();
        stops.recordLoopRun(now);
        if (stops.pausedSince(lastSeenRunning, now)) {
            closed = true;
            closedSince = now;
            lastPause = stops.lastLength();
            gossip.confirm(now);
        }

        lastSeenRunning = now;
        return !closed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns whether the fence has reopened since the last call. */
    public boolean takeOpened() {
        boolean opened = wasClosed;
        wasClosed = false;
        return opened;
    }

    /** Returns the length of the last pause. */
    public long lastPauseNanos() {
        return lastPause;
    }
}
