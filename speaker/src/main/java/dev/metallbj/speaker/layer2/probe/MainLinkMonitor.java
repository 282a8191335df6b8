package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Link;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Detects that the {@link MainLink} has failed while a second port is still on its switch (behaviour 7.10). The kernel
 * usually continues to route through the main link, so the second port cannot serve its clients.
 *
 * <p>The evidence is a broadcast from another node's main link that arrives only on the second port. Owned by the
 * announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class MainLinkMonitor {
    /** The two copies of a broadcast are captured by different threads. */
    private static final long MAX_COPY_DELAY = Duration.ofMillis(50).toNanos();

    /** A request shows that its sender has lost this speaker, before the own gossip notices anything. */
    private static final long REQUEST_VALIDITY = Duration.ofMillis(500).toNanos();

    /** Without another speaker, nothing would show that the main link has recovered. This outlasts a speaker's pause. */
    private static final long EVIDENCE_VALIDITY = Duration.ofSeconds(3).toNanos();

    private static final long GATEWAY_CHECK_INTERVAL = Duration.ofSeconds(1).toNanos();

    /** The other speakers take over within this time, even with the longest failover time. */
    private static final long TAKEOVER_LIMIT = Duration.ofSeconds(15).toNanos();

    /** A main link that has just received other frames counts as failed only some time after a takeover. */
    private static final long MAX_DETECTION_DELAY = Duration.ofSeconds(2).toNanos();

    /** What the frames show about the main link. */
    enum State {
        WORKING,
        /** It does not reach a node, but may reach others, as when its switch has lost the uplink. */
        DOUBTFUL,
        /** It reaches no other node, but the other speakers may not have taken over yet. */
        AWAITING_TAKEOVER,
        /** It has reached no other node for {@link #TAKEOVER_LIMIT}. */
        FAILED
    }

    /** A change of the state. */
    public enum Transition {
        /** It has begun to reach no other node. */
        FAILURE,
        /** It no longer counts as failed. */
        RECOVERY,
        /** Any other change, which only affects {@link #yields}. */
        OTHER
    }

    /** The first and the last broadcast from a node's main link that arrived only on a second port. */
    private record Miss(long first, long last) {}

    private final String self;
    private final Segments segments;
    private final MainLink link;
    private final InterfaceMonitor interfaces;

    /** When the main link last received a frame from each node. Only recent times are kept. */
    private final Map<String, Long> heardAt = new HashMap<>();

    private final Map<String, Miss> misses = new HashMap<>();

    private long askedAt = LostSpeaker.LONG_AGO;
    private long gatewayCheckedAt = LostSpeaker.LONG_AGO;
    private State state = State.WORKING;
    private long failedAt;

    /** @param interfaces checks the gateway */
    public MainLinkMonitor(String self, Segments segments, InterfaceMonitor interfaces) {
        this.self = self;
        this.segments = segments;
        this.link = new MainLink(self, segments);
        this.interfaces = interfaces;
    }

    public MainLink link() {
        return link;
    }

    /** Processes a valid, recent frame of the node's speaker. */
    void received(ProofFrame.Received frame, String node, MainLink.Origin origin, long now) {
        if (frame.interfaceName().equals(link.name())) {
            heardAt.put(node, now);
            misses.remove(node);
        } else if (origin == MainLink.Origin.MAIN_LINK
                // The other speakers do not take over before the proofs have expired either.
                && (!link.isOpen() || now - heardAt.getOrDefault(node, LostSpeaker.LONG_AGO) >= LostSpeaker.VALIDITY)) {
            misses.merge(node, new Miss(now, now), (before, _) -> new Miss(before.first(), now));
        }
        if (frame.signed().content().addressee() == ProofFrame.addressee(self)) {
            askedAt = now;
        }
    }

    /**
     * Makes the next transition, if there is one.
     *
     * @param mayBeCutOff tests whether nothing shows that gossip still reaches another speaker. Gossip continues if the
     *     kernels route it through the second port, and the node then needs no main link
     * @param isReady tests whether a Node is Ready
     */
    public Optional<Transition> conclude(BooleanSupplier mayBeCutOff, Predicate<String> isReady, long now) {
        heardAt.values().removeIf(at -> now - at >= LostSpeaker.VALIDITY);
        misses.values().removeIf(miss -> now - miss.last() >= EVIDENCE_VALIDITY);
        boolean isCutOff = !misses.isEmpty() && (now - askedAt < REQUEST_VALIDITY || mayBeCutOff.getAsBoolean());
        if (!isCutOff) {
            misses.keySet().removeIf(node -> !isLost(node));
        }
        if (!misses.isEmpty() && now - gatewayCheckedAt >= GATEWAY_CHECK_INTERVAL) {
            gatewayCheckedAt = now;
            interfaces.checkGateway(link.name(), now);
        }
        State next = nextState(isCutOff, isReady, now);
        return next == state ? Optional.empty() : Optional.of(enter(next, now));
    }

    private State nextState(boolean isCutOff, Predicate<String> isReady, long now) {
        if (misses.isEmpty() || reachesGateway(now)) {
            return State.WORKING;
        }
        if (isCutOff && hearsNoNode(now)) {
            return hasFailed() && now - failedAt >= TAKEOVER_LIMIT ? State.FAILED : State.AWAITING_TAKEOVER;
        }
        return misses.keySet().stream().anyMatch(node -> isLost(node) && isReady.test(node))
                ? State.DOUBTFUL
                : State.WORKING;
    }

    private Transition enter(State next, long now) {
        boolean hadFailed = hasFailed();
        state = next;
        if (next == State.AWAITING_TAKEOVER) {
            failedAt = now;
            return Transition.FAILURE;
        }
        return hadFailed && !hasFailed() ? Transition.RECOVERY : Transition.OTHER;
    }

    private boolean hearsNoNode(long now) {
        long lastHeard = link.isOpen() && !heardAt.isEmpty() ? Collections.max(heardAt.values()) : LostSpeaker.LONG_AGO;
        return misses.values().stream()
                .anyMatch(miss -> isConfirmed(miss, now) && miss.last() - lastHeard >= LostSpeaker.VALIDITY);
    }

    /** The frames look the same if the other node shares a failed switch with the second port. The gateway decides. */
    private boolean reachesGateway(long now) {
        long repliedAt = interfaces.gatewayRepliedAt(link.name());
        return now - repliedAt < EVIDENCE_VALIDITY
                && misses.values().stream().allMatch(miss -> miss.first() <= repliedAt);
    }

    private boolean isConfirmed(Miss miss, long now) {
        return !link.isOpen() || now - miss.first() >= MAX_COPY_DELAY;
    }

    private boolean isLost(String node) {
        return segments.group().status(node) != Status.ALIVE;
    }

    /** Returns when {@link #conclude} has work next. */
    long nextDue(long now) {
        long next = Long.MAX_VALUE;
        for (Miss miss : misses.values()) {
            next = Math.min(next, miss.last() + EVIDENCE_VALIDITY);
            next = isConfirmed(miss, now) ? next : Math.min(next, miss.first() + MAX_COPY_DELAY);
        }
        return next;
    }

    State state() {
        return state;
    }

    /** Returns whether the main link reaches no other node. */
    public boolean hasFailed() {
        return state == State.AWAITING_TAKEOVER || state == State.FAILED;
    }

    /**
     * Returns whether this speaker must leave a Service to another node, because a second port would attract its clients.
     * Until another node serves them, nothing is lost by replying, and the kernel may route them through that port.
     *
     * @param needsMainLink tests {@link MainLink#carries} for the Service
     * @param isHeld whether this speaker announces the Service
     * @param claimedAt when another host last claimed its IPs. That counts even if this node knows no other candidate,
     *     because its view of the API may be outdated
     * @param hasOtherCandidate tests whether another node can serve it. Some networks drop claims
     */
    public boolean yields(
            BooleanSupplier needsMainLink, boolean isHeld, long claimedAt, BooleanSupplier hasOtherCandidate) {
        boolean isTakenOver = claimedAt >= failedAt - MAX_DETECTION_DELAY;
        boolean yields = switch (state) {
            case WORKING -> false;
            case DOUBTFUL -> !isHeld && hasOtherCandidate.getAsBoolean();
            case AWAITING_TAKEOVER -> isTakenOver || !isHeld && hasOtherCandidate.getAsBoolean();
            case FAILED -> isTakenOver || hasOtherCandidate.getAsBoolean();
        };
        return yields && needsMainLink.getAsBoolean();
    }

    /** Returns whether the frames from the node's main link arrive only on a second port. */
    boolean misses(String node) {
        return misses.containsKey(node);
    }

    /**
     * Returns whether this speaker must give no proof on the interface. The other speakers could take it for a proof from
     * the main link, and leave IPs to this node that it does not announce.
     */
    boolean withholdsProofs(String interfaceName) {
        Link port = segments.links().get(interfaceName);
        return state != State.WORKING && port != null && link.resembles(port);
    }
}
