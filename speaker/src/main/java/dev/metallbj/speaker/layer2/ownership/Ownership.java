package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.StandIns.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state machine that decides whether this speaker announces one IP on one interface (behaviour 7).
 *
 * <p>The election only ranks the nodes. Ownership changes on evidence from the network: a speaker takes an IP that is
 * silent or whose owner ranks lower, and gives it up when it hears a better node announce it. The diagram is in
 * docs/development/ownership.md.
 *
 * <p>{@link #step} makes the transitions, and may be called at any time. The other methods record what was observed,
 * except that an owner yields, or starts to release, as soon as it hears a better node.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
final class Ownership {
    /** The states. */
    enum State {
        /** Another node announces the IP, as far as this speaker knows. */
        IDLE,
        /** A node that ranks higher should claim the IP. If it does not, this speaker probes. */
        WAITING,
        /** This speaker checks whether another node announces the IP. */
        PROBING,
        /** This speaker replies for the IP and claims it. */
        ANNOUNCING,
        /** Another node should take over. This speaker still replies, but no longer claims the IP. */
        RELEASING
    }

    static final long NEVER = Long.MAX_VALUE;

    /** In place of a node name: no node announces the IP. */
    static final String NO_NODE = "";

    /** In place of a node name: this speaker has just started, or the interface has just come up. */
    static final String UNKNOWN = "?";

    /** How long each higher-ranked node gets to claim a silent IP. It covers two rounds of claims. */
    private static final long DELAY_PER_RANK = Duration.ofMillis(1_500).toNanos();

    /** After yielding, the speaker checks that the other node has not yielded at the same moment. */
    private static final long RECHECK_DELAY = Duration.ofMillis(250).toNanos();

    /** The new owner's claim may have been lost. It is probed after this time. */
    private static final long RELEASE_PROBE_DELAY = Duration.ofMillis(300).toNanos();

    /** If the higher-ranked node has not taken over by then, this speaker claims the IP again. */
    private static final long RELEASE_TIMEOUT = Duration.ofSeconds(2).toNanos();

    private static final long VIEW_POLL_INTERVAL = Duration.ofSeconds(1).toNanos();
    private static final long CONTEST_TIMEOUT = Duration.ofMillis(1_500).toNanos();
    private static final long GOSSIP_DELAY = Duration.ofMillis(300).toNanos();
    private static final long NO_VIEW = -1;
    private static final long NOT_HEARD = Long.MIN_VALUE;

    /** Claims from a node that ranks lower in this speaker's view. */
    private record Contest(String node, long firstClaim, long lastClaim) {}

    final IpAddress ip;
    final String interfaceName;

    private State state = State.IDLE;

    /** The speaker that replies for the IP. */
    private String replier;

    /** The node that receives the traffic. It differs from the replier during a stand-in. */
    private String owner;

    /** When the replier was last heard for this IP; {@link #NOT_HEARD} if it is only presumed from the ranking. */
    private long heardAt = NOT_HEARD;

    /** The higher-ranked node that this speaker is waiting for, or has waited for in vain. */
    private String awaited = NO_NODE;

    /** The node that is being probed. */
    private String probed = NO_NODE;

    /** When to probe, while this speaker does not reply. */
    private long probeAt = NEVER;

    /** When the state {@code RELEASING} began. */
    private long releasedAt;

    /** Whether the IP may be taken regardless of rank, because no host replies for it. */
    private boolean unclaimed;

    /** Whether this node ranks first, but leaves the IP with the node that took it over. */
    private boolean deferring;

    /** Whether this node could announce the IP at the previous step in which it did not. */
    private boolean wasCandidate = true;

    /** The view with which this speaker lost a disagreement. It does not try again until that has changed. */
    private long lostWithView = NO_VIEW;

    private List<Contest> contests = List.of();

    /** @param owner {@link #NO_NODE} for a new IP, otherwise {@link #UNKNOWN} */
    Ownership(IpAddress ip, String interfaceName, String owner) {
        this.ip = ip;
        this.interfaceName = interfaceName;
        this.owner = owner;
        this.replier = owner;
    }

    Target target() {
        return new Target(ip, interfaceName);
    }

    State state() {
        return state;
    }

    /** Returns whether this speaker replies for the IP. */
    boolean isHeld() {
        return state == State.ANNOUNCING || state == State.RELEASING;
    }

    String owner() {
        return owner;
    }

    String replier() {
        return replier;
    }

    /** Makes the transitions that the situation calls for. Returns when to step again, or {@link #NEVER}. */
    long step(Situation situation) {
        if (!isHeld()) {
            String probe = follow(situation);
            if (!isHeld()) {
                probe(situation, probe);
                boolean waits = probeAt != NEVER && heardAt == NOT_HEARD;
                enter(situation, !probe.isEmpty() ? State.PROBING : waits ? State.WAITING : State.IDLE, "");
                return nextStep(situation);
            }
        }
        long next = hold(situation);
        return isHeld() ? next : situation.now();
    }

    private long nextStep(Situation situation) {
        long now = situation.now();
        // The view may become newer through an object that does not concern this Service.
        boolean awaitsView = !deferring && situation.isLive(owner) && situation.isWinner();
        long poll = unclaimed ? now + RECHECK_DELAY : awaitsView ? now + VIEW_POLL_INTERVAL : NEVER;
        // A probe that is overdue is in progress, or waits until this node is a candidate.
        return probeAt > now ? Math.min(poll, probeAt) : poll;
    }

    /** Steps while this speaker does not reply. Returns the node to probe, if any. */
    private String follow(Situation situation) {
        List<String> order = situation.order(interfaceName);
        String first = order.isEmpty() ? NO_NODE : order.getFirst();
        boolean ranksFirst = situation.isSelf(first);
        boolean isCandidate = order.contains(situation.self());
        if (isCandidate && !wasCandidate && heardAt == NOT_HEARD && situation.canProbe(replier, interfaceName)) {
            // Only candidates wait for a claim or audit an IP, so nothing has confirmed the presumed owner.
            situation.prober().probe(replier, target(), ProbeRateLimiter.Purpose.BACKGROUND);
        }
        wasCandidate = isCandidate;
        deferring &= ranksFirst;
        lostWithView = ranksFirst ? lostWithView : NO_VIEW;

        if (unclaimed && isCandidate) {
            if (!situation.isProbingElsewhere(this)) {
                take(situation, first, "no other node replies");
            }
            return NO_NODE;
        }
        unclaimed = false;
        if (replier.equals(UNKNOWN)) {
            if (!ranksFirst) {
                presume(situation, first);
            } else if (situation.mayBeAnnouncedElsewhere()) {
                return Neighbors.EVERYONE;
            } else {
                take(situation, first, "this node ranks first");
            }
            return NO_NODE;
        }
        if (replier.equals(NO_NODE) || situation.hasStopped(replier, interfaceName)) {
            if (ranksFirst) {
                take(situation, first, "the IP has no owner");
            } else {
                await(situation, order);
            }
            return NO_NODE;
        }
        if (situation.diedAfter(replier, heardAt)) {
            if (isCandidate) {
                return replier;
            }
            presume(situation, first);
            return NO_NODE;
        }

        // A live owner does not keep an IP that it won only in a tie-break, or only on some of the interfaces.
        boolean disputed =
                ranksFirst && situation.isLive(owner) && (lostWithView != NO_VIEW || situation.announces(ip));
        // Without gossip, two speakers cannot compare their views, so neither starts a dispute.
        boolean ownerKeepsIp =
                !situation.isLive(replier) || !disputed && situation.keeps(owner, replier, !ranksFirst || deferring);
        if (ranksFirst && !ownerKeepsIp && situation.viewOf(replier) != lostWithView) {
            take(situation, first, "the owner ranks lower");
            return NO_NODE;
        }
        if (ranksFirst && heardAt == NOT_HEARD) {
            return Neighbors.EVERYONE;
        }
        deferring = ranksFirst && ownerKeepsIp && (deferring || situation.holdsTakenOverIps(owner));
        if (ownerKeepsIp && heardAt != NOT_HEARD) {
            awaited = NO_NODE;
        } else if (!ownerKeepsIp && !ranksFirst && !first.equals(awaited)) {
            await(situation, order);
        }
        return isCandidate ? probeIfDue(situation) : NO_NODE;
    }

    private String probeIfDue(Situation situation) {
        if (probeAt != NEVER && heardAt == NOT_HEARD) {
            // A node that is still working through its Services gets more time.
            probeAt = Math.max(probeAt, situation.tookIpAt(replier, interfaceName) + DELAY_PER_RANK);
        }
        return situation.now() < probeAt ? NO_NODE : heardAt == NOT_HEARD ? Neighbors.EVERYONE : replier;
    }

    /** Expects the first node to claim the IP. Its silence counts only if this node would hear all higher ranks. */
    private void await(Situation situation, List<String> order) {
        presume(situation, order.isEmpty() ? NO_NODE : order.getFirst());
        awaited = replier;
        int rank = order.indexOf(situation.self());
        if (rank > 0 && situation.canHearAll(order.subList(0, rank), interfaceName)) {
            probeAt = situation.now() + rank * DELAY_PER_RANK;
        }
    }

    private void presume(Situation situation, String node) {
        owner = situation.mayStandIn(node, owner, interfaceName) ? owner : node;
        replier = node;
        heardAt = NOT_HEARD;
        probeAt = NEVER;
    }

    private void take(Situation situation, String first, String reason) {
        Verdict standIn = situation.standIn(owner);
        if (standIn != Verdict.PENDING && (standIn == Verdict.YES || situation.canServe())) {
            owner = standIn == Verdict.YES ? owner : situation.self();
            announce(situation, first, reason);
        }
    }

    /** Continues to announce an IP that another Service on this node has announced until now. */
    void inherit(Situation situation, String inheritedOwner) {
        owner = inheritedOwner;
        announce(situation, NO_NODE, "a Service that shares the IP announced it");
    }

    private void announce(Situation situation, String passedOver, String reason) {
        replier = situation.self();
        awaited = passedOver;
        unclaimed = false;
        deferring = false;
        lostWithView = NO_VIEW;
        probeAt = NEVER;
        probe(situation, NO_NODE);
        if (state == State.RELEASING) {
            situation.defend(ip); // The release has canceled the claims that were still due.
        }
        enter(situation, State.ANNOUNCING, reason);
    }

    /** Steps while this speaker replies. Returns when to step again. */
    private long hold(Situation situation) {
        long now = situation.now();
        if (!situation.isSelf(owner) && situation.standIn(owner) == Verdict.NO) {
            owner = situation.self();
        }
        contests = contests.isEmpty() ? contests : currentContests(now).toList();
        for (Contest contest : contests) {
            if (losesContest(situation, contest)) {
                return NEVER;
            }
        }
        // A stand-in returns the IP as soon as the owner's speaker is back.
        boolean standsIn = !situation.isSelf(owner);
        String first = standsIn && situation.isLive(owner) ? owner : situation.first(interfaceName);
        long limit = situation.isSelf(first) ? NEVER : situation.releaseLimit(first, standsIn);
        if (!situation.isSelf(first)) {
            if (!first.equals(awaited) || state == State.ANNOUNCING && limit != NEVER) {
                release(situation, first);
            }
        } else if (state == State.ANNOUNCING || situation.isLive(awaited) || !situation.isOutrankedBy(awaited)) {
            announce(situation, NO_NODE, "this node ranks first");
        }
        if (state == State.RELEASING) {
            return releasing(situation, limit);
        }
        // The claiming speaker's gossip, which tells whose view is newer, arrives a moment after its claim.
        boolean awaitsGossip =
                !contests.isEmpty() && contests.stream().anyMatch(contest -> now - contest.lastClaim < GOSSIP_DELAY);
        return awaitsGossip ? now + GOSSIP_DELAY / 4 : NEVER;
    }

    private Stream<Contest> currentContests(long now) {
        return contests.stream().filter(contest -> now - contest.lastClaim <= CONTEST_TIMEOUT);
    }

    private void release(Situation situation, String node) {
        awaited = node;
        releasedAt = situation.now();
        situation.released();
        probe(situation, NO_NODE);
        enter(situation, State.RELEASING, "node " + node + " should take over");
    }

    private long releasing(Situation situation, long limit) {
        long elapsed = situation.now() - releasedAt;
        if (elapsed >= limit) {
            situation.withdrawn(limit == 0 ? "notOwner" : "handedOverUnseen");
            situation.gossipRevision();
            owner = awaited;
            presume(situation, awaited);
            probe(situation, NO_NODE);
            enter(situation, State.IDLE, "a claim cannot be awaited");
            return NEVER;
        }
        if (elapsed >= RELEASE_TIMEOUT) {
            announce(situation, awaited, "node " + awaited + " has not taken over");
            return NEVER;
        }
        if (elapsed < RELEASE_PROBE_DELAY) {
            return releasedAt + Math.min(limit, RELEASE_PROBE_DELAY);
        }
        probe(situation, situation.canProbe(awaited, interfaceName) ? awaited : NO_NODE);
        situation.probeWhereAudible(awaited, target());
        return releasedAt + Math.min(limit, RELEASE_TIMEOUT);
    }

    /** Yields if the claiming node now ranks higher, or if the two speakers disagree and the other knows better. */
    private boolean losesContest(Situation situation, Contest current) {
        boolean outranked = situation.isOutrankedBy(current.node);
        if (!outranked && !situation.losesDisagreement(current.node, current.lastClaim - current.firstClaim)) {
            return false;
        }
        lostWithView = outranked ? lostWithView : situation.viewOf(current.node);
        yieldTo(situation, current.node, current.node, outranked ? "it ranks higher" : "its view of the API prevails");
        return true;
    }

    /**
     * Records a claim or reply for an IP that this speaker replies for.
     *
     * @param node the speaker that sent it
     * @param named the node whose MAC address it names
     */
    void heardWhileHeld(Situation situation, String node, String named, boolean gratuitous) {
        // With IPv6, the reply to a broadcast probe looks like a claim. Two releasing nodes would yield to each other.
        boolean endsRelease = state == State.RELEASING && gratuitous && ip.isV4();
        if (situation.isSelf(named) && state == State.ANNOUNCING) {
            situation.defend(ip); // This ends the other speaker's stand-in.
        } else if (node.equals(owner) || situation.isOutrankedBy(node) || endsRelease) {
            boolean planned = state == State.RELEASING && node.equals(awaited);
            if (!planned) {
                situation.defend(ip); // This has an effect only if the next step takes the IP back.
            }
            if (!planned && !gratuitous) {
                // Clients may have this node's MAC address, and the winner does not know that it should correct them.
                situation.requestClaims(node, interfaceName);
            }
            deferring = node.equals(owner);
            yieldTo(situation, node, situation.isSelf(named) ? node : named, "it announces the IP");
            probeAt = planned && gratuitous ? NEVER : probeAt;
        } else if (gratuitous || !situation.isLive(node)) {
            long now = situation.now();
            long since = currentContests(now)
                    .filter(contest -> contest.node.equals(node))
                    .mapToLong(Contest::firstClaim)
                    .findAny()
                    .orElse(now);
            contests = Stream.concat(
                            currentContests(now).filter(contest -> !contest.node.equals(node)),
                            Stream.of(new Contest(node, since, now)))
                    .toList();
            situation.gossipRevision();
            situation.defend(ip);
        }
    }

    /** Stops replying because another speaker announces the IP. */
    void yieldTo(Situation situation, String node, String named, String reason) {
        situation.withdrawn("claimedByNewOwner");
        replier = node;
        owner = named;
        awaited = NO_NODE;
        contests = List.of();
        heardAt = situation.now();
        probeAt = situation.canProbe(node, interfaceName) ? heardAt + RECHECK_DELAY : NEVER;
        probe(situation, NO_NODE);
        enter(situation, State.IDLE, "yielded to node " + node + ": " + reason);
    }

    /**
     * Records a claim or reply for an IP that this speaker does not reply for. Returns whether a step is needed.
     *
     * @param namesSelf whether the speaker replies on behalf of this node
     */
    boolean heard(String node, String named, boolean namesSelf, boolean gratuitous, long now) {
        if (!gratuitous && !node.equals(replier) && state != State.PROBING) {
            return false;
        }
        boolean changed =
                namesSelf || state != State.IDLE || !node.equals(replier) || !named.equals(owner) || unclaimed;
        // Of several nodes that announce the IP at once, all but one will yield.
        boolean isRecent = heardAt > now - RECHECK_DELAY;
        if (isRecent && !node.equals(replier)) {
            probeAt = now + RECHECK_DELAY;
        } else if (!isRecent || probeAt <= now) {
            probeAt = NEVER; // The second frame of a round does not replace the check after yielding.
        }
        replier = node;
        owner = named;
        heardAt = now;
        unclaimed = namesSelf;
        return changed;
    }

    /** Records that a probe got no reply. Returns whether a step is needed. */
    boolean silent(Situation situation, String node) {
        boolean broadcast = node.equals(Neighbors.EVERYONE);
        if (isHeld() || !node.equals(broadcast ? probed : replier)) {
            return false;
        }
        if (!broadcast && situation.isLive(node) && !situation.canHearAll(List.of(node), interfaceName)) {
            probeAt = NEVER;
            return true;
        }
        probed = NO_NODE;
        enter(situation, State.IDLE, "");
        if (broadcast) {
            unclaimed = true;
        } else if (situation.isLive(node)) {
            // The speaker runs but does not announce this IP. Another node may, so a broadcast probe follows.
            heardAt = NOT_HEARD;
            // Several speakers may find this at the same moment, so higher ranks always get a head start.
            int rank = Math.max(0, situation.order(interfaceName).indexOf(situation.self()));
            probeAt = Math.clamp(
                    probeAt, situation.now() + rank * RECHECK_DELAY, situation.now() + rank * DELAY_PER_RANK);
        } else {
            replier = NO_NODE;
        }
        return true;
    }

    /**
     * Records that a host that is not a speaker uses the IP, so that the higher-ranked nodes are right to be silent.
     */
    void occupied() {
        probeAt = isHeld() ? probeAt : NEVER;
    }

    /** Probes the replier at the given time unless it is heard before. This speaker may have missed a change. */
    void recheck(long at) {
        probeAt = heardAt == NOT_HEARD ? probeAt : Math.min(probeAt, at);
    }

    /** Ends any probe. Call it before this object is discarded. */
    void close(Prober prober) {
        if (!probed.isEmpty()) {
            prober.cancel(probed, target());
        }
    }

    private void probe(Situation situation, String node) {
        if (!node.equals(probed)) {
            close(situation.prober());
            probed = node;
        }
        if (!node.isEmpty()) {
            situation
                    .prober()
                    .probe(
                            node,
                            target(),
                            isHeld() ? ProbeRateLimiter.Purpose.HAND_OVER : ProbeRateLimiter.Purpose.BACKGROUND);
        }
    }

    private void enter(Situation situation, State next, String reason) {
        if (next != state) {
            situation.transition(target(), state, next, reason.isEmpty() ? describe() : reason);
            state = next;
        }
    }

    private String describe() {
        return switch (replier) {
            case UNKNOWN -> "the owner is unknown";
            case NO_NODE -> "the IP has no owner";
            default -> (heardAt == NOT_HEARD ? "expected to announce: " : "last heard to announce: ") + replier;
        };
    }
}
