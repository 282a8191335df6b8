package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.layer2.sync.Knowledge;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps a speaker that has lost all contact from taking the IPs of healthy nodes (behaviour 7.5).
 *
 * <p>When a speaker falls silent, another one has to respond before this one takes over. If there is no other, the
 * gateway has to. Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
final class IsolationCheck {
    /** All other nodes may really have failed. MetalLB concludes that this late with two, three, and more nodes. */
    private static final List<Duration> TIMEOUTS =
            List.of(Duration.ofMillis(5_500), Duration.ofSeconds(7), Duration.ofSeconds(27));

    /** MetalLB counts a member that has died or left for this long. */
    private static final long DEAD_MEMBER_LIFETIME = Duration.ofSeconds(30).toNanos();

    /** After an outage, the other nodes' interfaces come up and gossip finds them within this time. */
    private static final long RECONNECT_PERIOD = Duration.ofSeconds(2).toNanos();

    /** A later response shows an outage that has just ended, too late for gossip's own rechecks. */
    private static final Duration TIMELY_RESPONSE = Duration.ofMillis(75);

    /** The other speakers then get this multiple of the excess. */
    private static final int GRACE_FACTOR = 4;

    /** One witness alone may be busy, or may have failed together with the silent node. */
    private static final int WITNESSES_PER_POLL = 2;

    private static final long POLL_INTERVAL = Duration.ofMillis(40).toNanos();
    /** Leaves room in the frame budget for proofs. */
    private static final long GATEWAY_POLL_INTERVAL = Duration.ofMillis(200).toNanos();

    private static final long NO_DOUBT = Long.MIN_VALUE / 2;

    private final String self;

    private final HoldingSync sync;
    private final InterfaceMonitor interfaces;
    private final ProofTracker proofs;
    private final LongSupplier gossipStalled;
    private final Set<String> closedInterfaces = new HashSet<>();

    /** The speakers that were live when the doubt began. */
    private Set<String> members = Set.of();

    private List<String> witnesses = List.of();

    /** The witnesses that did not respond to direct messages even before the doubt began. */
    private List<String> unpolled = List.of();

    /** The witnesses to connect to, because their speakers are late. A connection is tried only once. */
    private List<String> kernelChecks = List.of();

    /** Whether such a connection has shown that there was no outage, and the witnesses are only busy or far. */
    private boolean hasConnected;

    private boolean asksGateway;
    private boolean awaitsResponse;

    private GroupSnapshot group = GroupSnapshot.OFF;
    private long doubtSince = NO_DOUBT;
    private long graceUntil = NO_DOUBT;
    private long reconnectedAt = NO_DOUBT;
    private long concludedAt;
    private long timeout;
    private long nextPoll;
    private int position;
    /** How much of the time since the doubt began this speaker had no CPU. That delay is not the network's. */
    private long stalled;

    private long gossipStalledBefore;

    /** @param gossipStalled returns the total time for which the gossip loop, which carries the polls, had no CPU */
    IsolationCheck(
            String self,
            HoldingSync sync,
            InterfaceMonitor interfaces,
            ProofTracker proofs,
            LongSupplier gossipStalled) {
        this.self = self;

        this.sync = sync;
        this.interfaces = interfaces;
        this.proofs = proofs;
        this.gossipStalled = gossipStalled;
    }

    /**
     * Starts a check if a speaker has fallen silent.
     *
     * @param watched the nodes whose IPs this speaker would take over
     * @param isCutOff whether this node has lost carrier on every interface that leads to another node
     */
    void follow(GroupSnapshot before, GroupSnapshot after, Set<String> watched, boolean isCutOff, long now) {
        // No poll was overdue while there was no witness to poll.
        nextPoll = nextPoll() == Long.MAX_VALUE ? now : nextPoll;
        group = after;
        List<String> alive = before.aliveAfter(self);
        Optional<String> silent = alive.stream()
                .filter(node -> after.status(node) == Status.SUSPECT || after.status(node) == Status.DEAD)
                .findFirst();
        if (doubtSince == NO_DOUBT
                && silent.isPresent()
                && (watched.contains(silent.get()) || !isSingleFailure(after))) {
            witnesses =
                    alive.stream().filter(node -> !node.equals(silent.get())).toList();
            unpolled = witnesses.stream()
                    .filter(node -> sync.knowledge(node) == Knowledge.NONE)
                    .toList();
            members = before.live();
            asksGateway = witnesses.isEmpty() && !isCutOff;
            boolean hasProvenWitness =
                    !proofs.isSilent(now) && before.peers().keySet().stream().anyMatch(proofs::isLasting);
            if (!asksGateway || interfaces.checkGateways(now) || hasProvenWitness) {
                doubtSince = now;
                awaitsResponse = true;
                nextPoll = now;
                position = 0;
                stalled = 0;
                gossipStalledBefore = gossipStalled.getAsLong();
                hasConnected = false;
                timeout = timeout(before, now);
            }
        }
        if (doubtSince != NO_DOUBT) {
            // The speaker that fell silent first may recover, and then be the only witness.
            witnesses = Stream.concat(witnesses.stream(), after.aliveAfter(self).stream())
                    .distinct()
                    .toList();
        }
    }

    /** Returns whether the check can wait for a second silent speaker, and would still have two witnesses then. */
    private boolean isSingleFailure(GroupSnapshot after) {
        int alive = after.aliveAfter(self).size();
        return alive > WITNESSES_PER_POLL && alive == after.peers().size() - 1;
    }

    /** Applies a change of the open interfaces. */
    void followInterfaces(OpenInterfaces before, OpenInterfaces after, Links links, long now) {
        if (closedInterfaces.removeAll(after.names())) {
            reconnectedAt = now;
        }
        closedInterfaces.addAll(before.names());
        if (before.equals(OpenInterfaces.NONE)) {
            links.all().forEach(link -> closedInterfaces.add(link.name()));
        }
        closedInterfaces.removeAll(after.names());
        closedInterfaces.removeIf(name -> links.byName(name).isEmpty());
    }

    /** Returns until when other nodes may still be recovering from the same loss of carrier as this one. */
    long reconnectsUntil() {
        return reconnectedAt + RECONNECT_PERIOD;
    }

    /** Gives the dead speakers time to return, because this node's own outage has just ended. */
    void outageEnded(long now) {
        graceUntil = now + RECONNECT_PERIOD;
    }

    /** Returns until when other speakers may still report that they took IPs during this node's outage. */
    long graceUntil() {
        return graceUntil;
    }

    /** Returns whether speakers that gossip considers dead may be about to return. */
    boolean expectsReturns() {
        return graceUntil != NO_DOUBT && group.hasLost();
    }

    void collectKernelChecks(Consumer<String> out) {
        kernelChecks.forEach(out);
        kernelChecks = List.of();
    }

    void kernelResponded(String node) {
        hasConnected |= group.status(node) == Status.ALIVE;
    }

    /** Polls a witness if that is due. Returns whether the doubt has just ended. */
    boolean conclude(long now) {
        // Once all speakers have returned and reported, the next failure is unrelated to the outage.
        graceUntil = now < graceUntil
                        && (group.aliveAfter(self).size() < group.peers().size() || sync.isPending())
                ? graceUntil
                : NO_DOUBT;
        boolean wasPaused = now - concludedAt > RECONNECT_PERIOD;
        concludedAt = now;
        if (doubtSince == NO_DOUBT) {
            return false;
        }
        if (wasPaused && now > doubtSince) {
            // The outage may have ended during the pause.
            outageEnded(now);
        }
        stalled += now - Math.min(now, nextPoll());
        long gateway = asksGateway ? interfaces.gatewayRepliedAt() : NO_DOUBT;
        long respondedAt = Math.max(sync.respondedAt(), gateway);
        long delay = Math.max(respondedAt, proofs.respondedAt()) - doubtSince;
        if (awaitsResponse && delay > 0 || respondedAt > doubtSince) {
            awaitsResponse = false;
            long ownDelay = Math.max(stalled, gossipStalled.getAsLong() - gossipStalledBefore);
            long excess = delay - ownDelay - TIMELY_RESPONSE.toNanos();
            long grace = Math.min(RECONNECT_PERIOD, hasConnected ? excess : GRACE_FACTOR * excess);
            // A slow witness is suspected again and again, which must not postpone an unrelated takeover.
            if (sync.isPending() || members.stream().anyMatch(node -> group.status(node) != Status.ALIVE)) {
                graceUntil = Math.max(graceUntil, now + grace);
            }
        }
        // A proof does not end the doubt, because it may have arrived on another network than the clients'.
        if (respondedAt > doubtSince || hasOlderWitness() && now - doubtSince >= RECONNECT_PERIOD) {
            doubtSince = NO_DOUBT;
            return true;
        }
        if (now >= nextPoll() && asksGateway && group.aliveAfter(self).isEmpty()) {
            nextPoll = now + GATEWAY_POLL_INTERVAL;
            interfaces.checkGateways(now);
        } else if (now >= nextPoll()) {
            nextPoll = now + POLL_INTERVAL;
            if (position == WITNESSES_PER_POLL && witnesses.size() > WITNESSES_PER_POLL) {
                kernelChecks = List.of(witnesses.getFirst(), witnesses.get(witnesses.size() / 2));
            }
            for (int i = 0; i < WITNESSES_PER_POLL; i++, position++) {
                // Alternates between the nodes after and before this one, so that a large group polls evenly.
                sync.poll(witnesses.get(
                        Math.floorMod(position % 2 == 0 ? position / 2 : ~(position / 2), witnesses.size())));
            }
        }
        return false;
    }

    /**
     * Returns until when this speaker takes over from no dead one, unless a witness responds.
     *
     * @param hasProvenWitness whether another speaker's proofs arrive on the clients' network
     */
    long doubtsUntil(boolean hasProvenWitness) {
        // A proof shows that only gossip has failed, so the other speakers' first proofs have probably been lost.
        long wait = hasProvenWitness ? RECONNECT_PERIOD : timeout;
        return isInDoubt() ? Math.max(graceUntil, doubtSince + wait) : graceUntil;
    }

    /** Returns whether no witness has responded since a speaker fell silent, however long ago that was. */
    boolean isInDoubt() {
        return doubtSince != NO_DOUBT && !hasOlderWitness();
    }

    /** Returns the speakers that have died during the current doubt. */
    Set<String> lostSpeakers() {
        Set<String> lost = new HashSet<>(isInDoubt() ? members : List.of());
        lost.removeIf(node -> group.status(node) != Status.DEAD);
        return lost;
    }

    private static long timeout(GroupSnapshot group, long now) {
        long others = group.peers().values().stream()
                .filter(peer -> peer.isLive() || now - peer.since() < DEAD_MEMBER_LIFETIME)
                .count();
        return TIMEOUTS.get((int) Math.min(others, TIMEOUTS.size()) - 1).toNanos();
    }

    /** A speaker that cannot be polled counts as a witness for as long as gossip reaches it. */
    private boolean hasOlderWitness() {
        return group.live().stream()
                .filter(node -> unpolled.contains(node)
                        || group.meta(node).filter(MemberMeta::reportsHoldings).isEmpty())
                .anyMatch(node -> group.status(node) == Status.ALIVE);
    }

    private long nextPoll() {
        return nextPoll < doubtSince + timeout
                        && (asksGateway || witnesses.stream().anyMatch(group::isLive))
                ? nextPoll
                : Long.MAX_VALUE;
    }

    long nextDue() {
        return Math.min(nextPoll(), graceUntil == NO_DOUBT ? Long.MAX_VALUE : graceUntil);
    }
}
