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

    private final ProbeRound.Pace pace;
    private final long interval;
    private State state = State.PENDING;
    private ProbeRound round;

    private NodeCheck(ProbeRound.Pace first, ProbeRound.Pace later, Duration interval, long now) {
        this.pace = later;
        this.interval = interval.toNanos();
        this.round = first.startAt(now);
    }

    /** Returns a check by TCP connections, which no proxy can answer. */
    static NodeCheck ofKernel(Duration failoverTime, long now) {
        int interval =
                (int) FailoverTime.scale(Duration.ofMillis(50), failoverTime).toMillis();
        return new NodeCheck(new ProbeRound.Pace(3, interval), new ProbeRound.Pace(6, 40), Duration.ofMillis(100), now);
    }

    /** Returns a check by ARP or NDP on one interface. A proxy may reply, so only its silence has a meaning. */
    static NodeCheck ofInterface(long now) {
        ProbeRound.Pace pace = new ProbeRound.Pace(6, 200);
        return new NodeCheck(pace, pace, Duration.ofMillis(500), now);
    }

    State state() {
        return state;
    }

    /** Records a response. Returns whether the state changed. */
    boolean responded(long now) {
        round = pace.startAt(now + interval);
        return moveTo(State.RESPONDING);
    }

    /** Ends a round that has timed out. Returns whether the state changed. */
    boolean conclude(long now) {
        return round.isOver(now) && moveTo(State.SILENT);
    }

    /** Ends the first round early if one of its probes has timed out. */
    void cutShort() {
        state = state == State.PENDING && round.probesSent() > 1 ? State.SILENT : state;
    }

    private boolean moveTo(State next) {
        boolean changes = state != next && state != State.SILENT;
        state = changes ? next : state;
        return changes;
    }

    /** As {@link ProbeRound#takeProbe}. */
    boolean takeProbe(long now, BooleanSupplier budget) {
        return state != State.SILENT && round.takeProbe(now, budget);
    }

    long nextDue() {
        return state == State.SILENT ? Long.MAX_VALUE : round.nextDue();
    }
}
