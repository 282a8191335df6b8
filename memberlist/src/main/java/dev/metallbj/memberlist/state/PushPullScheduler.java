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
 * Exchanges of everything (push/pull): now and then with a member, and again and again with every listed node that is no live member, which
 * is how this node joins and how a partition heals.
 */
final class PushPullScheduler {
    private static final long PEER_RETRY = Duration.ofMillis(500).toNanos();

    /**
     * They are tried in portions: after the first answers most of the others are known. Without that, hundreds that start together would
     * send the state of all to all.
     */
    private static final int PORTION = 16;

    private static final long NEXT_PORTION = Duration.ofMillis(20).toNanos();
    /** So many portions fit into {@link #PEER_RETRY}, with room to spare. */
    private static final int PORTIONS = 20;

    private final NodeTable nodes;
    private final OwnEntry self;
    private final MembershipUpdateRules rules;
    private final Outbox outbox;
    private final Parameters parameters;
    private Map<String, InetAddress> peers = Map.of();
    private long nextPeriodic;
    private final RandomGenerator random;
    /** Still to be tried in this round. */
    private final List<String> untried = new ArrayList<>();

    private long nextPeers;
    private long nextPortion = Long.MAX_VALUE;
    private int portion;

    /** Whether the last round found all peers live, and the table has not changed since: then there are no rounds to wake up for. */
    private boolean allLive;

    private long revisionOfRound;

    PushPullScheduler(
            NodeTable nodes,
            OwnEntry self,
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
        // A random phase, so that a group that starts together does not exchange together.
        this.nextPeriodic = now + random.nextLong(parameters.pushPullInterval().toNanos());
        this.nextPeers = now;
    }

    /** Those new on the list are tried at once. */
    void peersAre(Map<String, InetAddress> addresses, long now) {
        peers = addresses;
        allLive = false;
        nextPeers = now;
    }

    /** With a member, to learn what happened while this node was stopped. */
    void soon(long now) {
        nextPeriodic = Math.min(nextPeriodic, now);
    }

    /** After each step: rounds go on, in their rhythm, when a peer may be missing. */
    void follow(long now) {
        if (allLive && nodes.revision() != revisionOfRound) {
            allLive = false;
            nextPeers = Math.max(nextPeers, now + Math.floorMod(nextPeers - now, PEER_RETRY));
        }
    }

    long wakeAt() {
        return peers.isEmpty() || allLive ? nextPeriodic : Math.min(nextPeriodic, Math.min(nextPeers, nextPortion));
    }

    void run(long now) {
        if (self.isLeaving()) {
            nextPeriodic = Long.MAX_VALUE;
            nextPeers = Long.MAX_VALUE;
            nextPortion = Long.MAX_VALUE;
            return;
        }
        if (now >= nextPeriodic) {
            nextPeriodic = now + GroupSize.pushPullInterval(parameters.pushPullInterval(), nodes.known());
            List<Node> partner = nodes.choose(1, Node::isAlive);
            (partner.isEmpty() ? nodes.chooseStranger(Node::isAlive) : partner)
                    .forEach(node -> outbox.add(new Output.Exchange(node.endpoint(), false)));
        }
        if (!allLive && now >= nextPeers) {
            nextPeers = now + PEER_RETRY;
            startRound(now);
        }
        if (now >= nextPortion) {
            tryPortion(now);
        }
    }

    private void startRound(long now) {
        untried.clear();
        for (String name : peers.keySet()) {
            if (isNoLiveMember(name)) {
                untried.add(name);
            }
        }
        allLive = untried.isEmpty();
        revisionOfRound = nodes.revision();
        portion = Math.max(PORTION, Math.ceilDiv(untried.size(), PORTIONS));
        nextPortion = untried.isEmpty() ? Long.MAX_VALUE : now;
    }

    private void tryPortion(long now) {
        for (int left = portion; left > 0 && !untried.isEmpty(); left--) {
            String name = takeAny(untried);
            InetAddress address = peers.get(name);
            if (address != null && isNoLiveMember(name)) {
                outbox.add(new Output.Exchange(
                        new Endpoint(address, self.node().endpoint().port()), true));
            }
        }
        nextPortion = untried.isEmpty() ? Long.MAX_VALUE : now + NEXT_PORTION;
    }

    /** Any, so that those who start together do not all ask the same ones. */
    private String takeAny(List<String> names) {
        int last = names.size() - 1;
        int chosen = random.nextInt(names.size());
        String name = names.get(chosen);
        names.set(chosen, names.get(last));
        names.remove(last);
        return name;
    }

    private boolean isNoLiveMember(String name) {
        Node node = nodes.find(name);
        boolean isLive = node != null && !node.isGone();
        return !isLive && !name.equals(self.node().name());
    }

    /** Merges another node's state, or refuses all of it. What is dead there is only suspect here: this node may know better. */
    void merge(Message.PushPull remote, Optional<Endpoint> dialled, long now) {
        // Strangers are looked at one by one: they must not part those who belong together.
        List<NodeState> members = new ArrayList<>(remote.nodes());
        members.removeIf(node -> nodes.isStranger(node.name()));
        adoptVersions(members, now);
        Optional<String> refusal = VersionCheck.refusal(members, nodes.members());
        if (refusal.isPresent()) {
            outbox.add(new Output.ExchangeRefused(refusal.get()));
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
     * A newcomer announces the versions of the first node it meets: a group of another program (serf) would refuse it otherwise. Only a
     * node that knows nobody is a newcomer.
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
                .filter(MembershipUpdateRules::areSane)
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
