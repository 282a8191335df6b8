package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.memberlist.wire.Message;
import dev.metallbj.memberlist.wire.NodeState;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Schedules and merges push/pull syncs. It syncs periodically with a random member, and repeatedly with every listed
 * peer that is not a live member, which is how this node joins and how a partition heals.
 */
final class PushPullScheduler {
    private static final long PEER_RETRY_INTERVAL = Duration.ofMillis(500).toNanos();

    /**
     * Peers are contacted in batches, because the first responses reveal most of the group. Otherwise hundreds of nodes
     * that start together would all send their full state to each other.
     */
    private static final int MIN_BATCH_SIZE = 16;

    private static final long BATCH_INTERVAL = Duration.ofMillis(20).toNanos();
    /** This many batches fit comfortably into {@link #PEER_RETRY_INTERVAL}. */
    private static final int MAX_BATCHES = 20;

    private final NodeTable nodes;
    private final LocalNode self;
    private final MembershipUpdateRules rules;
    private final Outbox outbox;
    private final Parameters parameters;
    private Map<String, InetAddress> peers = Map.of();
    private long nextPeriodicAt;
    private final RandomGenerator random;
    /** The peers still to be contacted in this round. */
    private final List<String> untried = new ArrayList<>();

    private long nextRoundAt;
    private long nextBatchAt = Long.MAX_VALUE;
    private int batchSize;

    /** True if all peers were live in the last round and the table has not changed since, so no round is needed. */
    private boolean allLive;

    private long revisionOfRound;

    PushPullScheduler(
            NodeTable nodes,
            LocalNode self,
            MembershipUpdateRules rules,
            Outbox outbox,
            Parameters parameters,
            RandomGenerator random,
            long now) {
        this.nodes = nodes;
        this.self = self;
        this.rules = rules;
        this.outbox = outbox;
        this.parameters = parameters;
        this.random = random;
        // A random phase keeps the nodes of a group that starts together from syncing at the same time.
        this.nextPeriodicAt =
                now + random.nextLong(parameters.pushPullInterval().toNanos());
        this.nextRoundAt = now;
    }

    /** Sets the listed peers. New ones are contacted immediately. */
    void setPeers(Map<String, InetAddress> addresses, long now) {
        peers = addresses;
        allLive = false;
        nextRoundAt = now;
    }

    /** Brings the periodic sync forward, to catch up after a pause. */
    void expedite(long now) {
        nextPeriodicAt = Math.min(nextPeriodicAt, now);
    }

    /** Resumes the rounds on their original schedule if a peer may be missing. Called after each step. */
    void resumeIfNeeded(long now) {
        if (allLive && nodes.revision() != revisionOfRound) {
            allLive = false;
            nextRoundAt = Math.max(nextRoundAt, now + Math.floorMod(nextRoundAt - now, PEER_RETRY_INTERVAL));
        }
    }

    long wakeAt() {
        return peers.isEmpty() || allLive
                ? nextPeriodicAt
                : Math.min(nextPeriodicAt, Math.min(nextRoundAt, nextBatchAt));
    }

    void run(long now) {
        if (self.isLeaving()) {
            nextPeriodicAt = Long.MAX_VALUE;
            nextRoundAt = Long.MAX_VALUE;
            nextBatchAt = Long.MAX_VALUE;
            return;
        }
        if (now >= nextPeriodicAt) {
            nextPeriodicAt = now + GroupScaling.pushPullInterval(parameters.pushPullInterval(), nodes.known());
            List<Node> partner = nodes.choose(1, Node::isAlive);
            (partner.isEmpty() ? nodes.chooseUnknown(Node::isAlive) : partner)
                    .forEach(node -> outbox.add(new Output.Exchange(node.endpoint(), false)));
        }
        if (!allLive && now >= nextRoundAt) {
            nextRoundAt = now + PEER_RETRY_INTERVAL;
            startRound(now);
        }
        if (now >= nextBatchAt) {
            contactBatch(now);
        }
    }

    private void startRound(long now) {
        untried.clear();
        for (String name : peers.keySet()) {
            if (isMissing(name)) {
                untried.add(name);
            }
        }
        allLive = untried.isEmpty();
        revisionOfRound = nodes.revision();
        batchSize = Math.max(MIN_BATCH_SIZE, Math.ceilDiv(untried.size(), MAX_BATCHES));
        nextBatchAt = untried.isEmpty() ? Long.MAX_VALUE : now;
    }

    private void contactBatch(long now) {
        for (int left = batchSize; left > 0 && !untried.isEmpty(); left--) {
            String name = removeRandom(untried);
            InetAddress address = peers.get(name);
            if (address != null && isMissing(name)) {
                outbox.add(new Output.Exchange(
                        new Endpoint(address, self.node().endpoint().port()), true));
            }
        }
        nextBatchAt = untried.isEmpty() ? Long.MAX_VALUE : now + BATCH_INTERVAL;
    }

    /** Removes a random name, so that nodes that start together do not all contact the same peers. */
    private String removeRandom(List<String> names) {
        int last = names.size() - 1;
        int chosen = random.nextInt(names.size());
        String name = names.get(chosen);
        names.set(chosen, names.get(last));
        names.remove(last);
        return name;
    }

    private boolean isMissing(String name) {
        Node node = nodes.find(name);
        boolean isLive = node != null && !node.isGone();
        return !isLive && !name.equals(self.node().name());
    }

    /**
     * Merges a peer's state, or rejects all of it. A node that the peer lists as dead only becomes suspect, because
     * this node may have newer information.
     */
    void merge(Message.PushPull remote, Optional<Endpoint> dialled, long now) {
        // Unknown members are checked individually, so that they cannot split the group.
        List<NodeState> members = new ArrayList<>(remote.nodes());
        members.removeIf(node -> nodes.isUnknown(node.name()));
        adoptVersions(members, now);
        Optional<String> rejection = VersionCheck.refusal(members, nodes.members());
        if (rejection.isPresent()) {
            outbox.add(new Output.ExchangeRefused(rejection.get()));
            return;
        }
        for (NodeState node : remote.nodes()) {
            merge(node, now);
        }
        dialled.ifPresent(this::streamAccepted);
    }

    private void merge(NodeState node, long now) {
        String own = self.node().name();
        switch (node.status()) {
            case ALIVE ->
                rules.alive(
                        new Message.Alive(
                                node.incarnation(),
                                node.name(),
                                node.address(),
                                node.port(),
                                node.meta(),
                                node.versions()),
                        now);
            case LEFT -> rules.dead(new Message.Dead(node.incarnation(), node.name(), node.name()), now);
            case DEAD, SUSPECT -> rules.suspect(new Message.Suspect(node.incarnation(), node.name(), own), now);
        }
    }

    /**
     * Adopts the versions of the first node contacted, because another application's group, such as Serf's, would
     * otherwise reject this node. Applies only while this node knows no other.
     */
    private void adoptVersions(List<NodeState> members, long now) {
        if (nodes.known() > 1 || nodes.areListed() || !parameters.adoptVersions()) {
            return;
        }
        String own = self.node().name();
        members.stream()
                .filter(node ->
                        node.status() == MemberStatus.ALIVE && !node.name().equals(own))
                .map(NodeState::versions)
                .findFirst()
                .filter(versions -> !versions.equals(self.node().versions()))
                .filter(MembershipUpdateRules::areValid)
                .ifPresent(versions -> self.adoptVersions(versions, now));
    }

    private void streamAccepted(Endpoint endpoint) {
        for (Node node : nodes.all()) {
            if (node.endpoint().equals(endpoint)) {
                node.streamAccepted();
            }
        }
    }
}
