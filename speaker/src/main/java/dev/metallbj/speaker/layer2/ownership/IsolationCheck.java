package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.speaker.layer2.probe.InterfaceMonitor;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a speaker that has lost all contact from taking the IPs of healthy nodes (behaviour 7.5).
 *
 * <p>When a speaker falls silent, a witness has to respond before this one takes over. The diagram of the three states
 * is in docs/development/ownership.md. Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
final class IsolationCheck {
    /** After an outage, the other nodes' interfaces come up and gossip finds them within this time. */
    static final long RECONNECT_PERIOD = Duration.ofSeconds(2).toNanos();

    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private sealed interface State {
        /** Returns until when the dead speakers get time to return. */
        long graceUntil();
    }

    /** Nothing suggests that this node is cut off, so a dead speaker has really failed. */
    private record Connected() implements State {
        @Override
        public long graceUntil() {
            return LONG_AGO;
        }
    }

    /** A speaker has fallen silent, and no witness has responded since. An earlier grace period continues. */
    private record AwaitingWitness(WitnessPoll poll, long graceUntil) implements State {}

    /** This node's own outage has just ended, so the dead speakers may be about to return. */
    private record Recovering(long graceUntil) implements State {}

    private final String self;
    private final HoldingSync sync;
    private final InterfaceMonitor interfaces;
    private final ProofTracker proofs;
    private final LongSupplier gossipStalled;

    private State state = new Connected();
    private GroupSnapshot group = GroupSnapshot.OFF;
    private long concludedAt;

    /** When the last peer that was alive fell silent, unless one is alive again. */
    private OptionalLong aloneSince = OptionalLong.empty();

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
     * Starts to poll the witnesses if a speaker has fallen silent.
     *
     * @param watched the nodes whose IPs this speaker would take over
     * @param isCutOff whether this node has lost carrier on every interface that leads to another node
     */
    void follow(GroupSnapshot before, GroupSnapshot after, Set<String> watched, boolean isCutOff, long now) {
        group = after;
        // A speaker that has left takes over nothing.
        boolean isAlone =
                after.peers().values().stream().anyMatch(peer -> peer.status() != Status.LEFT && !peer.isExiting())
                        && after.peers().values().stream().noneMatch(peer -> peer.status() == Status.ALIVE);
        aloneSince = isAlone ? OptionalLong.of(aloneSince.orElse(now)) : OptionalLong.empty();
        if (!(state instanceof AwaitingWitness)) {
            startPoll(before, watched, isCutOff, now)
                    .ifPresent(poll -> state = new AwaitingWitness(poll, state.graceUntil()));
        }
        poll().ifPresent(poll -> poll.follow(after, now));
    }

    private Optional<WitnessPoll> startPoll(GroupSnapshot before, Set<String> watched, boolean isCutOff, long now) {
        List<String> alive = before.aliveAfter(self);
        Optional<String> silent = alive.stream()
                .filter(node -> group.status(node) == Status.SUSPECT || group.status(node) == Status.DEAD)
                .findFirst();
        if (silent.isEmpty() || !watched.contains(silent.get()) && isSingleFailure()) {
            return Optional.empty();
        }
        List<String> witnesses =
                alive.stream().filter(node -> !node.equals(silent.get())).toList();
        boolean asksGateway = witnesses.isEmpty() && !isCutOff;
        boolean hasProvenWitness =
                !proofs.isSilent(now) && before.peers().keySet().stream().anyMatch(proofs::isLasting);
        return !asksGateway || interfaces.checkGateways(now) || hasProvenWitness
                ? Optional.of(
                        new WitnessPoll(self, sync, interfaces, gossipStalled, before, witnesses, asksGateway, now))
                : Optional.empty();
    }

    /** Returns whether the check can wait for a second silent speaker, and would still have two witnesses then. */
    private boolean isSingleFailure() {
        int alive = group.aliveAfter(self).size();
        return alive > WitnessPoll.WITNESSES_PER_ROUND && alive == group.peers().size() - 1;
    }

    /** Gives the dead speakers time to return, because this node's own outage has just ended. */
    void outageEnded(long now) {
        state = withGrace(now + RECONNECT_PERIOD);
    }

    /** Makes the transitions that responses and timeouts cause. Returns whether the poll has just ended. */
    boolean conclude(long now) {
        // Once all speakers have returned and reported, the next failure is unrelated to the outage.
        if (now >= state.graceUntil()
                || group.aliveAfter(self).size() == group.peers().size() && !sync.isPending()) {
            state = withGrace(LONG_AGO);
        }
        boolean wasPaused = now - concludedAt > RECONNECT_PERIOD;
        concludedAt = now;
        if (!(state instanceof AwaitingWitness(WitnessPoll poll, long _))) {
            return false;
        }
        if (wasPaused && now > poll.startedAt()) {
            // The outage may have ended during the pause.
            outageEnded(now);
        }
        long graceUntil = state.graceUntil();
        graceUntil = Math.max(
                graceUntil, poll.takeGraceUntil(proofs.respondedAt(), now).orElse(graceUntil));
        if (poll.isOver(now)) {
            state = withoutPoll(graceUntil);
            return true;
        }
        state = new AwaitingWitness(poll, graceUntil);
        poll.sendDue(now);
        return false;
    }

    private State withGrace(long until) {
        return state instanceof AwaitingWitness awaiting
                ? new AwaitingWitness(awaiting.poll(), until)
                : withoutPoll(until);
    }

    private static State withoutPoll(long graceUntil) {
        return graceUntil == LONG_AGO ? new Connected() : new Recovering(graceUntil);
    }

    private Optional<WitnessPoll> poll() {
        return state instanceof AwaitingWitness awaiting ? Optional.of(awaiting.poll()) : Optional.empty();
    }

    /** Returns the poll whose result a takeover has to wait for. */
    private Optional<WitnessPoll> decisivePoll() {
        return poll().filter(poll -> !poll.hasUnpolledWitness());
    }

    void collectKernelChecks(Consumer<String> out) {
        poll().ifPresent(poll -> poll.takeKernelChecks().forEach(out));
    }

    void kernelResponded(String node) {
        poll().ifPresent(poll -> poll.kernelResponded(node));
    }

    /** Returns until when other speakers may still report that they took IPs during this node's outage. */
    long graceUntil() {
        return state.graceUntil();
    }

    /** Returns whether speakers that gossip considers dead may be about to return. */
    boolean expectsReturns() {
        return state.graceUntil() != LONG_AGO && group.hasLost();
    }

    /**
     * Returns until when this speaker takes over from no dead one, unless a witness responds.
     *
     * @param hasProvenWitness whether another speaker's proofs arrive on the clients' network
     */
    long waitsUntil(boolean hasProvenWitness) {
        // A proof shows that only gossip has failed, so the other speakers' first proofs have probably been lost.
        long end = decisivePoll()
                .map(poll -> hasProvenWitness ? poll.startedAt() + RECONNECT_PERIOD : poll.deadline())
                .orElse(LONG_AGO);
        return Math.max(state.graceUntil(), end);
    }

    /** Returns whether no witness has responded since a speaker fell silent, however long ago that was. */
    boolean isAwaitingWitness() {
        return decisivePoll().isPresent();
    }

    /** Returns whether nothing shows that gossip still reaches another speaker. */
    boolean mayBeCutOff() {
        return isAwaitingWitness() || group.aliveAfter(self).isEmpty();
    }

    /** Returns for how long, at most, this speaker has reached no other. Zero if gossip does, or if there is none. */
    long silence(long now) {
        long since = decisivePoll().map(WitnessPoll::startedAt).orElse(aloneSince.orElse(Long.MAX_VALUE));
        // No peer takes over while it receives this speaker's proofs.
        since = Math.max(since, proofs.respondedAt());
        // A suspicion begins within the default failover time.
        return since > now ? 0 : now - since + FailoverTime.DEFAULT.toNanos();
    }

    /** Returns the speakers that have died during the current poll. */
    Set<String> lostSpeakers() {
        return decisivePoll().map(WitnessPoll::deadMembers).orElse(Set.of());
    }

    long nextDue() {
        return Math.min(
                poll().map(WitnessPoll::nextDue).orElse(Long.MAX_VALUE),
                state.graceUntil() == LONG_AGO ? Long.MAX_VALUE : state.graceUntil());
    }
}
