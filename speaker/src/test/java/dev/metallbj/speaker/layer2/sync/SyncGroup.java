package dev.metallbj.speaker.layer2.sync;

import static java.util.Objects.requireNonNull;

import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.membership.GossipHealth;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.meta.DirectMessage;
import dev.metallbj.speaker.membership.meta.HoldingReport;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Connects the {@link HoldingSync} of several speakers through a network that the test controls, in virtual time. */
final class SyncGroup implements GossipHealth {
    static final Function<Message, List<Duration>> RELIABLE = _ -> List.of(Duration.ZERO);

    private static final long TICK = Duration.ofMillis(10).toNanos();

    record Message(String to, HoldingReport report) {}

    /** Returns the delay of each copy of a message that arrives. */
    Function<Message, List<Duration>> network = RELIABLE;

    final List<Message> sent = new ArrayList<>();
    boolean isEvaluated = true;
    boolean isSettled = true;
    long stalledNanos;
    boolean isUdpBlocked;
    long now;

    private final List<String> nodes;
    private final Map<String, HoldingSync> speakers = new TreeMap<>();
    private final NavigableMap<Long, List<Message>> inFlight = new TreeMap<>();
    private long starts;

    SyncGroup(String... nodes) {
        this.nodes = List.of(nodes);
        this.nodes.forEach(this::restart);
    }

    @Override
    public long stalledNanos() {
        return stalledNanos;
    }

    @Override
    public boolean isUdpBlocked(String node) {
        return isUdpBlocked;
    }

    HoldingSync speaker(String node) {
        return requireNonNull(speakers.get(node));
    }

    /** Replaces a speaker so quickly that gossip does not notice. */
    void restart(String node) {
        speakers.put(node, new HoldingSync(node, ++starts << 32, this, now));
        setLive(node, nodes);
    }

    /** Sets the speakers that are live in one speaker's view. */
    void setLive(String viewer, List<String> live) {
        Map<String, Peer> peers = new HashMap<>();
        live.forEach(node -> peers.put(node, peer()));
        peers.remove(viewer);
        speaker(viewer).follow(snapshot(peers));
    }

    static Peer peer() {
        MemberMeta meta = new MemberMeta(RuleNegotiation.NEWEST, RuleNegotiation.NEWEST, false, List.of(), false);
        return new Peer(GroupSnapshot.Status.ALIVE, Optional.of(meta), 0, 0);
    }

    static Peer startingPeer() {
        MemberMeta meta = new MemberMeta(
                RuleNegotiation.NEWEST,
                RuleNegotiation.NEWEST,
                false,
                List.of(),
                false,
                false,
                Set.of(),
                false,
                new MemberMeta.Takeovers(false, 0, true, false),
                MemberMeta.GatewayDigests.NONE);
        return new Peer(GroupSnapshot.Status.ALIVE, Optional.of(meta), 0, 0);
    }

    static GroupSnapshot snapshot(Map<String, Peer> peers) {
        return new GroupSnapshot(GroupSnapshot.Phase.JOINED, 0, peers, 0, 0);
    }

    void run(Duration period) {
        for (long end = now + period.toNanos(); now < end; now += TICK) {
            while (!inFlight.isEmpty() && inFlight.firstKey() <= now) {
                inFlight.pollFirstEntry().getValue().forEach(this::deliver);
            }
            speakers.values().forEach(speaker -> speaker.send(isEvaluated, isSettled, now, this::transmit));
        }
    }

    private void transmit(String to, HoldingReport report) {
        Message message = new Message(to, report);
        sent.add(message);
        for (Duration delay : network.apply(message)) {
            inFlight.computeIfAbsent(now + delay.toNanos(), _ -> new ArrayList<>())
                    .add(message);
        }
    }

    void deliver(Message message) {
        DirectMessage decoded = DirectMessage.decode(message.report().encode()).orElseThrow();
        speaker(message.to()).received((HoldingReport) decoded, now);
    }
}
