package dev.metallbj.speaker.announce.members;

import dev.metallbj.speaker.gossip.Gossip;
import dev.metallbj.speaker.gossip.Group;
import dev.metallbj.speaker.gossip.Stops;

/**
 * Silences this speaker after its process was stopped ({@link Stops}), until it is clear what has become of its addresses (behaviour 6.7). Owned by the
 * announcer's loop thread.
 */
public final class Fence {
    private final Gossip gossip;
    private long lastSeenRunning;
    private long lastStop;
    private boolean closed;
    private long closedSince;
    private boolean wasClosed;

    /** @param now monotonic nanoseconds */
    public Fence(Gossip gossip, long now) {
        this.gossip = gossip;
        this.lastSeenRunning = now;
    }

    /** To be called at the beginning of each turn. Returns the group of this turn. */
    public Group turn(long now) {
        isOpen(now);
        Group group = gossip.group();
        if (closed && group.confirmedAt() - closedSince >= 0) {
            closed = false;
            wasClosed = true;
        }
        return group;
    }

    /**
     * The loop runs, now. To be said often, in the middle of long work too: what lies between two of these may have been a stop.
     *
     * @return whether this speaker may answer and claim
     */
    public boolean isOpen(long now) {
        Stops stops = gossip.stops();
        stops.running(now);
        if (stops.anySince(lastSeenRunning, now)) {
            closed = true;
            closedSince = now;
            lastStop = stops.lastLength();
            gossip.confirm(now);
        }

        lastSeenRunning = now;
        return !closed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Whether it was opened again since the last call. */
    public boolean takeOpened() {
        boolean opened = wasClosed;
        wasClosed = false;
        return opened;
    }

    /** How long the last stop was. */
    public long lastStopNanos() {
        return lastStop;
    }
}
