package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter.Purpose;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.ProbeRound;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a node's kernel replies for one of the node's own addresses on one interface. It probes ten times a
 * second, and three times within 150 ms after a miss, so a power failure is detected as fast as by gossip.
 */
final class KernelProbe {
    /** The result so far, from best to worst. */
    enum State {
        REPLYING,
        PENDING,
        /** Final until the node's speaker returns. */
        SILENT
    }

    private static final long INTERVAL = Duration.ofMillis(100).toNanos();

    private final Target target;
    private final MacAddress mac;
    private State state = State.PENDING;
    private ProbeRound round;

    KernelProbe(Target target, MacAddress mac, long now) {
        this.target = target;
        this.mac = mac;
        this.round = new ProbeRound(now);
    }

    Target target() {
        return target;
    }

    State state() {
        return state;
    }

    /** Records a reply. Returns whether the state changed. */
    boolean replied(long now) {
        round = new ProbeRound(now + INTERVAL);
        return moveTo(State.REPLYING);
    }

    /** Starts the current round again, after this process was paused. */
    void restart(long now) {
        round = new ProbeRound(now);
    }

    /** Ends a round that has timed out. Returns whether the state changed. */
    boolean conclude(long now) {
        return round.isOver(now) && moveTo(State.SILENT);
    }

    private boolean moveTo(State next) {
        boolean changes = state != next && state != State.SILENT;
        state = changes ? next : state;
        return changes;
    }

    /** Returns the probe to send now, if one is due. */
    Optional<ProbeRequest> collect(long now) {
        return state != State.SILENT && round.takeProbe(now)
                ? Optional.of(new ProbeRequest(target, List.of(mac), Purpose.FAILOVER))
                : Optional.empty();
    }

    long nextDue() {
        return state == State.SILENT ? Prober.NEVER : round.nextDue();
    }
}
