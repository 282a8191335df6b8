package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.speaker.layer2.probe.ProbeRound;
import dev.metallbj.speaker.membership.FailoverTime;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Checks repeatedly that a node whose speaker is down still responds. Times are monotonic nanoseconds. */
final class NodeCheck {
    /** The result so far. */
    enum State {
        PENDING,
        RESPONDING,
        /** Final until the node's speaker returns. */
        SILENT
    }

    private static final int MIN_PROBES = 6;

    private final ProbeRound.Pace pace;
    private final long interval;
    private final boolean expectsResponse;
    private final BooleanSupplier isProbeQueued;
    private State state = State.PENDING;
    private boolean isCutShort;
    private ProbeRound round;

    private NodeCheck(
            ProbeRound.Pace first,
            ProbeRound.Pace later,
            Duration interval,
            boolean expectsResponse,
            BooleanSupplier isProbeQueued,
            long now) {
        this.isProbeQueued = isProbeQueued;
        this.expectsResponse = expectsResponse;
        this.pace = later;
        this.interval = interval.toNanos();
        this.round = first.startAt(now);
    }

    /**
     * Returns a check by TCP connections, which no proxy can answer.
     *
     * @param isProbeQueued tests whether the gossip thread has yet to open the latest connection
     */
    static NodeCheck ofKernel(Duration failoverTime, BooleanSupplier isProbeQueued, long now) {
        int interval =
                (int) FailoverTime.scale(Duration.ofMillis(50), failoverTime).toMillis();
        return new NodeCheck(
                new ProbeRound.Pace(3, interval),
                lasting(failoverTime, 40),
                Duration.ofMillis(100),
                true,
                isProbeQueued,
                now);
    }

    /**
     * Returns a check by ARP or NDP on one interface. A proxy may reply, so only its silence has a meaning.
     *
     * @param expectsResponse false if a working node may ignore the requests, so that silence counts only after a reply
     */
    static NodeCheck ofInterface(Duration failoverTime, boolean expectsResponse, long now) {
        ProbeRound.Pace pace = lasting(failoverTime, 200);
        return new NodeCheck(pace, pace, Duration.ofMillis(500), expectsResponse, () -> false, now);
    }

    /** A node has a long failover time because it pauses, so a shorter silence must not end a stand-in either. */
    private static ProbeRound.Pace lasting(Duration failoverTime, int intervalMillis) {
        long extraMillis = FailoverTime.excess(failoverTime).toMillis();
        return new ProbeRound.Pace(MIN_PROBES + (int) (extraMillis / intervalMillis), intervalMillis);
    }

    State state() {
        return state;
    }

    /** Records a response. Returns whether the state changed. */
    boolean responded(long now) {
        round = pace.startAt(now + interval);
        return moveTo(State.RESPONDING);
    }

    /** Ends a round that has timed out. Returns whether that shows a failure of the node. */
    boolean conclude(long now) {
        boolean hasResponded = state == State.RESPONDING;
        awaitQueuedProbe(now);
        boolean hasEnded = round.isOver(now) || isCutShort && !hasResponded;
        return hasEnded && moveTo(State.SILENT) && (expectsResponse || hasResponded);
    }

    /** A probe counts only once it has been sent, so a late gossip thread makes the round longer. */
    private void awaitQueuedProbe(long now) {
        if (now >= round.nextDue() && round.probesSent() > 0 && isProbeQueued.getAsBoolean()) {
            round.restartTimeout(now);
        }
    }

    /**
     * Makes {@link #conclude} end the first round early if one of its probes has timed out. A response that has arrived
     * but has not been recorded yet still counts.
     */
    void cutShort() {
        isCutShort = round.probesSent() > 1;
    }

    private boolean moveTo(State next) {
        boolean changes = state != next && state != State.SILENT;
        state = changes ? next : state;
        return changes;
    }

    /** As {@link ProbeRound#takeProbe}. */
    boolean takeProbe(long now, BooleanSupplier budget) {
        awaitQueuedProbe(now);
        return state != State.SILENT && round.takeProbe(now, budget);
    }

    long nextDue() {
        return state == State.SILENT ? Long.MAX_VALUE : round.nextDue();
    }
}
