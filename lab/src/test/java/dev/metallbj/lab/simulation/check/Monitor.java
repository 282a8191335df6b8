package dev.metallbj.lab.simulation.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.check.Observation.Reply;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.fault.FaultInjector;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Watches every IP from its creation: it samples the announcements, follows the clients' caches, keeps an
 * {@link IpRecord}, and runs the checks. In a run of MetalLB, it only keeps the records.
 */
public final class Monitor {
    /** How long MetalLB needs to declare silent nodes dead if a small cluster splits evenly, its slowest case. */
    private static final long METALLB_DETECTION_TIME = 15 * Scheduler.SECOND;

    private static final class Watched {
        final IpRecord record;
        final Map<Client, Node> destinations = new HashMap<>();

        /** The nodes that the IP has left because of a fault or an API change. It may return to each once. */
        final Set<List<Object>> vacated = new HashSet<>();

        /** The nodes that lost the IP through their own fault or an API change. A client may learn of that much later. */
        final Set<Node> formerOwners = new HashSet<>();

        /** When each owner was last cut off from the Pods or the cluster, which a fault of another node can cause. */
        final Map<Node, Long> cutOffAt = new HashMap<>();

        List<Reply> replies = List.of();
        Optional<Node> owner = Optional.empty();
        Optional<Node> originalOwner = Optional.empty();
        boolean wasServed;

        Watched(IpRecord record) {
            this.record = record;
        }
    }

    private final Cluster cluster;
    private final FaultInjector faults;
    private final Consumer<Violation> onViolation;
    private final InvariantChecker checker;
    private final Connectivity connectivity;
    private final MoveJudge judge;
    private final Map<IpAddress, Watched> ips = new LinkedHashMap<>();
    private long lastSeenChange = -1;
    private int moves;

    public Monitor(Cluster cluster, FaultInjector faults, Limits limits, Consumer<Violation> onViolation) {
        this.cluster = cluster;
        this.faults = faults;
        this.onViolation = cluster.isReference() ? _ -> {} : onViolation;
        this.connectivity = new Connectivity(cluster);
        this.checker = new InvariantChecker(cluster, faults, connectivity, limits, this.onViolation);
        this.judge = new MoveJudge(cluster, faults);
        if (!cluster.isReference()) {
            cluster.onWarning(new WarningChecker(cluster, faults, onViolation));
            for (Node node : cluster.nodes()) {
                node.ports().forEach(port -> port.onSend(new FrameBudget(cluster, node, port, onViolation)));
            }
        }
    }

    /** Begins to watch the Services that exist now. */
    public void start() {
        cluster.api()
                .state()
                .services()
                .forEach((key, service) ->
                        service.view().ips().forEach(ip -> ips.putIfAbsent(ip, new Watched(new IpRecord(key, ip)))));
        cluster.clients().forEach(client -> client.onRedirect((ip, mac) -> redirected(client, ip, mac)));
        cluster.scheduler().every(IpRecord.SAMPLE_INTERVAL, this::sample);
    }

    /** Checks that the cluster has settled before the first fault, and records the owners. */
    public void endWarmUp() {
        ips.forEach((ip, watched) -> {
            checker.checkSettled(observe(ip));
            watched.originalOwner = watched.owner;
            // A client that got its entry from a kernel or a proxy would otherwise miss its first move.
            watched.owner.ifPresent(
                    owner -> cluster.clients().forEach(client -> watched.destinations.putIfAbsent(client, owner)));
            watched.owner.ifPresent(owner -> watched.record.placeOn(owner.name(), 0));
        });
    }

    /** Checks the state after all faults have ended and the cluster has had time to settle. */
    public void finish() {
        ips.forEach((ip, watched) -> {
            checker.checkSettled(observe(ip));
            watched.originalOwner
                    .filter(original -> !watched.owner.equals(watched.originalOwner)
                            && !judge.mayHaveLost(watched.record.service(), original)
                            && !watched.cutOffAt.containsKey(original)
                            && !connectivity.wasEverCutOff(original))
                    .ifPresent(original -> onViolation.accept(new Violation(
                            Invariant.STABLE,
                            ip + " has left " + original + ", which had no fault, and stays on " + observe(ip))));
        });
    }

    public List<IpRecord> records() {
        return ips.values().stream().map(watched -> watched.record).toList();
    }

    public IpRecord record(IpAddress ip) {
        return watched(ip).record;
    }

    /** How often a speaker has directed a client to another node so far, for any reason. */
    public int moves() {
        return moves;
    }

    /** The IPs that do not lead only to the node that had them before the first fault. */
    public List<IpAddress> movedIps() {
        return ips.keySet().stream()
                .filter(ip -> !observe(ip).soleReceiver().equals(watched(ip).originalOwner))
                .toList();
    }

    /** Whether the replies for each IP lead to exactly one node. */
    public boolean isEveryIpAnnounced() {
        return ips.keySet().stream().allMatch(ip -> observe(ip).soleReceiver().isPresent());
    }

    /** Whether the replies for each IP lead only to this node. */
    public boolean isEveryIpOn(Node node) {
        return ips.keySet().stream().allMatch(ip -> observe(ip).soleReceiver().equals(Optional.of(node)));
    }

    /** The IPs that the node announced before the first fault. */
    public List<IpAddress> originalIps(Node node) {
        return ips.keySet().stream()
                .filter(ip -> watched(ip).originalOwner.equals(Optional.of(node)))
                .toList();
    }

    private Observation observe(IpAddress ip) {
        return new Observation(cluster, watched(ip).record.service(), ip, Observation.Standard.ACTUAL);
    }

    private Watched watched(IpAddress ip) {
        return Objects.requireNonNull(ips.get(ip));
    }

    private void sample() {
        int sample = (int) (cluster.scheduler().elapsed() / IpRecord.SAMPLE_INTERVAL);
        boolean faultsChanged = lastSeenChange != faults.lastChange();
        lastSeenChange = faults.lastChange();
        checker.beginSample(faultsChanged);
        Map<String, List<IpAddress>> changes = new TreeMap<>();
        ips.forEach((ip, watched) -> {
            if (faultsChanged && watched.wasServed && watched.originalOwner.isPresent()) {
                watched.owner.ifPresent(owner -> watched.record.placeOn(owner.name(), sample));
            }
            Observation seen = new Observation(cluster, watched.record.service(), ip, Observation.Standard.NOTICEABLE);
            Stream.concat(watched.owner.stream(), seen.replies().stream().map(Reply::receiver))
                    .distinct()
                    .filter(owner -> isCutOff(owner, seen))
                    .forEach(owner ->
                            watched.cutOffAt.put(owner, cluster.scheduler().now()));
            boolean repliesChanged = !seen.replies().equals(watched.replies);
            if (repliesChanged || faultsChanged) {
                cluster.nodes().stream()
                        .filter(node -> seen.mustClaimAgain(node, watched.replies))
                        .forEach(node -> node.servicePorts().forEach(port -> port.forgetClaim(ip)));
            }
            if (repliesChanged) {
                changes.computeIfAbsent(seen.toString(), _ -> new ArrayList<>()).add(ip);
                if (!watched.replies.containsAll(seen.replies())) {
                    watched.record.handedOver();
                }
                watched.replies = seen.replies();
                watched.owner
                        .filter(owner -> judge.isDisabled(owner)
                                || judge.hasLostClusterNetwork(seen.service(), owner)
                                || wasJustCutOff(watched, owner)
                                || seen.soleReceiver()
                                        .filter(next -> judge.isRequested(seen.service(), owner, next))
                                        .isPresent())
                        .ifPresent(watched.formerOwners::add);
                seen.soleReceiver().ifPresent(watched.formerOwners::remove);
                watched.owner = seen.soleReceiver().or(() -> watched.owner);
            }
            if (watched.originalOwner.isPresent()) {
                seen.soleReceiver()
                        .filter(node -> hasUndetectableDeadPort(node, seen))
                        .ifPresent(node -> watched.record.placeOn(node.name(), sample));
            }
            measure(watched, observe(ip), sample);
            if (!cluster.isReference()) {
                checker.check(seen);
            }
        });
        if (!changes.isEmpty()) {
            cluster.timeline().add("  announced by " + changes);
        }
    }

    private boolean isCutOff(Node owner, Observation seen) {
        return connectivity.isAloneInSplit(owner)
                || (!seen.reachesPod(owner) && cluster.nodes().stream().anyMatch(seen::reachesPod));
    }

    private boolean wasJustCutOff(Watched watched, Node node) {
        Long at = watched.cutOffAt.get(node);
        return at != null && cluster.scheduler().now() - at <= MoveJudge.AFTEREFFECT;
    }

    /** No speaker can avoid such a node, so whether an IP goes there is luck, like its placement before a fault. */
    private boolean hasUndetectableDeadPort(Node node, Observation seen) {
        return !connectivity.hasHadWitnesses(node)
                && seen.replies().stream()
                        .allMatch(reply ->
                                reply.node().equals(node) && reply.port().hasCarrier())
                && cluster.clients().stream().noneMatch(client -> Connectivity.reaches(node, client));
    }

    private void measure(Watched watched, Observation seen, int sample) {
        watched.wasServed = false;
        for (int number = 0; number < cluster.clients().size(); number++) {
            Client client = cluster.clients().get(number);
            if (dependsOnLuck(client, seen.ip()) ? seen.isAvailableTo(client) : seen.isReachableFrom(client)) {
                watched.wasServed = true;
            } else {
                watched.record.add(Measure.DOWNTIME, number, sample);
            }
            if (!seen.isAvailableTo(client)) {
                watched.record.add(Measure.NO_REPLY, number, sample);
            }
            if (seen.isAmbiguousTo(client)) {
                watched.record.add(Measure.DUPLICATES, number, sample);
                if (isEarlySplit(seen)) {
                    watched.record.acceptEarlyDuplicate(sample);
                }
            }
        }
    }

    /**
     * The one accepted exception: gossip has failed between the announcers, no proof can pass, and only MetalLB's slower
     * timers have kept it from the same duplicate so far.
     */
    private boolean isEarlySplit(Observation seen) {
        long now = cluster.scheduler().elapsed();
        return faults.any(fault -> fault.impairsGossip() && now - fault.start() < METALLB_DETECTION_TIME)
                && seen.replies().stream()
                        .anyMatch(one -> seen.replies().stream()
                                .anyMatch(other -> !one.node().equals(other.node())
                                        && !connectivity.canGossip(one.node(), other.node())
                                        && !Connectivity.canProve(one.node(), other.node())));
    }

    /** No speaker controls whether a kernel or a proxy replies first, or whether a client's requests are lost. */
    private boolean dependsOnLuck(Client client, IpAddress ip) {
        return client.wasMisled(ip)
                || (client.cached(ip).isEmpty()
                        && faults.anyWithin(Scheduler.SECOND, fault -> fault.kind() == FaultKind.LOSS));
    }

    private void redirected(Client client, IpAddress ip, MacAddress mac) {
        Watched watched = watched(ip);
        Node to = cluster.nodeOf(mac).orElse(null);
        Node from = to == null ? null : watched.destinations.put(client, to);
        if (to == null || from == null || from.equals(to)) {
            return;
        }
        moves++;
        watched.record.moved(cluster.clients().indexOf(client));
        boolean isTakeover = watched.replies.stream().map(Reply::node).toList().equals(List.of(from));
        if (isTakeover && judge.actsOnOutdatedView(ip, from, to)) {
            onViolation.accept(new Violation(
                    Invariant.STABLE, to + " takes " + ip + " from healthy " + from + " with an outdated view"));
        }
        MoveJudge.Verdict verdict = judge.judge(watched.record.service(), client, from, to);
        boolean returns = watched.vacated.remove(List.of(client, to));
        if (verdict == MoveJudge.Verdict.JUSTIFIED
                || watched.formerOwners.contains(from)
                || wasJustCutOff(watched, from)) {
            watched.vacated.add(List.of(client, from));
        } else if (!returns) {
            watched.record.movedFromHealthyNode(cluster.clients().indexOf(client));
            String move = client.port().host() + " is directed from healthy " + from + " to " + to + " for " + ip;
            cluster.timeline().add("  " + move);
            if (verdict == MoveJudge.Verdict.FORBIDDEN) {
                onViolation.accept(new Violation(Invariant.STABLE, move));
            }
        }
    }
}
