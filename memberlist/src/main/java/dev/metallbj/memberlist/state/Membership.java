package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.ReplyTo;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The membership state machine of one node. Pass it the time and an input, perform the outputs, and call it again at
 * {@link #wakeAt()}.
 *
 * <p>Not thread-safe. It never blocks, and no input from a peer makes it throw.
 */
public final class Membership {
    /** A timer that fires later than this shows that the loop was paused (CPU throttling, GC) rather than busy. */
    private static final long PAUSE_THRESHOLD = Duration.ofMillis(10).toNanos();

    /**
     * Peers declare a member dead within three seconds and forget it after GossipToTheDeadTime, so updates from before
     * such a pause are stale.
     */
    private static final long LONG_PAUSE_THRESHOLD = Duration.ofSeconds(10).toNanos();

    /** After a long pause, all waiting streams are read within this time. */
    private static final long BACKLOG_DRAIN_TIME = Duration.ofMillis(500).toNanos();

    private final NodeDirectory listing = new NodeDirectory();
    private final NodeTable nodes;
    private final BroadcastQueue queue;
    private final BroadcastQueue unknownMemberQueue;
    private final Outbox outbox;
    private final Awareness awareness;
    private final LocalNode self;
    private final MembershipUpdateRules rules;
    private final Prober prober;
    private final SuspectRechecker watch;
    private final IndirectPingRelay relays;
    private final GossipScheduler gossip;
    private final PushPullScheduler pushPull;
    private boolean leaveReported;
    private long longPauseEndedAt = Node.NEVER;
    /** True after a long pause, until the input that arrived meanwhile has been handled. */
    private boolean catchingUp;

    private long steppedAt;
    /** Cached, and cleared by each step. Otherwise each message in a batch would scan all timers. */
    private OptionalLong wakeAt = OptionalLong.empty();

    /**
     * Starts a group of one.
     *
     * @param parameters the parameters for this node and for members of this implementation; hashicorp/memberlist
     *     members get at least {@link Parameters#LAN}
     * @param isOurs recognizes this implementation's metadata
     * @param allowedSilence returns, from a member's metadata, the extra time before it is declared dead
     * @param packetOverhead the maximum size of a packet's envelopes, in bytes
     * @param random the source of all random choices; seeded in tests
     * @param now monotonic nanoseconds, not negative
     */
    public Membership(
            Self self,
            Parameters parameters,
            Predicate<Bytes> isOurs,
            Function<Bytes, Duration> allowedSilence,
            int packetOverhead,
            RandomGenerator random,
            long now) {
        DetectorSelector detectors = new DetectorSelector(parameters, isOurs, allowedSilence);
        SequenceGenerator sequence = new SequenceGenerator(random.nextLong());
        this.nodes = new NodeTable(self.name(), listing, random);
        this.queue = new BroadcastQueue(parameters.retransmitMult());
        this.unknownMemberQueue = new BroadcastQueue(parameters.retransmitMult());
        this.outbox = new Outbox(queue, unknownMemberQueue, nodes, parameters.udpBufferSize() - packetOverhead);
        this.awareness = new Awareness(parameters.awarenessMaxMultiplier());
        this.self = new LocalNode(self, nodes, outbox, awareness, now);
        this.rules = new MembershipUpdateRules(nodes, this.self, detectors, outbox, listing);
        this.prober = new Prober(nodes, this.self, rules, detectors, awareness, outbox, sequence, random, now);
        this.watch = new SuspectRechecker(nodes, this.self, detectors, prober);
        this.relays = new IndirectPingRelay(nodes, this.self, detectors, outbox, sequence);
        this.gossip = new GossipScheduler(nodes, outbox, parameters, random, now);
        this.pushPull = new PushPullScheduler(nodes, this.self, rules, outbox, parameters, random, now);
        this.steppedAt = now;
    }

    /**
     * Processes one input.
     *
     * @param now not earlier than in the previous step
     * @return the actions to perform, in order
     */
    public List<Output> step(long now, Input input) {
        // Checked first, because the first input after a pause may reschedule the late timer.
        if (now - steppedAt > PAUSE_THRESHOLD) {
            long late = now - Math.max(wakeAt(), steppedAt);
            if (late > PAUSE_THRESHOLD) {
                handlePause(late, now);
            }
        }
        switch (input) {
            case Input.Tick() -> {
                catchingUp = false;
                tick(now);
            }
            case Input.Received(Endpoint from, Message message) -> handleMessage(from, message, now);
            case Input.StreamConnected(long sequence) -> prober.streamConnected(sequence, now);
            case Input.StreamRefused(long sequence) -> prober.streamRefused(sequence, now);
            case Input.StreamAcked(long sequence) -> prober.streamAcked(sequence, now);
            case Input.Exchanged(Message.PushPull remote, Optional<Endpoint> dialled) -> {
                if (!mayBeStale(dialled, now)) {
                    pushPull.merge(remote, dialled, now);
                }
            }
            case Input.Peers peers -> {
                listing.setPeers(peers.addresses());
                promoteListedMembers();
                pushPull.setPeers(peers.addresses(), now);
            }
            case Input.Nodes all -> {
                boolean wereKnown = listing.knowsNodes();
                listing.setNodes(all.names());
                promoteListedMembers();
                if (!wereKnown && listing.knowsNodes()) {
                    self.restoreVersions(now);
                    nodes.separateUnknown(self.node().versions());
                }
            }
            case Input.Successions successions -> watch.setWatchedMembers(successions.nodes());
            case Input.MetaChanged(Bytes meta) -> self.changeMeta(meta, now);
            case Input.Tell(String node, Bytes content) -> sendUserMessage(node, content);
            case Input.Leave() -> rules.leave(now);
        }
        watch.run(now);
        pushPull.resumeIfNeeded(now);
        if (outbox.takeUrgency()) {
            gossip.expedite(now);
        }
        reportLeave();
        steppedAt = now;
        wakeAt = OptionalLong.empty();
        return outbox.drain();
    }

    private void promoteListedMembers() {
        for (Node node : nodes.promoteListed()) {
            if (!node.isGone()) {
                outbox.add(new Output.Joined(node.toMember()));
            }
        }
    }

    /** Returns a number that changes with the set of {@link #members}, their status or their metadata. */
    public long revision() {
        return nodes.revision();
    }

    /** Returns when the next {@link Input.Tick} is due, which may be in the past. */
    public long wakeAt() {
        if (wakeAt.isEmpty()) {
            wakeAt = OptionalLong.of(nextTick());
        }
        return wakeAt.getAsLong();
    }

    /**
     * Returns the state to send in a push/pull sync. After a long pause, members are omitted until they are heard of
     * again: peers may have declared them dead and forgotten them, and would take the stale entries for new ones.
     */
    public Message.PushPull localState(boolean join) {
        return new Message.PushPull(
                join,
                nodes.all().stream()
                        .filter(this::isFresh)
                        .map(Node::toNodeState)
                        .toList(),
                Bytes.EMPTY);
    }

    /** Returns all known nodes, including this one, in no particular order. */
    public List<Member> members() {
        return nodes.all().stream().map(Node::toMember).toList();
    }

    /** Returns this node. */
    public Member self() {
        return self.node().toMember();
    }

    /** Returns the number of queued broadcasts. */
    public int queued() {
        return queue.size() + unknownMemberQueue.size();
    }

    private boolean isFresh(Node node) {
        return nodes.isSelf(node) || node.isGone() || node.heardAt() >= longPauseEndedAt;
    }

    /** Returns the number of probes, relayed pings and suspect checks that are running or still remembered. */
    public int pending() {
        return prober.pending() + relays.pending() + watch.pending();
    }

    /** Returns the local health score, from 0 (healthy) to AwarenessMaxMultiplier - 1. */
    public int awarenessScore() {
        return awareness.score();
    }

    private long nextTick() {
        long at = Math.min(gossip.wakeAt(), pushPull.wakeAt());
        at = Math.min(at, Math.min(prober.wakeAt(), watch.wakeAt()));
        at = Math.min(at, relays.wakeAt());
        for (Node node : nodes.suspects()) {
            at = Math.min(at, node.suspicion().orElseThrow().deadline(node.lastAckAt()));
        }
        return at;
    }

    private void tick(long now) {
        relays.run(now);
        prober.run(now);
        expireSuspicions(now);
        if (outbox.takeUrgency()) {
            gossip.expedite(now);
        }
        gossip.run(now);
        pushPull.run(now);
    }

    /**
     * Handles a pause. Waiting input is processed before the timers, so no ack is lost. But the probes that this node
     * did not send cannot show that a member is dead; see {@link Suspicion#postpone}.
     */
    private void handlePause(long late, long now) {
        if (late > LONG_PAUSE_THRESHOLD && !self.isLeaving()) {
            longPauseEndedAt = now;
            catchingUp = true;
            pushPull.expedite(now);
            queue.removeAll();
            unknownMemberQueue.removeAll();
            self.announce();
        }
        outbox.note(Note.STALLED, self.node().name());
        for (Node node : nodes.suspects()) {
            node.suspicion().orElseThrow().postpone(late);
        }
    }

    private void expireSuspicions(long now) {
        if (nodes.suspects().isEmpty()) {
            return;
        }
        for (Node node : List.copyOf(nodes.suspects())) {
            if (now >= node.suspicion().orElseThrow().deadline(node.lastAckAt())) {
                rules.declareDead(node, now);
            }
        }
    }

    private void handleMessage(Endpoint from, Message message, long now) {
        switch (message) {
            case Message.Ping ping -> {
                ack(ping, from);
                // A packet that waited in the socket does not show that its sender is alive now.
                if (!catchingUp) {
                    prober.handlePing(replyEndpoint(ping.replyTo(), from), now);
                }
            }
            case Message.IndirectPing ping -> relays.relay(ping, replyEndpoint(ping.replyTo(), from), now);
            case Message.Ack ack -> {
                if (!prober.handleAck(ack.sequence(), from, now)) {
                    relays.handleAck(ack.sequence());
                }
            }
            case Message.Nack nack -> prober.handleNack(nack.sequence());
            // A stale update could revive a member that the peers have declared dead and forgotten.
            case Message.News update when catchingUp && !isForSelf(update) -> {}
            case Message.Alive alive -> rules.alive(alive, now);
            case Message.Suspect suspect -> rules.suspect(suspect, now);
            case Message.Dead dead -> rules.dead(dead, now);
            case Message.User(Bytes content) -> outbox.add(new Output.Told(content));
            // These arrive by TCP, and the agent handles them.
            case Message.PushPull exchange -> {}
            case Message.Failure failure -> {}
        }
    }

    private void sendUserMessage(String name, Bytes content) {
        Node node = nodes.find(name);
        if (node != null && !node.isGone()) {
            outbox.send(node.endpoint(), new Message.User(content));
        }
    }

    /** Acks a ping. A ping for another name came by a stale address and is ignored. */
    private void ack(Message.Ping ping, Endpoint from) {
        if (isForSelf(ping)) {
            outbox.send(replyEndpoint(ping.replyTo(), from), new Message.Ack(ping.sequence(), Bytes.EMPTY));
        }
    }

    /** Returns whether a UDP or TCP ping is addressed to this node and should be acked. */
    public boolean isForSelf(Message.Ping ping) {
        return ping.node().isEmpty() || ping.node().equals(self.node().name());
    }

    /** Streams that peers opened during a long pause carry stale state. */
    private boolean mayBeStale(Optional<Endpoint> dialled, long now) {
        return catchingUp || dialled.isEmpty() && now - longPauseEndedAt < BACKLOG_DRAIN_TIME;
    }

    private boolean isForSelf(Message.News update) {
        return update.node().equals(self.node().name());
    }

    private static Endpoint replyEndpoint(ReplyTo replyTo, Endpoint from) {
        Optional<InetAddress> address = replyTo.address().toAddress();
        return address.isPresent() && replyTo.port() != 0 ? new Endpoint(address.get(), replyTo.port()) : from;
    }

    private void reportLeave() {
        if (!self.isLeaving() || leaveReported) {
            return;
        }
        boolean sent = !queue.has(self.node().name());
        boolean alone = nodes.all().stream().noneMatch(node -> !nodes.isSelf(node) && !node.isGone());
        if (sent || alone) {
            leaveReported = true;
            outbox.add(new Output.LeaveSent());
        }
    }

    // These three methods let the package's tests inspect the state and replay hashicorp/memberlist's steps.

    NodeTable nodes() {
        return nodes;
    }

    MembershipUpdateRules rules() {
        return rules;
    }

    BroadcastQueue queue() {
        return queue;
    }
}
