package dev.metallbj.speaker.layer2.sync;

import dev.metallbj.speaker.membership.GossipHealth;
import dev.metallbj.speaker.membership.StallTracker;
import java.time.Duration;

/**
 * Decides how long to wait for another speaker's response to a report (behaviour 7.1). Where messages cannot pass, both
 * speakers must give up together, because one that waits longer shares its IPs with the other meanwhile. Times are
 * monotonic nanoseconds.
 */
final class ResponseTimeout {
    /** What gossip knows about the other speaker. */
    enum PeerState {
        NORMAL,
        /** Gossip decides how long it may be silent. */
        SUSPECT,
        /** It is not ready yet, and may lack the CPU time to respond. */
        STARTING,
        /** No response can arrive, however long either speaker waits. */
        UDP_BLOCKED
    }

    /**
     * The first suspicion during a wait may be a pause, so it extends the wait. Later ones do not, because a busy speaker
     * that responds only over TCP is suspect again and again.
     */
    private enum FirstSuspicion {
        NONE,
        ONGOING,
        OVER
    }

    /** Covers twenty attempts. With 20% loss, about one request in a billion fails this often. */
    private static final long TIMEOUT = Duration.ofSeconds(2).toNanos();

    /** A speaker that was paused itself has made too few attempts for the time to mean anything. */
    private static final int MIN_ATTEMPTS = 10;

    /** Limits the extra time if either speaker lacks CPU time. With 100m, a new one needs about 7 s. */
    private static final long MAX_EXTENSION = Duration.ofSeconds(15).toNanos();

    /** How long a speaker gets to respond after it was suspect. */
    private static final long RESUME_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private final StallTracker stalls;
    private int attempts;
    private long deadline;
    private FirstSuspicion suspicion = FirstSuspicion.NONE;

    ResponseTimeout(GossipHealth gossip) {
        this.stalls = new StallTracker(gossip);
    }

    /** Returns whether a request has had no response yet. */
    boolean isRunning() {
        return attempts > 0;
    }

    /** Records a request. The first one after a response starts the timeout. */
    void requested(PeerState peer, long now) {
        if (attempts++ == 0) {
            stalls.start();
            deadline = now + TIMEOUT;
            suspicion = FirstSuspicion.NONE;
        }
        if (peer == PeerState.SUSPECT && suspicion != FirstSuspicion.OVER) {
            suspicion = FirstSuspicion.ONGOING;
            deadline = Math.max(deadline, now + RESUME_TIMEOUT);
        } else if (suspicion == FirstSuspicion.ONGOING) {
            suspicion = FirstSuspicion.OVER;
        }
    }

    void responded() {
        attempts = 0;
    }

    /** Returns what remains of the knowledge of the other speaker's holdings at this time. */
    Knowledge expire(Knowledge known, PeerState peer, long now) {
        if (attempts < MIN_ATTEMPTS || known == Knowledge.NONE) {
            return known;
        }
        long excess = now - deadline;
        boolean isWithinOwnDelay = excess < Math.min(stalls.delay(), MAX_EXTENSION);
        return switch (peer) {
            case SUSPECT -> known;
            case UDP_BLOCKED -> excess < 0 ? known : Knowledge.NONE;
            case NORMAL -> isWithinOwnDelay ? known : Knowledge.NONE;
            // Without the session, the plain election would apply, and move the IPs that have failed over.
            case STARTING -> isWithinOwnDelay ? known : excess < MAX_EXTENSION ? Knowledge.OVERDUE : Knowledge.NONE;
        };
    }
}
