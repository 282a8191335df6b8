package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.ReplyTo;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The group as one node sees it: give it the time and what happened, do what it returns, and wake it at {@link #wakeAt()}.
 *
 * <p>For one thread. Nothing in it blocks, and nothing that a peer can send makes it throw.
 */
public final class Membership {
    /** Firing later than this means that the whole loop was stopped (CPU quota, GC), not that it was busy. */
    private static final long STALL = Duration.ofMillis(10).toNanos();

    /** Others bury a member after three seconds at most and forget it after GossipToTheDeadTime; news from before such a stop is old. */
    private static final long LONG_STOP = Duration.ofSeconds(10).toNanos();

    /** After a long stop all streams that had waited are read within this time. */
    private static final long BACKLOG = Duration.ofMillis(500).toNanos();

    private final Listing listing = new Listing();
    private final NodeTable nodes;
    private final BroadcastQueue queue;
    private final BroadcastQueue strangersQueue;
    private final Outbox outbox;
    private final Awareness awareness;
    private final OwnEntry self;
    private final NewsRules rules;
    private final Prober prober;
    private final SuspectWatch watch;
    private final Relays relays;
    private final Gossip gossip;
    private final Exchanges exchanges;
    private boolean leaveReported;
    private long longStopEndedAt = Node.NEVER;
    /** After a long stop, until what had arrived meanwhile is handled. */
    private boolean catchingUp;

    private long steppedAt;
    /** Nothing if there was a step since it was asked for last: of many messages in a row each would look at all that waits. */
    private OptionalLong wakeAt = OptionalLong.empty();

    /**
     * Starts a group of one.
     *
     * @param parameters of this node, and for those of its kind; an original is given at least {@link Parameters#LAN}
     * @param isOurs recognises the metadata of our own kind
     * @param packetOverhead bytes of a packet that its envelopes may take
     * @param random all random choices; seeded in tests
     * @param now monotonic, in nanoseconds, not negative
     */
    public Membership(
            Self self,
            Parameters parameters,
            Predicate<Bytes> isOurs,
            int packetOverhead,
            RandomGenerator random,
            long now) {
        Profiles profiles = new Profiles(parameters, isOurs);
        Sequence sequence = new Sequence(random.nextLong());
        this.nodes = new NodeTable(self.name(), listing, random);
        this.queue = new BroadcastQueue(parameters.retransmitMult());
        this.strangersQueue = new BroadcastQueue(parameters.retransmitMult());
        this.outbox = new Outbox(queue, strangersQueue, nodes, parameters.udpBufferSize() - packetOverhead);
        this.awareness = new Awareness(parameters.awarenessMaxMultiplier());
        this.self = new OwnEntry(self, nodes, outbox, awareness, now);
        this.rules = new NewsRules(nodes, this.self, profiles, outbox, listing);
        this.prober = new Prober(nodes, this.self, rules, profiles, awareness, outbox, sequence, random, now);
        this.watch = new SuspectWatch(nodes, this.self, profiles, prober);
        this.relays = new Relays(nodes, this.self, profiles, outbox, sequence);
        this.gossip = new Gossip(nodes, outbox, parameters, random, now);
        this.exchanges = new Exchanges(nodes, this.self, rules, outbox, parameters, random, now);
        this.steppedAt = now;
    }

    /**
     * Takes one thing that happened.
     *
     * @param now not before that of the last step
     * @return what to do, in this order
     */
    public List<Output> step(long now, Input input) {
        // Before anything else: what is handled first after a stop may already move the timer that is late.
        if (now - steppedAt > STALL) {
            long late = now - Math.max(wakeAt(), steppedAt);
            if (late > STALL) {
                stopped(late, now);
            }
        }
        switch (input) {
            case Input.Tick() -> {
                catchingUp = false;
                tick(now);
            }
            case Input.Received(Endpoint from, Message message) -> received(from, message, now);
            case Input.StreamConnected(long sequence) -> prober.streamConnected(sequence, now);
            case Input.StreamRefused(long sequence) -> prober.streamRefused(sequence, now);
            case Input.StreamAcked(long sequence) -> prober.streamAcked(sequence, now);
            case Input.Exchanged(Message.PushPull remote, Optional<Endpoint> dialled) -> {
                if (!mayBeOld(dialled, now)) {
                    exchanges.merge(remote, dialled, now);
                }
            }
            case Input.Peers peers -> {
                listing.peersAre(peers.addresses());
                listed();
                exchanges.peersAre(peers.addresses(), now);
            }
            case Input.Nodes all -> {
                boolean wereKnown = listing.knowsNodes();
                listing.nodesAre(all.names());
                listed();
                if (!wereKnown && listing.knowsNodes()) {
                    self.restoreVersions(now);
                    nodes.partStrangers(self.node().versions());
                }
            }
            case Input.Successions successions -> watch.successionsAre(successions.nodes());
            case Input.MetaChanged(Bytes meta) -> self.changeMeta(meta, now);
            case Input.Tell(String node, Bytes content) -> tell(node, content);
            case Input.Leave() -> rules.leave(now);
        }
        watch.run(now);
        exchanges.follow(now);
        if (outbox.takeUrgency()) {
            gossip.soon(now);
        }
        reportLeave();
        steppedAt = now;
        wakeAt = OptionalLong.empty();
        return outbox.drain();
    }

    private void listed() {
        for (Node node : nodes.takeListed()) {
            if (!node.isGone()) {
                outbox.add(new Output.Joined(node.view()));
            }
        }
    }

    /** Becomes another number whenever {@link #members} says something new about who there is, a status or metadata. */
    public long revision() {
        return nodes.revision();
    }

    /** When {@link Input.Tick} is due next; in the past when it is overdue. */
    public long wakeAt() {
        if (wakeAt.isEmpty()) {
            wakeAt = OptionalLong.of(nextTick());
        }
        return wakeAt.getAsLong();
    }

    /**
     * Everything known, to send in a push/pull. After a long stop members are left out until they have been heard of again: the others may
     * have buried and forgotten them meanwhile, and would take old news for new.
     */
    public Message.PushPull localState(boolean join) {
        return new Message.PushPull(
                join,
                nodes.all().stream()
                        .filter(this::isKnownForSure)
                        .map(Node::wireState)
                        .toList(),
                Bytes.EMPTY);
    }

    /** All nodes known, this one included, in no order. */
    public List<Member> members() {
        return nodes.all().stream().map(Node::view).toList();
    }

    /** This node. */
    public Member self() {
        return self.node().view();
    }

    /** How many pieces of news wait to be gossiped. */
    public int queued() {
        return queue.size() + strangersQueue.size();
    }

    private boolean isKnownForSure(Node node) {
        return nodes.isSelf(node) || node.isGone() || node.heardAt() >= longStopEndedAt;
    }

    /** How many questions of this node, pings for others and looks at suspects are under way or not forgotten yet. */
    public int pending() {
        return prober.pending() + relays.pending() + watch.pending();
    }

    /** 0 to AwarenessMaxMultiplier - 1; 0 is healthy. */
    public int awarenessScore() {
        return awareness.score();
    }

    private long nextTick() {
        long at = Math.min(gossip.wakeAt(), exchanges.wakeAt());
        at = Math.min(at, Math.min(prober.wakeAt(), watch.wakeAt()));
        at = Math.min(at, relays.wakeAt());
        for (Node node : nodes.suspects()) {
            at = Math.min(at, node.suspicion().orElseThrow().deadline(node.provenAt()));
        }
        return at;
    }

    private void tick(long now) {
        relays.run(now);
        prober.run(now);
        endSuspicions(now);
        if (outbox.takeUrgency()) {
            gossip.soon(now);
        }
        gossip.run(now);
        exchanges.run(now);
    }

    /**
     * What came meanwhile is handled before the timers, so answers are not lost. But others could not be told apart from dead by looks that
     * this node did not make, see {@link Suspicion}.
     */
    private void stopped(long late, long now) {
        if (late > LONG_STOP && !self.isLeaving()) {
            longStopEndedAt = now;
            catchingUp = true;
            exchanges.soon(now);
            queue.removeAll();
            strangersQueue.removeAll();
            self.announce();
        }
        outbox.note(Note.STALLED, self.node().name());
        for (Node node : nodes.suspects()) {
            node.suspicion().orElseThrow().postpone(late);
        }
    }

    private void endSuspicions(long now) {
        if (nodes.suspects().isEmpty()) {
            return;
        }
        for (Node node : nodes.suspects().copy()) {
            if (now >= node.suspicion().orElseThrow().deadline(node.provenAt())) {
                rules.declareDead(node, now);
            }
        }
    }

    private void received(Endpoint from, Message message, long now) {
        switch (message) {
            case Message.Ping ping -> {
                answer(ping, from);
                // What has waited in the socket says nothing about now.
                if (!catchingUp) {
                    prober.askedBy(from, now);
                }
            }
            case Message.IndirectPing ping -> relays.ask(ping, answerTo(ping.replyTo(), from), now);
            case Message.Ack ack -> {
                if (!prober.acked(ack.sequence(), from, now)) {
                    relays.acked(ack.sequence());
                }
            }
            case Message.Nack nack -> prober.nacked(nack.sequence());
            // What waited in the socket while others buried and forgot somebody would wake the dead.
            case Message.News news when catchingUp && !isForSelf(news) -> {}
            case Message.Alive alive -> rules.alive(alive, now);
            case Message.Suspect suspect -> rules.suspect(suspect, now);
            case Message.Dead dead -> rules.dead(dead, now);
            case Message.User(Bytes content) -> outbox.add(new Output.Told(content));
            // These come by TCP, and the agent deals with them.
            case Message.PushPull exchange -> {}
            case Message.Failure failure -> {}
        }
    }

    private void tell(String name, Bytes content) {
        Node node = nodes.find(name);
        if (node != null && !node.isGone()) {
            outbox.send(node.endpoint(), new Message.User(content));
        }
    }

    /** A ping for another name reached this node by a stale address: silence is the right answer. */
    private void answer(Message.Ping ping, Endpoint from) {
        if (isForSelf(ping)) {
            outbox.send(answerTo(ping.replyTo(), from), new Message.Ack(ping.sequence(), Bytes.EMPTY));
        }
    }

    /** Whether a ping, by UDP or TCP, is meant for this node and to be answered. */
    public boolean isForSelf(Message.Ping ping) {
        return ping.node().isEmpty() || ping.node().equals(self.node().name());
    }

    /** Streams that others opened during a long stop have waited with what was true then. */
    private boolean mayBeOld(Optional<Endpoint> dialled, long now) {
        return catchingUp || dialled.isEmpty() && now - longStopEndedAt < BACKLOG;
    }

    private boolean isForSelf(Message.News news) {
        return news.node().equals(self.node().name());
    }

    private static Endpoint answerTo(ReplyTo replyTo, Endpoint from) {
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

    // The three below let tests of this package look inside and play single steps of the originals.

    NodeTable nodes() {
        return nodes;
    }

    NewsRules rules() {
        return rules;
    }

    BroadcastQueue queue() {
        return queue;
    }
}
