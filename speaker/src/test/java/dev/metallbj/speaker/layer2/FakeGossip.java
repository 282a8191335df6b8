package dev.metallbj.speaker.layer2;

import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.PauseDetector;
import dev.metallbj.speaker.membership.meta.DirectMessage;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Records the announcer's calls and serves a membership that the test defines. Gossip is disabled until the test sets a
 * peer or a phase.
 */
final class FakeGossip implements Gossip {
    static final long FENCE_THRESHOLD = Duration.ofMillis(200).toNanos();

    private final PauseDetector stops;
    private final Map<String, Peer> peers = new TreeMap<>();
    private GroupSnapshot group = GroupSnapshot.OFF;
    private long confirmedAt = Long.MIN_VALUE / 2;
    BiConsumer<String, DirectMessage> onSend = (_, _) -> {};
    boolean opened;
    boolean left;
    int rejoins;
    long confirmRequestedAt = -1;
    Set<String> successions = Set.of();
    Optional<MemberMeta> metadata = Optional.empty();

    /** The metadata that had been published when the gossip port was opened. */
    Optional<MemberMeta> initialMetadata = Optional.empty();

    FakeGossip(long now) {
        stops = new PauseDetector(now);
    }

    void peer(String node, Peer peer) {
        peers.put(node, peer);
        phase(group.phase() == Phase.OFF ? Phase.JOINED : group.phase(), group.joinedAt());
    }

    void phase(Phase phase, long joinedAt) {
        group = new GroupSnapshot(phase, joinedAt, peers, confirmedAt, FENCE_THRESHOLD);
        stops.setThreshold(group.hasLive() ? FENCE_THRESHOLD : PauseDetector.NO_THRESHOLD);
    }

    void confirmed(long at) {
        confirmedAt = at;
        phase(group.phase(), group.joinedAt());
    }

    static MacAddress mac(int number) {
        return MacAddress.parse("02:00:5e:10:02:0" + number);
    }

    @Override
    public GroupSnapshot group() {
        return group;
    }

    @Override
    public PauseDetector pauseDetector() {
        return stops;
    }

    @Override
    public void open() {
        initialMetadata = opened ? initialMetadata : metadata;
        opened = true;
    }

    @Override
    public void setMetadata(MemberMeta meta) {
        metadata = Optional.of(meta);
    }

    @Override
    public void setWatchedNodes(Set<String> nodes) {
        successions = new TreeSet<>(nodes);
    }

    @Override
    public void rejoin() {
        rejoins++;
    }

    @Override
    public void confirm(long since) {
        confirmRequestedAt = since;
    }

    @Override
    public void send(String node, DirectMessage message) {
        onSend.accept(node, message);
    }

    @Override
    public void checkKernel(String node) {}

    @Override
    public void leave() {
        left = true;
    }
}
