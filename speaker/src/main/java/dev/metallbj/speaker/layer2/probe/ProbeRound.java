package dev.metallbj.speaker.layer2.probe;

import java.time.Duration;

/**
 * One series of probes for one IP. A round that is not ended by a reply ends in silence. Times are monotonic
 * nanoseconds.
 */
public final class ProbeRound {
    /** How many probes a round has, and how far apart they are. */
    enum Pace {
        /** For a speaker that has never been heard on the interface. */
        SINGLE(1, 100),
        /** For a speaker that is known to be silent. */
        DOUBLE(2, 100),
        /** For a speaker that gossip suspects too. Clients are waiting for the result. */
        FAST(3, 50),
        /** For a speaker that has replied although gossip considers it dead. The probes are then the only evidence. */
        MEDIUM(8, 50),
        /** For a speaker that gossip considers alive. With 20% loss, fewer than one in a million rounds is silent. */
        SLOW(14, 100);

        private final int probes;
        private final long interval;

        Pace(int probes, int intervalMillis) {
            this.probes = probes;
            this.interval = Duration.ofMillis(intervalMillis).toNanos();
        }

        long duration() {
            return probes * interval;
        }
    }

    private static final long LATE_THRESHOLD = Duration.ofMillis(15).toNanos();
    private static final long LATE_GRACE_PERIOD = Duration.ofMillis(10).toNanos();

    private Pace pace = Pace.FAST;
    private long startedAt;
    private int sent;
    private long sentAt;
    private long delay;

    /** Creates a round of three probes within 150 ms. The first probe is due at once. */
    public ProbeRound(long now) {
        startedAt = now;
    }

    /** Changes the pace. Probes that were already sent count towards it. */
    void setPace(Pace pace) {
        this.pace = pace;
    }

    /** Returns when the first probe was sent. */
    long startedAt() {
        return startedAt;
    }

    int probesSent() {
        return sent;
    }

    boolean isProbeDue(long now) {
        return sent < pace.probes && now >= nextDue();
    }

    /** Returns whether a probe is due, and if so, counts it as sent. */
    public boolean takeProbe(long now) {
        if (!isProbeDue(now)) {
            return false;
        }
        startedAt = sent == 0 ? now : startedAt;
        sent++;
        sentAt = now;
        delay = 0;
        return true;
    }

    /** Adds one more probe to a round that is over, after the given time. */
    void extend(long nanos) {
        sent = pace.probes - 1;
        delay = nanos;
    }

    /** Returns whether the last probe has timed out. */
    public boolean isOver(long now) {
        if (sent < pace.probes || now < nextDue()) {
            return false;
        }
        if (delay == 0 && now - nextDue() > LATE_THRESHOLD) {
            // This thread had no CPU, so the capture thread may not have read a waiting reply either.
            delay = now - nextDue() + LATE_GRACE_PERIOD;
            return false;
        }
        return true;
    }

    /** Returns when the next probe is due, or when the last one times out. */
    public long nextDue() {
        return sent == 0 ? startedAt : sentAt + pace.interval + delay;
    }
}
