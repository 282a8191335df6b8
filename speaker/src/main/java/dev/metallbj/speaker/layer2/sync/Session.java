package dev.metallbj.speaker.layer2.sync;

import java.time.Duration;

/** The progress of the replication between this speaker and one other. Times are monotonic nanoseconds. */
final class Session {
    static final long LONG_AGO = Long.MIN_VALUE / 2;

    private static final long RETRY_INTERVAL = Duration.ofMillis(100).toNanos();
    /** Covers twenty attempts. With 20% loss, about one request in a billion fails this often. */
    private static final long TIMEOUT = Duration.ofSeconds(2).toNanos();

    /** A speaker that was paused itself has made too few attempts for the time to mean anything. */
    private static final int MIN_ATTEMPTS = 10;

    /** Limits each extension of the timeout for a speaker that lacks CPU time. With 100m, a new one needs about 7 s. */
    private static final long MAX_EXTENSION = Duration.ofSeconds(15).toNanos();

    /** Even an idle gossip thread wakes slightly late each time. */
    private static final long USUAL_DELAY = Duration.ofMillis(100).toNanos();

    private static final long OVERDUE_RETRY_INTERVAL = Duration.ofMillis(500).toNanos();

    /** How long a speaker gets to respond after it was suspect. */
    private static final long RESUME_TIMEOUT = Duration.ofSeconds(1).toNanos();

    /**
     * The first suspicion during a wait may be a pause, so it extends the wait. Later ones do not, because a busy speaker
     * that responds only over TCP is suspect again and again.
     */
    private enum FirstSuspicion {
        NONE,
        ONGOING,
        OVER
    }

    private static final long UNRESPONSIVE_RETRY_INTERVAL =
            Duration.ofSeconds(5).toNanos();
    private static final long WATCH_INTERVAL = Duration.ofSeconds(1).toNanos();

    final String node;
    long id;
    /** The other speaker's session; 0 until its first report. */
    long peerId;
    /** The position up to which this speaker has the other's log. */
    long received;
    /** The position up to which the other speaker has this one's log. */
    long acknowledged;

    Knowledge knowledge = Knowledge.PENDING;
    /** False until this speaker has run its elections with the other one, which may weaken its holdings. */
    boolean sendsHoldings;

    /** While it is, gossip decides how long the other speaker may be silent. */
    boolean isSuspect;

    /** Whether the other speaker's metadata shows that it is not ready yet. */
    boolean isStarting;

    /** Whether the timeout has passed, and the session continues only because the other speaker is starting. */
    boolean isOverdue;

    boolean isPolled;
    boolean owesReply;
    long heardAt = LONG_AGO;
    /** When the other speaker last reported a change, or began its log. */
    long changedAt;
    /** When the other speaker last reported that it had evaluated all Services, and this one had its whole log. */
    long settledAt = LONG_AGO;

    long requestedAt = LONG_AGO;
    /** The number of consecutive requests without a response. */
    int unanswered;

    private long deadline;
    private long stalledBefore;
    private FirstSuspicion suspicion = FirstSuspicion.NONE;

    Session(String node, long id) {
        this.node = node;
        this.id = id;
    }

    /** Starts both logs from the beginning. */
    void rewind() {
        received = 0;
        acknowledged = 0;
        heardAt = LONG_AGO;
        settledAt = LONG_AGO;
    }

    /**
     * Records a request that asks for a reply.
     *
     * @param stalled the total time by which this speaker's gossip thread has been late
     */
    void requested(long now, long stalled) {
        if (unanswered++ == 0) {
            stalledBefore = stalled;
            deadline = now + TIMEOUT;
            suspicion = FirstSuspicion.NONE;
        }
        if (isSuspect && suspicion != FirstSuspicion.OVER) {
            suspicion = FirstSuspicion.ONGOING;
            deadline = Math.max(deadline, now + RESUME_TIMEOUT);
        } else if (suspicion == FirstSuspicion.ONGOING) {
            suspicion = FirstSuspicion.OVER;
        }
        requestedAt = now;
    }

    /**
     * Returns whether the other speaker has not responded for so long that direct messages evidently fail.
     *
     * @param stalled as in {@link #requested}. This speaker's own delay does not count
     */
    boolean hasTimedOut(long now, long stalled) {
        long ownDelay = stalled - stalledBefore;
        return unanswered >= MIN_ATTEMPTS
                && now >= deadline + (ownDelay > USUAL_DELAY ? Math.min(ownDelay, MAX_EXTENSION) : 0)
                && !isSuspect
                && knowledge != Knowledge.NONE;
    }

    /** Returns whether a timeout may only show that the other speaker is still busy with its start. */
    boolean mayBeBusy(long now) {
        return isStarting && now < deadline + MAX_EXTENSION;
    }

    /**
     * Returns when to send a report that asks for a reply.
     *
     * @param end the end of this speaker's log
     * @param isWatched whether to keep checking that the other speaker responds
     */
    long nextRequest(long end, boolean isWatched) {
        if (unanswered > 0) {
            long interval = isOverdue ? OVERDUE_RETRY_INTERVAL : RETRY_INTERVAL;
            return requestedAt + (knowledge == Knowledge.NONE ? UNRESPONSIVE_RETRY_INTERVAL : interval);
        }
        if (isPolled || sendsHoldings && acknowledged < end) {
            return requestedAt;
        }
        if (knowledge != Knowledge.CURRENT) {
            return requestedAt + RETRY_INTERVAL;
        }
        return isWatched ? heardAt + WATCH_INTERVAL : Long.MAX_VALUE;
    }
}
