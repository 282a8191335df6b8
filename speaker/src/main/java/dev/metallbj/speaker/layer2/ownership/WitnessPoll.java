package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.layer2.sync.Knowledge;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Polls the other speakers, or the gateway if there is none, while the {@link IsolationCheck} awaits a witness. Owned by
 * the announcer's loop thread. Times are monotonic nanoseconds.
 */
final class WitnessPoll {
    /** One witness alone may be busy, or may have failed together with the silent node. */
    static final int WITNESSES_PER_ROUND = 2;

    /** All other nodes may really have failed. MetalLB concludes that this late with two, three, and more nodes. */
    private static final List<Duration> TIMEOUTS =
            List.of(Duration.ofMillis(5_500), Duration.ofSeconds(7), Duration.ofSeconds(27));

    /** MetalLB counts a member that has died or left for this long. */
    private static final long DEAD_MEMBER_LIFETIME = Duration.ofSeconds(30).toNanos();

    /** A later response shows an outage that has just ended, too late for gossip's own rechecks. */
    private static final long TIMELY_RESPONSE = Duration.ofMillis(75).toNanos();

    /** The other speakers then get this multiple of the excess. */
    private static final int GRACE_FACTOR = 4;

    private static final long ROUND_INTERVAL = Duration.ofMillis(40).toNanos();

    /** Leaves room in the frame budget for proofs. */
    private static final long GATEWAY_ROUND_INTERVAL = Duration.ofMillis(200).toNanos();

    private final String self;
    private final HoldingSync sync;
    private final InterfaceMonitor interfaces;
    private final LongSupplier gossipStalled;
    private final long gossipStalledBefore;
    private final long startedAt;
    private final long deadline;
    private final boolean asksGateway;

    /** The speakers that were live at the start. */
    private final Set<String> members;

    private final List<String> witnesses;

    /** The witnesses that did not respond to direct messages even before the start. */
    private final List<String> unpolled;

    private GroupSnapshot group;
    private long nextRound;
    private int position;

    /** How much of the time since the start this speaker had no CPU. That delay is not the network's. */
    private long stalled;

    private boolean awaitsResponse = true;

    /** The witnesses to connect to, because their speakers are late. A connection is tried only once. */
    private List<String> kernelChecks = List.of();

    /** Whether such a connection has shown that there was no outage, and the witnesses are only busy or far. */
    private boolean hasConnected;

    /** @param before the group before a speaker fell silent */
    WitnessPoll(
            String self,
            HoldingSync sync,
            InterfaceMonitor interfaces,
            LongSupplier gossipStalled,
            GroupSnapshot before,
            List<String> witnesses,
            boolean asksGateway,
            long now) {
        this.self = self;
        this.sync = sync;
        this.interfaces = interfaces;
        this.gossipStalled = gossipStalled;
        this.gossipStalledBefore = gossipStalled.getAsLong();
        this.startedAt = now;
        this.deadline = now + timeout(before, now);
        this.asksGateway = asksGateway;
        this.members = before.live();
        this.witnesses = new ArrayList<>(witnesses);
        this.unpolled = witnesses.stream()
                .filter(node -> sync.knowledge(node) == Knowledge.NONE)
                .toList();
        this.group = before;
        this.nextRound = now;
    }

    private static long timeout(GroupSnapshot group, long now) {
        long others = group.peers().values().stream()
                .filter(peer -> peer.isLive() || now - peer.since() < DEAD_MEMBER_LIFETIME)
                .count();
        return TIMEOUTS.get((int) Math.min(others, TIMEOUTS.size()) - 1).toNanos();
    }

    long startedAt() {
        return startedAt;
    }

    /** Returns when this speaker assumes that all other nodes have failed. */
    long deadline() {
        return deadline;
    }

    /** Applies the current group. */
    void follow(GroupSnapshot current, long now) {
        // No round was overdue while there was no witness to poll.
        nextRound = nextDue() == Long.MAX_VALUE ? now : nextRound;
        group = current;
        // The speaker that fell silent first may recover, and then be the only witness.
        witnesses.addAll(current.aliveAfter(self).stream()
                .filter(node -> !witnesses.contains(node))
                .toList());
    }

    /**
     * Returns until when the dead speakers get time to return, judging by the delay of a response that has just arrived.
     * Call it once in each loop iteration, before {@link #sendDue}.
     *
     * @param proofAt when a proof last arrived
     */
    OptionalLong takeGraceUntil(long proofAt, long now) {
        stalled += now - Math.min(now, nextDue());
        long delay = Math.max(respondedAt(), proofAt) - startedAt;
        if (respondedAt() <= startedAt && (!awaitsResponse || delay <= 0)) {
            return OptionalLong.empty();
        }
        awaitsResponse = false;
        long ownDelay = Math.max(stalled, gossipStalled.getAsLong() - gossipStalledBefore);
        long excess = delay - ownDelay - TIMELY_RESPONSE;
        long grace = Math.min(IsolationCheck.RECONNECT_PERIOD, hasConnected ? excess : GRACE_FACTOR * excess);
        // A slow witness is suspected again and again, which must not postpone an unrelated takeover.
        return sync.isPending() || members.stream().anyMatch(node -> group.status(node) != Status.ALIVE)
                ? OptionalLong.of(now + grace)
                : OptionalLong.empty();
    }

    /** A proof does not end the poll, because it may have arrived on another network than the clients'. */
    boolean isOver(long now) {
        return respondedAt() > startedAt || hasUnpolledWitness() && now - startedAt >= IsolationCheck.RECONNECT_PERIOD;
    }

    private long respondedAt() {
        return asksGateway ? Math.max(sync.respondedAt(), interfaces.gatewayRepliedAt()) : sync.respondedAt();
    }

    /** A speaker that cannot be polled counts as a witness for as long as gossip reaches it. */
    boolean hasUnpolledWitness() {
        return group.live().stream()
                .filter(node -> unpolled.contains(node) || group.meta(node).isEmpty())
                .anyMatch(node -> group.status(node) == Status.ALIVE);
    }

    /** Returns the speakers that have died since the start. */
    Set<String> deadMembers() {
        return members.stream()
                .filter(node -> group.status(node) == Status.DEAD)
                .collect(Collectors.toSet());
    }

    /** Polls the next witnesses if that is due. */
    void sendDue(long now) {
        if (now < nextDue()) {
            return;
        }
        if (asksGateway && group.aliveAfter(self).isEmpty()) {
            nextRound = now + GATEWAY_ROUND_INTERVAL;
            interfaces.checkGateways(now);
            return;
        }
        nextRound = now + ROUND_INTERVAL;
        if (position == WITNESSES_PER_ROUND && witnesses.size() > WITNESSES_PER_ROUND) {
            kernelChecks = List.of(witnesses.getFirst(), witnesses.get(witnesses.size() / 2));
        }
        for (int i = 0; i < WITNESSES_PER_ROUND; i++, position++) {
            // Alternates between the nodes after and before this one, so that a large group polls evenly.
            sync.poll(
                    witnesses.get(Math.floorMod(position % 2 == 0 ? position / 2 : ~(position / 2), witnesses.size())));
        }
    }

    /** Returns the nodes to which a TCP connection is due now. */
    List<String> takeKernelChecks() {
        List<String> taken = kernelChecks;
        kernelChecks = List.of();
        return taken;
    }

    void kernelResponded(String node) {
        hasConnected |= group.status(node) == Status.ALIVE;
    }

    /** Returns when {@link #sendDue} has work next. */
    long nextDue() {
        return nextRound < deadline && (asksGateway || witnesses.stream().anyMatch(group::isLive))
                ? nextRound
                : Long.MAX_VALUE;
    }
}
