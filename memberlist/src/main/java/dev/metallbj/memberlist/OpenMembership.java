package dev.metallbj.memberlist;

import dev.metallbj.memberlist.BlockedPortDetector.Acquaintance;
import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.state.Member;
import dev.metallbj.memberlist.state.Membership;
import dev.metallbj.memberlist.state.Output;
import dev.metallbj.memberlist.state.Self;
import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.memberlist.wire.Datagram;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.Versions;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open port and the membership behind it: gives what arrives to {@link Membership#step} and does what that returns. For the gossip
 * thread.
 */
final class OpenMembership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberlistAgent.class);

    /** A connection to a peer that is no live member is given up before the next try, which must not wait for the kernel's back-off. */
    private static final long CONNECT = Duration.ofMillis(400).toNanos();

    /** Of the live members, so many are asked whether this node still counts. */
    private static final int CONFIRMERS = 5;

    /** After saying that it leaves, this node is quiet at the latest then. */
    private static final long LEAVE = Duration.ofSeconds(1).toNanos();

    /** Later than this the process did not run. */
    private static final long STALL = Duration.ofMillis(10).toNanos();

    private final AgentSettings settings;
    private final LoopClock clock;
    private final Delegate delegate;
    private final Meter meter;
    private final ProblemLog problems;
    private final KeyProblems keyProblems;
    private final BlockedPortDetector paths;
    private final JoinTracker startRule;
    private final Confirmation confirmation;
    private final ReceptionTracker arrival;
    private final Roster roster;
    private final RandomGenerator random;
    private final DatagramDecoder decoder;
    private final Handoff handoff;
    private final ExchangeQueue exchanges = new ExchangeQueue();
    private final PacketPort udp;
    private final Membership membership;
    private final StreamTable<?> streams;
    private final PacketPort.Receiver receiver = this::packet;
    private Map<Endpoint, String> peerNodes = Map.of();
    private Bytes meta;
    private Optional<String> refusal = Optional.empty();
    private long nextQueueCheck;
    private long quietAt = Long.MAX_VALUE;
    private boolean left;

    /** What it shares with the loop, which lives longer. */
    record Surroundings(
            AgentSettings settings,
            LoopClock clock,
            Delegate delegate,
            Meter meter,
            ProblemLog problems,
            JoinTracker startRule,
            Confirmation confirmation,
            ReceptionTracker arrival,
            Roster roster) {}

    /**
     * Opens the port. Nobody knows of this node before it has begun an exchange.
     *
     * @param meta what this node says about itself
     * @throws IOException if the address is not on this machine or the port is taken
     */
    OpenMembership(Surroundings around, Bytes meta, AgentHost host) throws IOException {
        this.settings = around.settings();
        this.clock = around.clock();
        this.delegate = around.delegate();
        this.meter = around.meter();
        this.problems = around.problems();
        this.keyProblems = new KeyProblems(problems, settings.encryption().key().isPresent());
        this.paths = new BlockedPortDetector(problems);
        this.startRule = around.startRule();
        this.confirmation = around.confirmation();
        this.arrival = around.arrival();
        this.roster = around.roster();
        this.meta = meta;
        this.decoder = new DatagramDecoder(settings.encryption());
        this.handoff = new Handoff(settings.handoffQueueDepth());
        this.random = host.newRandom();
        AgentHost.Ports ports = host.open(settings, meter, clock, new StreamHandler(this));
        this.udp = ports.packets();
        this.streams = ports.streams();
        this.membership = new Membership(
                new Self(settings.node(), settings.endpoint(), meta, Versions.MEMBERLIST),
                settings.parameters(),
                delegate::isOurs,
                udp.overhead(),
                random,
                clock.now());
    }

    Membership state() {
        return membership;
    }

    LoopClock clock() {
        return clock;
    }

    KeyProblems keyProblems() {
        return keyProblems;
    }

    /** Everybody was told that this node leaves. */
    boolean hasLeft() {
        return left;
    }

    /** Reads what the UDP socket holds, within bounds. */
    void receive(long nanos) {
        long until = clock.now() + nanos;
        for (int i = 0; i < settings.handoffQueueDepth(); i++) {
            if (!udp.receive(receiver) || clock.now() > until) {
                return;
            }
        }
    }

    private void packet(Endpoint from, byte[] bytes, int length) {
        try {
            Datagram datagram = decoder.decode(bytes, 0, length);
            if (!datagram.drops().isEmpty()) {
                datagram.drops().forEach(meter::dropped);
                keyProblems.packet(from.address(), datagram, bytes, length, clock.now());
            }
            for (Message message : datagram.messages()) {
                received(new Input.Received(from, message));
            }
        } catch (RuntimeException defect) {
            // Whatever a peer sends must not keep the other packets from being read.
            meter.dropped(Drop.INTERNAL_ERROR, 1);
            LOG.atError()
                    .setCause(defect)
                    .addKeyValue("from", Endpoint.text(from.address()))
                    .log("failed to handle a memberlist packet; ignoring it");
        }
    }

    private void received(Input.Received input) {
        if (!(input.message() instanceof Message.News)) {
            step(input);
        } else if (!handoff.add(input)) {
            meter.dropped(Drop.HANDOFF_QUEUE_FULL, 1);
        }
    }

    /** Whether {@link #handOff} has something to look at. */
    boolean hasNews() {
        return !handoff.isEmpty();
    }

    /** All sockets were read: looks at the news that came. */
    void handOff() {
        for (Input.Received news = handoff.takeNewest(); news != null; news = handoff.takeNewest()) {
            if (news.message() instanceof Message.Dead dead && isNewsOfSelf(dead)) {
                arrival.buried(membership.self(), clock.now());
            }
            step(news);
        }
    }

    private boolean isNewsOfSelf(Message.Dead dead) {
        return dead.node().equals(settings.node())
                && dead.incarnation() >= membership.self().incarnation();
    }

    /** Gives the membership something, unless this node has left. */
    void step(Input input) {
        if (!left) {
            for (Output output : membership.step(clock.now(), input)) {
                perform(output);
            }
        }
    }

    private void perform(Output output) {
        switch (output) {
            case Output.Send(Endpoint to, List<byte[]> parts, boolean crc) -> udp.send(to, parts, crc);
            case Output.PingByStream(Endpoint to, Message.Ping ping, long giveUpAt) ->
                streams.dial(to, new Stream.Task.AskAlive(ping), giveUpAt, giveUpAt);
            case Output.Exchange(Endpoint to, boolean join) -> exchanges.add(to, join);
            case Output.Joined(Member member) -> joined(member);
            case Output.Updated(Member member) -> {}
            case Output.Told(Bytes content) -> delegate.told(content);
            case Output.Gone(Member member) -> gone(member);
            case Output.NameConflict(Member known, InetAddress claimed) -> conflict(known, claimed);
            case Output.ExchangeRefused(String reason) -> refusal = Optional.of(reason);
            case Output.LeaveSent() -> quiet();
            case Output.Noted noted -> meter.noted(noted.note());
            case Output.Refused(int count, String node) -> {
                meter.dropped(Drop.TOO_MANY_NODES, count);
                keyProblems.tooMany(node, clock.now());
            }
            case Output.Answered(String node, long nanos, Output.Way way) -> answered(node, nanos, way);
        }
    }

    private void joined(Member member) {
        delegate.joined(clock.toNanoTime(member));
        Endpoint peer = startRule.peers().get(member.name());
        if (peer != null) {
            paths.joined(peer);
        }
        if (!member.isStranger()) {
            startRule.turnedUp(clock.now());
        }
    }

    private void gone(Member member) {
        if (!member.name().equals(settings.node())) {
            delegate.gone(clock.toNanoTime(member));
        }
    }

    private void conflict(Member known, InetAddress claimed) {
        problems.report(
                Problem.NAME_CONFLICT,
                known.name(),
                clock.now(),
                () -> "two members use the name " + known.name() + ": "
                        + Endpoint.text(known.endpoint().address()) + " and "
                        + Endpoint.text(claimed)
                        + (known.endpoint().address().equals(claimed) ? " (different port)" : "")
                        + "; the second is ignored. Names must be unique");
    }

    private void answered(String node, long nanos, Output.Way way) {
        meter.answered(nanos);
        Endpoint endpoint = startRule.peers().get(node);
        if (endpoint != null) {
            paths.answered(node, endpoint, way, clock.now());
        }
    }

    /** Everything that another node knows has come. Returns why it was not merged, or nothing. */
    Optional<String> exchanged(Message.PushPull remote, Optional<Endpoint> dialled) {
        refusal = Optional.empty();
        Member before = membership.self();
        step(new Input.Exchanged(remote, dialled));
        if (refusal.isEmpty()) {
            arrival.listed(
                    remote.nodes().stream()
                            .filter(node -> node.name().equals(settings.node()))
                            .findFirst(),
                    before,
                    clock.now());
        }
        return refusal;
    }

    /** An exchange with somebody has succeeded. */
    void met(Stream stream) {
        long now = clock.now();
        startRule.met(now);
        if (!stream.isInbound()) {
            startRule.failedOrDone(stream.peer);
            confirmation.heard(stream.peer, true, stream.startedAt, now);
            String node = peerNodes.get(stream.peer);
            if (node != null) {
                paths.reached(node, stream.peer);
            }
        }
    }

    /** An exchange of ours came to nothing. */
    void notMet(Stream stream, StreamEvents.Failure failure) {
        long now = clock.now();
        startRule.failedOrDone(stream.peer);
        confirmation.heard(stream.peer, false, stream.startedAt, now);
        String node = peerNodes.get(stream.peer);
        if (node == null) {
            return;
        }
        if (roster.isLive(node)) {
            paths.failed(node, stream.peer, Acquaintance.LIVE, failure, now);
        } else if (!roster.knows(node)) {
            paths.failed(node, stream.peer, Acquaintance.NONE, failure, now);
        } else if (delegate.isMissed(node)) {
            paths.failed(node, stream.peer, Acquaintance.MISSED, failure, now);
        }
    }

    /** A peer does not merge what this node says, or the other way round. */
    void refusedBy(Endpoint peer, String reason) {
        problems.report(
                Problem.EXCHANGE_REFUSED,
                peer.address(),
                clock.now(),
                () -> "push/pull sync with " + Endpoint.text(peer.address()) + " was rejected: " + reason);
    }

    /** The listed peers. */
    void peersAre(Map<String, InetAddress> peers) {
        Map<Endpoint, String> nodes = new HashMap<>();
        startRule.peers().forEach((node, endpoint) -> nodes.put(endpoint, node));
        peerNodes = nodes;
        paths.peersAre(startRule.peers());
        step(new Input.Peers(peers));
    }

    /** What this node says about itself from now on. */
    void describe(Bytes newMeta) {
        if (!newMeta.equals(meta)) {
            meta = newMeta;
            step(new Input.MetaChanged(newMeta));
        }
    }

    /** The names of all nodes that there are; none while they are not known. */
    void nodesAre(Set<String> nodes) {
        step(new Input.Nodes(nodes));
    }

    void successionsAre(Set<String> nodes) {
        step(new Input.Successions(nodes));
    }

    /** What was begun before the cable was out says nothing. */
    void startOver() {
        streams.closeStreams();
        exchanges.clear();
    }

    /** Asks some live members whether this node still counts for them. */
    void confirm() {
        List<Endpoint> members = new ArrayList<>();
        for (Member member : membership.members()) {
            if (member.isLive() && !member.isStranger() && !member.name().equals(settings.node())) {
                members.add(member.endpoint());
            }
        }
        Collections.shuffle(members, random);
        List<Endpoint> asked = List.copyOf(members.subList(0, Math.min(CONFIRMERS, members.size())));
        long now = clock.now();
        confirmation.begin(asked, now);
        for (Endpoint member : asked) {
            streams.closeExchange(member);
            exchange(member, false, connectTime());
        }
    }

    /** Tells everybody that this node goes. */
    void leave() {
        if (quietAt == Long.MAX_VALUE) {
            quietAt = clock.now() + LEAVE;
            step(new Input.Leave());
        }
    }

    private void quiet() {
        left = true;
        exchanges.clear();
        streams.silence();
        udp.silence();
    }

    /** When {@link #timers} has something to do. */
    long wakeAt() {
        if (left) {
            return Long.MAX_VALUE;
        }
        long at = Math.min(membership.wakeAt(), streams.nextDeadline());
        at = Math.min(at, Math.min(exchanges.wakeAt(), nextQueueCheck));
        return Math.min(at, quietAt);
    }

    /**
     * Does what is due. The sockets were read before.
     *
     * @param due when it was due
     */
    void timers(long due, long now) {
        if (left) {
            return;
        }
        if (now - due > STALL) {
            streams.postpone(now - due);
        }
        streams.expire(now);
        if (now >= membership.wakeAt()) {
            step(new Input.Tick());
        }
        for (Endpoint peer : startRule.ask(now)) {
            exchanges.add(peer, true);
        }
        if (now >= exchanges.wakeAt()) {
            exchanges.run(streams.roomForExchanges(), this::begin, now);
        }
        if (now >= nextQueueCheck) {
            nextQueueCheck = now + settings.queueCheckInterval().toNanos();
            meter.queue(membership.queued(), membership.awarenessScore());
        }
        if (now >= quietAt) {
            quiet();
        }
    }

    private boolean begin(Endpoint to, boolean join) {
        String node = peerNodes.get(to);
        boolean needless = join && node != null && roster.isLive(node) && !startRule.needsSuccess();
        if (needless || streams.isExchangingWith(to)) {
            return false;
        }
        exchange(
                to,
                join,
                join ? connectTime() : settings.parameters().tcpTimeout().toNanos());
        return true;
    }

    private void exchange(Endpoint to, boolean join, long connectTime) {
        long now = clock.now();
        long answerBy = now + settings.parameters().tcpTimeout().toNanos();
        streams.dial(to, new Stream.Task.Exchange(join), Math.min(now + connectTime, answerBy), answerBy);
    }

    /** On long distances a round trip may take longer than the usual time. */
    private long connectTime() {
        return Math.max(CONNECT, settings.parameters().probeTimeout().toNanos());
    }

    @Override
    public void close() throws IOException {
        try {
            streams.close();
        } finally {
            udp.close();
        }
    }
}
