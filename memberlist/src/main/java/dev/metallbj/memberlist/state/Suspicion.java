package dev.metallbj.memberlist.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The time that a suspect has to refute. It starts long and shrinks with each confirmation, so that one node with a
 * broken network cannot declare members dead (Lifeguard).
 */
final class Suspicion {
    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** How long this node waits before it declares a member dead whose silence it has not observed itself. */
    private static final long UNVERIFIED_TIMEOUT = Duration.ofSeconds(3).toNanos();

    /**
     * A kernel that responded during the suspicion must then be silent for this many times {@code min}. With 1, three
     * lost packets got a paused process declared dead twice in six simulated hours at 1% loss.
     */
    private static final int KERNEL_SILENCE_MULTIPLIER = 2;

    /**
     * How many extra probes must go unanswered after the first. They normally fit within {@code min}; a process that is
     * paused repeatedly sends one each time it runs.
     */
    private static final int RECHECKS = 3;

    /** The same number if the suspect's kernel has responded, or if no probe of this node had failed. */
    private static final int CAUTIOUS_RECHECKS = 6;

    private final int expectedConfirmations;
    private final long recheckInterval;
    private final long min;
    private final long max;
    private long startedAt;
    private final List<String> from = new ArrayList<>();
    private FailureEvidence silence = FailureEvidence.SECOND_HAND;
    /** When the suspect's kernel last accepted a connection. */
    private long kernelSeenAt = Node.NEVER;

    /** Since when the suspect's node has been silent for this node and another one. */
    private long silentSince = Node.NEVER;

    private long firstHandAt = Node.NEVER;
    private int rechecks;
    private long rechecksDoneAt;
    private long roundTrip;
    private long postponed;
    private long requested;

    /**
     * Starts a suspicion. Times are in nanoseconds.
     *
     * @param accuser the first node to suspect the member, which never counts as a confirmation
     * @param expectedConfirmations how many confirmations reduce the timeout to {@code min}; below 1, it starts at
     *     {@code min}
     * @param recheckInterval the interval between rechecks; 0 if there are none
     * @param silence this node's own evidence
     */
    Suspicion(
            String accuser,
            int expectedConfirmations,
            long recheckInterval,
            long min,
            long max,
            long startedAt,
            FailureEvidence silence) {
        this.recheckInterval = recheckInterval;
        this.expectedConfirmations = expectedConfirmations;
        this.min = min;
        this.max = max;
        this.startedAt = startedAt;
        from.add(accuser);
        observe(silence, startedAt);
    }

    /**
     * Starts a suspicion with the protocol's timeouts for a group of the given size.
     *
     * @param isWatched whether {@link SuspectRechecker} rechecks members of the suspect's implementation
     */
    static Suspicion of(
            String accuser, Parameters parameters, boolean isWatched, int nodes, long now, FailureEvidence silence) {
        int expectedConfirmations = parameters.suspicionMult() - 2;
        if (nodes - 2 < expectedConfirmations) {
            expectedConfirmations = 0;
        }
        long min = parameters.shortestSuspicion(nodes);
        long recheckInterval = isWatched ? parameters.probeTimeout().toNanos() : 0;
        long max = parameters.suspicionMaxTimeoutMult() * min;
        return new Suspicion(accuser, expectedConfirmations, recheckInterval, min, max, now, silence);
    }

    /** Records another node's suspicion. Returns whether it is a new confirmation that was still needed. */
    boolean confirm(String accuser) {
        if (confirmations() >= expectedConfirmations || from.contains(accuser)) {
            return false;
        }
        from.add(accuser);
        return true;
    }

    int confirmations() {
        return from.size() - 1;
    }

    int expectedConfirmations() {
        return expectedConfirmations;
    }

    List<String> from() {
        return from;
    }

    long min() {
        return min;
    }

    /** Returns Lifeguard's timeout in nanoseconds, rounded down to a millisecond once there are confirmations. */
    long timeout() {
        if (expectedConfirmations < 1) {
            return min;
        }
        if (confirmations() == 0) {
            return max;
        }
        double part = Math.log(confirmations() + 1.0) / Math.log(expectedConfirmations + 1.0);
        double seconds = (max - part * (max - min)) / NANOS_PER_SECOND;
        return Math.max(min, (long) Math.floor(MILLIS_PER_SECOND * seconds) * NANOS_PER_MILLI);
    }

    /** Records this node's own observation. */
    void observe(FailureEvidence seen, long now) {
        silence = seen;
        if (seen == FailureEvidence.PAUSED) {
            kernelSeenAt = now;
            rechecks = 0;
        }
    }

    /** Records that this node's own probe failed. The suspicion counts from the given time at the latest. */
    void firstHand(long since) {
        firstHandAt = isFirstHand() ? firstHandAt : since;
        startedAt = Math.min(startedAt, since);
    }

    boolean isFirstHand() {
        return firstHandAt != Node.NEVER;
    }

    /** Records that the suspect's node has been silent since the given time, also for another member. */
    void recordSilence(long since) {
        silentSince = silentSince == Node.NEVER ? since : silentSince;
    }

    /** Records a response. Returns the length of the silence that it ends, if one was recorded. */
    Optional<Duration> endSilence(long now) {
        long since = silentSince;
        silentSince = Node.NEVER;
        return since == Node.NEVER ? Optional.empty() : Optional.of(Duration.ofNanos(now - since));
    }

    /** Records an extra probe of the suspect. */
    void recordRecheck(long now) {
        if (++rechecks <= requiredRechecks()) {
            rechecksDoneAt = now + recheckInterval;
        }
    }

    /** Records that the suspect acked a probe, after this many nanoseconds. */
    void recordAck(long nanos) {
        roundTrip = nanos;
        rechecks = 0;
    }

    private int requiredRechecks() {
        return isFirstHand() && kernelSeenAt == Node.NEVER ? RECHECKS : CAUTIOUS_RECHECKS;
    }

    FailureEvidence silence() {
        return silence;
    }

    /** Sets a minimum duration that applies whatever the evidence is. */
    void lastAtLeast(long nanos) {
        requested = Math.max(requested, nanos);
    }

    /** Extends the deadline by a pause during which this node could not hear a refutation. */
    void postpone(long nanos) {
        postponed += nanos;
    }

    /**
     * Returns when the suspect is declared dead. The normal timeout applies once enough rechecks have failed, and a
     * kernel that responded earlier has also been silent for a while. A paused process or a second-hand suspicion gets
     * at least {@link #UNVERIFIED_TIMEOUT}. Local pauses extend the normal timeout only if there are no rechecks,
     * because waiting input is handled before any timer.
     *
     * @param provenAt when the suspect last acked; it has at least {@code min} from then, plus the round trip that the
     *     next recheck needs
     */
    long deadline(long provenAt) {
        long slowDeadline = startedAt + Math.max(timeout(), UNVERIFIED_TIMEOUT) + postponed;
        long byFormula =
                silence == FailureEvidence.SECOND_HAND ? slowDeadline : Math.min(slowDeadline, quickDeadline());
        return Math.max(Math.max(byFormula, startedAt + requested), provenAt + roundTrip + Math.max(min, requested));
    }

    private long quickDeadline() {
        long quick = Math.max(startedAt + timeout(), kernelSeenAt + KERNEL_SILENCE_MULTIPLIER * min);
        if (recheckInterval == 0) {
            return quick + postponed;
        }
        // The suspicion may have begun second-hand, and a slow suspect needs the same time to respond to this node.
        return rechecks < requiredRechecks()
                ? Long.MAX_VALUE
                : Math.max(Math.max(quick, firstHandAt + min), rechecksDoneAt);
    }
}
