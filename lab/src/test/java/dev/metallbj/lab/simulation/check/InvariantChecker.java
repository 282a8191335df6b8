package dev.metallbj.lab.simulation.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.check.Observation.Reply;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.fault.FaultInjector;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports when Available, Unique or Correct caches is violated for longer than its limit. */
final class InvariantChecker {
    private record Subject(Invariant invariant, IpAddress ip, Optional<Client> client) {}

    private final Cluster cluster;
    private final FaultInjector faults;
    private final Connectivity connectivity;
    private final Limits limits;
    private final Consumer<Violation> onViolation;
    private final UnnoticedReconnections reconnections;
    private Map<Subject, Long> violatedSince = new HashMap<>();
    private Map<Subject, Long> stillViolated = new HashMap<>();

    InvariantChecker(
            Cluster cluster,
            FaultInjector faults,
            Connectivity connectivity,
            Limits limits,
            Consumer<Violation> onViolation) {
        this.cluster = cluster;
        this.faults = faults;
        this.connectivity = connectivity;
        this.limits = limits;
        this.reconnections = new UnnoticedReconnections(cluster, connectivity);
        this.onViolation = onViolation;
    }

    /** Called before the IPs of a sample are checked. */
    void beginSample(boolean faultsChanged) {
        if (faultsChanged) {
            reconnections.update();
        }
        violatedSince = stillViolated;
        stillViolated = new HashMap<>();
    }

    void check(Observation seen) {
        checkUnique(seen);
        IpAddress ip = seen.ip();
        for (Client client : cluster.clients()) {
            String host = client.port().host();
            if (!seen.isAvailableTo(client)) {
                obligedNode(seen, client)
                        .ifPresent(candidate -> track(
                                new Subject(Invariant.AVAILABLE, ip, Optional.of(client)),
                                availabilityLimit(candidate),
                                () -> candidate + " could serve " + ip + " to " + host + ", but it is announced by "
                                        + seen));
            } else if (!hasCorrectCache(seen, client)) {
                track(
                        new Subject(Invariant.CORRECT_CACHES, ip, Optional.of(client)),
                        isAnnouncedBlindly(seen, client) ? Client.EXPIRY_TIME : limits.correctCaches(),
                        () -> host + " has " + ip + " at "
                                + client.cached(ip)
                                        .map(cluster.serviceSegment()::hostOf)
                                        .orElse("no MAC address") + ", but it is announced by " + seen);
            }
        }
    }

    private long availabilityLimit(Node candidate) {
        if (!connectivity.hasGossipWitness(candidate)) {
            return Limits.WITHOUT_WITNESS;
        }
        return connectivity.isInSplit(candidate) ? Limits.SPLIT : limits.available();
    }

    /** Checks the state after the faults have ended and the cluster has had time to settle. */
    void checkSettled(Observation seen) {
        long announcers = seen.replies().stream().map(Reply::node).distinct().count();
        if (announcers != 1 || !cluster.clients().stream().allMatch(seen::isAvailableTo)) {
            onViolation.accept(
                    new Violation(Invariant.SETTLED, "without any fault, " + seen.ip() + " is announced by " + seen));
        }
        seen.soleReceiver()
                .filter(owner ->
                        cluster.nodes().stream().anyMatch(node -> seen.countServed(node) > seen.countServed(owner)))
                .ifPresent(owner -> onViolation.accept(new Violation(
                        Invariant.SETTLED,
                        "without any fault, another node could serve more Services of " + seen.ip() + " than "
                                + owner)));
    }

    private void checkUnique(Observation seen) {
        if (seen.replies().size() < 2 && seen.reporters().size() < 2) {
            return;
        }
        Subject subject = new Subject(Invariant.UNIQUE, seen.ip(), Optional.empty());
        List<Node> announcers = seen.replies().stream().map(Reply::node).toList();
        // A proof does not list IPs, so it prevents two announcers only if both elect with the same objects.
        if (anyPair(
                announcers,
                (one, other) -> connectivity.canGossip(one, other)
                        || (Connectivity.canProve(one, other) && Connectivity.haveSameView(one, other)))) {
            track(subject, limits.unique(), () -> seen.ip() + " is announced by " + seen);
        } else if (anyPair(seen.reporters(), connectivity::canGossip)) {
            track(subject, limits.unique(), () -> seen.reporters() + " have a ServiceL2Status for " + seen.ip());
        }
    }

    private static boolean anyPair(List<Node> nodes, BiPredicate<Node, Node> condition) {
        return nodes.stream()
                .anyMatch(one ->
                        nodes.stream().anyMatch(other -> one.number() < other.number() && condition.test(one, other)));
    }

    /** A node that must make the IP available to this client. */
    private Optional<Node> obligedNode(Observation seen, Client client) {
        return cluster.nodes().stream()
                .filter(node -> seen.reachesPod(node)
                        && node.hasActiveSpeaker()
                        && Connectivity.reaches(node, client)
                        && seen.isEligible(node)
                        && !mayDeferToNewerView(node, seen)
                        && seen.replies().stream().noneMatch(reply -> mustTrust(node, reply, client)))
                .max(Comparator.comparing(connectivity::hasGossipWitness));
    }

    /** Whether a member has read newer objects than the node, and may have withdrawn the IP because of them. */
    private boolean mayDeferToNewerView(Node node, Observation seen) {
        return seen.replies().isEmpty()
                && !seen.hasCurrentView(node)
                && cluster.nodes().stream()
                        .anyMatch(other -> other.hasActiveSpeaker()
                                && seen.hasCurrentView(other)
                                && !seen.isEligible(other)
                                && connectivity.canGossip(node, other));
    }

    /**
     * Whether the node cannot know that the announcer does not reach the client. Only the announcer can declare its
     * interface dead, and that moves nothing to a node that has lost its own witnesses.
     */
    private boolean mustTrust(Node node, Reply reply, Client client) {
        Node owner = reply.node();
        if (owner.equals(node) || Connectivity.connects(reply.port(), client.port())) {
            return false;
        }
        boolean staysFirst = !connectivity.hasLostWitnesses(owner) || connectivity.hasLostWitnesses(node);
        return Connectivity.canHear(node, owner) || (staysFirst && connectivity.canGossip(node, owner));
    }

    /**
     * A client without an entry asks every second. If random loss defeats that, or a kernel or a proxy replies first, no
     * speaker is at fault.
     */
    private boolean hasCorrectCache(Observation seen, Client client) {
        return seen.isReachableFrom(client)
                || client.wasMisled(seen.ip())
                || (client.cached(seen.ip()).isEmpty() && faults.anyWithin(0, fault -> fault.kind() == FaultKind.LOSS));
    }

    /**
     * Whether the client's announcer has claimed the IP, but cannot notice that its claims were lost or overridden. If it
     * hears no other node, it cannot notice either that the client uses a dead one of its own interfaces.
     */
    private boolean isAnnouncedBlindly(Observation seen, Client client) {
        Optional<Node> cached = client.cached(seen.ip()).flatMap(cluster::nodeOf);
        return seen.replies().stream()
                .filter(reply -> Connectivity.connects(reply.port(), client.port()))
                .allMatch(reply -> reply.port().hasClaimed(seen.ip())
                        && (reconnections.isRecent(reply.node(), client)
                                || (cached.equals(Optional.of(reply.node())) && !connectivity.hearsNode(reply.node()))
                                || cached.filter(other -> !connectivity.canGossip(reply.node(), other)
                                                && !Connectivity.canProve(reply.node(), other))
                                        .isPresent()));
    }

    private void track(Subject subject, long limit, Supplier<String> message) {
        long now = cluster.scheduler().now();
        long since = violatedSince.getOrDefault(subject, now);
        stillViolated.put(subject, since);
        if (now - Math.max(since, faults.lastChange()) > limit) {
            onViolation.accept(
                    new Violation(subject.invariant, "for " + Scheduler.seconds(now - since) + ", " + message.get()));
        }
    }
}
