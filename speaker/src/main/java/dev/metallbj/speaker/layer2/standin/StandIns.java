package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.probe.FrameBudget;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Segments;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.SpoofChecker.Result;
import dev.metallbj.speaker.layer2.sync.HoldingSync;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.GossipHealth;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.SpoofCheckAck;
import dev.metallbj.speaker.netlink.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides whether this speaker may reply on behalf of a node whose speaker is down (behaviour 6.9). That requires a
 * Ready Node, a kernel that responds to TCP connections, {@link ReturnEvidence}, and a switch that forwards such replies.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class StandIns {
    /** Whether to stand in. */
    public enum Verdict {
        YES,
        /** The node's kernel or the switch is being checked. */
        PENDING,
        NO
    }

    /** All of a speaker's downtime in this window counts towards the limit, so a crash loop ends the stand-in too. */
    private static final long DOWNTIME_WINDOW = Duration.ofMinutes(10).toNanos();

    private static final long PREPARE_DURATION = Duration.ofSeconds(1).toNanos();

    /** A speaker that stays suspect for this long while its kernel responds hangs. CPU throttling is shorter. */
    private static final long HANG_TIME = Duration.ofMillis(700).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private record Downtime(long start, long end) {}

    /** A node whose speaker is suspect or down. */
    private static final class AbsentNode {
        final ReturnEvidence evidence;
        Optional<NodeCheck> kernel = Optional.empty();
        /** The interfaces on which the clients of its Services are. */
        final Set<String> clientInterfaces = new HashSet<>();

        /** The checks of those interfaces, by the node's address there. */
        final Map<Target, NodeCheck> interfaces = new HashMap<>();

        final Set<String> services = new HashSet<>();
        long downSince = NEVER;
        long prepareUntil = Long.MIN_VALUE;
        long heardAt = Long.MIN_VALUE;
        boolean active;
        boolean returned;
        Optional<StandInChange.Kind> failure = Optional.empty();

        AbsentNode(ReturnEvidence evidence) {
            this.evidence = evidence;
        }

        Stream<NodeCheck> checks() {
            return Stream.concat(kernel.stream(), interfaces.values().stream());
        }

        NodeCheck.State kernelState() {
            return kernel.map(NodeCheck::state).orElse(NodeCheck.State.PENDING);
        }
    }

    private final long limit;
    private final Segments segments;
    private final KubeletView kubelets;
    private final GossipHealth gossip;
    private final SpoofCheckWitnesses witnesses;
    private final SpoofChecker spoofChecker;
    private final Map<String, AbsentNode> absent = new HashMap<>();
    private final Map<String, List<Downtime>> downtimes = new HashMap<>();
    private final Set<String> changed = new HashSet<>();
    private final List<StandInChange> changes = new ArrayList<>();

    /** @param limit how long to stand in for a speaker; zero turns the feature off */
    public StandIns(Duration limit, Segments segments, KubeletView kubelets, GossipHealth gossip, HoldingSync sync) {
        this.gossip = gossip;
        this.witnesses = new SpoofCheckWitnesses(segments, sync);
        this.spoofChecker = new SpoofChecker(gossip, witnesses);
        this.limit = limit.toNanos();
        this.segments = segments;
        this.kubelets = kubelets;
    }

    /**
     * Applies a change of the {@link Segments}.
     *
     * @param before the previous group
     * @param watched the nodes whose IPs this speaker would take over
     */
    public void follow(GroupSnapshot before, Set<String> watched, long now) {
        if (limit == 0) {
            return;
        }
        Set<MacAddress> liveSpeakers = new HashSet<>();
        // If a node's successor has failed too, any speaker may be next.
        boolean watchesAll = segments.group().haveSeveralFailed(now - PREPARE_DURATION);
        segments.group().peers().forEach((name, peer) -> {
            if (peer.isLive()) {
                peer.meta().ifPresent(meta -> meta.interfaces().forEach(each -> liveSpeakers.add(each.mac())));
            }
            boolean replaced = peer.isReplaced();
            if (peer.status() == Status.ALIVE && !replaced) {
                AbsentNode node = absent.get(name);
                if (node != null) {
                    node.returned = true;
                    if (!node.services.isEmpty()) {
                        changed.add(name);
                    }
                }
                return;
            }
            AbsentNode node = absent.computeIfAbsent(name, _ -> new AbsentNode(new ReturnEvidence(gossip, now)));
            node.returned = false;
            if (replaced || peer.status() == Status.DEAD) {
                node.downSince = Math.min(node.downSince, replaced ? now : peer.since());
            }
            if (peer.status() == Status.DEAD && before.status(name) == Status.SUSPECT) {
                // Gossip's own connections have failed too, so the takeover need not wait for the rest of the round.
                node.kernel.ifPresent(NodeCheck::cutShort);
            }
            if (watchesAll && peer.status() == Status.SUSPECT
                    || (watchesAll || watched.contains(name)) && before.status(name) != peer.status()) {
                // Check now, so that the result is known when the IPs have to be taken over.
                node.prepareUntil = now + PREPARE_DURATION;
                checkKernel(name, node, now);
            }
            if (replaced && peer.isLive() && !before.isReplaced(name) && watched.contains(name)) {
                // That signal shows that the kernel runs, even if a check failed during an earlier suspicion.
                node.prepareUntil = now + PREPARE_DURATION;
                node.kernel = Optional.empty();
                checkKernel(name, node, now).responded(now);
            }
        });
        spoofChecker.follow(segments.links().values(), liveSpeakers);
        removeReturned(now);
    }

    /** Returns the check of the node's kernel, and starts one if necessary. */
    private NodeCheck checkKernel(String name, AbsentNode node, long now) {
        NodeCheck check = node.kernel.orElseGet(() -> NodeCheck.ofKernel(
                FailoverTime.of(segments.group(), name), () -> gossip.isKernelCheckQueued(name), now));
        node.kernel = Optional.of(check);
        return check;
    }

    private void removeReturned(long now) {
        absent.entrySet().removeIf(entry -> {
            String name = entry.getKey();
            AbsentNode node = entry.getValue();
            boolean over = node.services.isEmpty()
                    && !node.active
                    && (node.returned && segments.group().isLive(name)
                            || segments.group().meta(name).isEmpty());
            if (over && node.downSince != NEVER) {
                downtimes.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Downtime(node.downSince, now));
            }
            return over;
        });
    }

    /** Returns whether the node's speaker is down and nothing is known that would rule out a stand-in. */
    public boolean isPossible(String name, long now) {
        AbsentNode node = absent.get(name);
        return node != null
                && node.downSince != NEVER
                && obstacle(name, node, now).isEmpty();
    }

    private Optional<StandInChange.Kind> obstacle(String name, AbsentNode node, long now) {
        if (now >= expiry(name, node)) {
            return Optional.of(StandInChange.Kind.TOO_LONG);
        }
        return kubelets.isReady(name) ? node.failure : Optional.of(StandInChange.Kind.NOT_READY);
    }

    private long expiry(String name, AbsentNode node) {
        long used = 0;
        for (Downtime downtime : downtimes.getOrDefault(name, List.of())) {
            used += node.downSince - downtime.end < DOWNTIME_WINDOW ? downtime.end - downtime.start : 0;
        }
        return node.downSince == NEVER ? NEVER : node.downSince + limit - used;
    }

    /**
     * Returns whether to stand in for the node. A result other than {@code NO} needs a {@link #request}.
     *
     * @param interfaces those through which clients reach the Service
     */
    public Verdict verdict(String name, Set<String> interfaces, long now) {
        AbsentNode node = absent.get(name);
        if (node == null || node.kernelState() == NodeCheck.State.SILENT || !isPossible(name, now)) {
            return Verdict.NO;
        }
        boolean isKnown = false;
        boolean isChecked = node.kernelState() == NodeCheck.State.RESPONDING;
        for (String each : interfaces) {
            boolean isOnSegment = segments.peer(name, each).isPresent();
            if (isOnSegment ? !mayForwardFrames(each) : segments.hasClients(each)) {
                return Verdict.NO;
            }
            isKnown |= isOnSegment;
            isChecked &= !isOnSegment || spoofChecker.resultOf(each) == Result.OPEN;
        }
        if (!isKnown) {
            return Verdict.NO;
        }
        return isChecked ? Verdict.YES : Verdict.PENDING;
    }

    /** Returns whether the interface has passed the anti-spoofing check, or can be checked now. */
    private boolean mayForwardFrames(String interfaceName) {
        return switch (spoofChecker.resultOf(interfaceName)) {
            case OPEN -> true;
            case CLOSED -> false;
            case UNKNOWN -> !witnesses.on(interfaceName).isEmpty();
        };
    }

    /**
     * Records that a Service needs a stand-in. The node is checked until {@link #release} is called.
     *
     * @param ip one of the Service's IPs, for the anti-spoofing check; empty if it must not be claimed
     * @param interfaces as in {@link #verdict}
     * @param allowed the interfaces that the Service's advertisements allow
     */
    public void request(
            String service, Optional<IpAddress> ip, String name, Set<String> interfaces, Interfaces allowed, long now) {
        AbsentNode node = Objects.requireNonNull(absent.get(name));
        node.services.add(service);
        checkKernel(name, node, now);
        Verdict verdict = verdict(name, interfaces, now);
        if (verdict == Verdict.NO || node.kernelState() != NodeCheck.State.RESPONDING) {
            return;
        }
        for (String each : interfaces) {
            if (segments.peer(name, each).isPresent()) {
                boolean isNew = node.clientInterfaces.add(each);
                if (isNew) {
                    checkInterface(name, node, each, now);
                }
                if (isNew || spoofChecker.resultOf(each) == Result.UNKNOWN) {
                    ip.ifPresent(sample -> segments.clientMac(name, each, sample, allowed)
                            .ifPresent(
                                    mac -> spoofChecker.startCheck(each, sample, mac, witnesses.on(each), true, now)));
                }
            }
        }
        if (verdict == Verdict.YES && !node.active) {
            node.active = true;
            changes.add(new StandInChange(name, StandInChange.Kind.BEGUN));
        }
    }

    private void checkInterface(String name, AbsentNode node, String interfaceName, long now) {
        Optional<IpAddress> inSubnet = segments.address(name, interfaceName);
        inSubnet.or(() -> segments.addressWithoutSubnet(name, interfaceName))
                .ifPresent(address -> node.interfaces.put(
                        new Target(address, interfaceName),
                        NodeCheck.ofInterface(FailoverTime.of(segments.group(), name), inSubnet.isPresent(), now)));
    }

    /** Records a request to which this stand-in has not replied. If clients depend on the interface, it is checked. */
    public void requested(IpAddress ip, String interfaceName) {
        if (segments.heardClient(ip, interfaceName)) {
            changed.addAll(absent.keySet());
        }
    }

    /** Records that another node now receives the IP's traffic. */
    public void moved(IpAddress ip, long now) {
        spoofChecker.moved(ip, now);
    }

    /** Records that a silent interface has begun to pass frames, so that a failed anti-spoofing check is outdated. */
    public void interfaceRepaired(String interfaceName, long now) {
        spoofChecker.recheck(interfaceName, now);
    }

    /** Withdraws the Service's {@link #request}. */
    public void release(String service) {
        absent.values().forEach(node -> node.services.remove(service));
    }

    /** Returns the MAC addresses to reply with for a Service. It omits the interfaces that have not passed the check. */
    public StandIn identity(String name, List<IpAddress> ips, Interfaces allowed) {
        Map<String, MacAddress> macs = new HashMap<>();
        Map<String, MacAddress> ipv4Macs = new HashMap<>();
        for (String each : segments.links().keySet()) {
            if (spoofChecker.resultOf(each) == Result.OPEN) {
                segments.mac(name, each).ifPresent(mac -> macs.put(each, mac));
                ips.stream()
                        .filter(IpAddress::isV4)
                        .findFirst()
                        .flatMap(ip -> segments.clientMac(name, each, ip, allowed))
                        .ifPresent(mac -> ipv4Macs.put(each, mac));
            }
        }
        return new StandIn(name, macs, ipv4Macs);
    }

    /** Records that the node has accepted or refused a TCP connection, which a stand-in opens ten times a second. */
    public void kernelResponded(String name, boolean accepted, long now) {
        AbsentNode node = absent.get(name);
        if (node == null || node.kernel.isEmpty()) {
            return;
        }
        node.heardAt = node.failure.isEmpty() ? now : node.heardAt;
        if (node.kernel.get().responded(now)) {
            changed.add(name);
        }
        if (accepted) {
            node.evidence.record(now);
        }
    }

    /** Also runs while the node is silent, because its failover time may end later than the evidence. */
    private void checkEvidence(String name, AbsentNode node, long now) {
        GroupSnapshot.Peer peer = segments.group().peers().get(name);
        if (peer == null || node.kernelState() != NodeCheck.State.RESPONDING) {
            return;
        }
        node.evidence.follow(name, peer, kubelets, node.active, now);
        if (node.failure.isEmpty() && node.evidence.hasExpired(now)) {
            node.failure = Optional.of(StandInChange.Kind.NOT_RESTARTING);
            node.heardAt = node.evidence.seenAt();
        }
    }

    /** Processes an ARP reply or a solicited advertisement. */
    public void replied(Claim reply, long now) {
        for (AbsentNode node : absent.values()) {
            Optional.ofNullable(node.interfaces.get(new Target(reply.ip(), reply.interfaceName())))
                    .ifPresent(check -> check.responded(now));
        }
    }

    /** Records that another speaker has received an anti-spoofing check. */
    public void spoofCheckAcknowledged(SpoofCheckAck ack) {
        segments.links().values().stream()
                .filter(link -> link.mac().equals(ack.station()))
                .map(Link::name)
                .filter(name -> leadsTo(name, ack.receiver()))
                .forEach(spoofChecker::acknowledged);
    }

    private boolean leadsTo(String interfaceName, SpoofCheckAck.Receiver receiver) {
        return segments.group().peers().keySet().stream()
                .flatMap(node -> segments.peer(node, interfaceName).stream())
                .anyMatch(peer ->
                        peer.name().equals(receiver.name()) && peer.mac().equals(receiver.mac()));
    }

    /** Processes timeouts. Returns the nodes whose Services have to be evaluated again. */
    public Set<String> conclude(long now) {
        spoofChecker.conclude(now);
        boolean resultsChanged = spoofChecker.takeChanged();
        absent.forEach((name, node) -> {
            if (node.services.isEmpty() && now >= node.prepareUntil) {
                node.kernel = Optional.empty();
            }
            if (node.downSince == NEVER
                    && node.kernelState() == NodeCheck.State.RESPONDING
                    && isSuspectSince(name, now - HANG_TIME)) {
                node.downSince = now;
                changed.add(name);
            }
            checkEvidence(name, node, now);
            // Silence before the speaker is down may be a short outage, so it does not rule out a later stand-in.
            boolean fellSilent =
                    node.checks().filter(check -> check.conclude(now)).count() > 0;
            if (fellSilent && node.active) {
                node.failure = Optional.of(StandInChange.Kind.SILENT);
            }
            Optional<StandInChange.Kind> obstacle = obstacle(name, node, now);
            if (!node.services.isEmpty() && (resultsChanged || fellSilent || obstacle.isPresent())) {
                changed.add(name);
            }
            if (node.active && (obstacle.isPresent() || node.services.isEmpty())) {
                node.active = false;
                changes.add(new StandInChange(name, obstacle.orElseGet(() -> reasonForRelease(node))));
            }
            if (node.services.isEmpty()) {
                node.clientInterfaces.clear();
                node.interfaces.clear();
            }
        });
        removeReturned(now);
        downtimes.values().forEach(all -> all.removeIf(downtime -> now - downtime.end >= DOWNTIME_WINDOW + limit));
        downtimes.values().removeIf(List::isEmpty);
        Set<String> taken = Set.copyOf(changed);
        changed.clear();
        return taken;
    }

    /** Returns why no Service needs the stand-in any more. */
    private StandInChange.Kind reasonForRelease(AbsentNode node) {
        if (node.returned) {
            return StandInChange.Kind.RETURNED;
        }
        return node.clientInterfaces.stream().anyMatch(each -> spoofChecker.resultOf(each) == Result.CLOSED)
                ? StandInChange.Kind.BLOCKED
                : StandInChange.Kind.MOVED;
    }

    private boolean isSuspectSince(String name, long time) {
        GroupSnapshot.Peer peer = segments.group().peers().get(name);
        return peer != null && peer.status() == Status.SUSPECT && peer.since() <= time;
    }

    /** Returns the stand-ins that have begun or ended since the last call. */
    public List<StandInChange> takeChanges() {
        List<StandInChange> taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    /** Returns the new results of the anti-spoofing check, by interface. */
    public Map<String, Boolean> takeSpoofCheckResults() {
        return spoofChecker.takeResults();
    }

    /** Passes on the nodes to which a TCP connection is due now. */
    public void collectKernelChecks(long now, Consumer<String> out) {
        absent.forEach((name, node) ->
                node.kernel.filter(check -> check.takeProbe(now, () -> true)).ifPresent(_ -> out.accept(name)));
    }

    /** Passes on the nodes whose Lease has to be read now. */
    public void collectLeaseRequests(long now, Consumer<String> out) {
        absent.forEach((name, node) -> {
            if (node.active && node.evidence.takeLeaseRequest(now)) {
                out.accept(name);
            }
        });
    }

    /** Passes on the requests to send now. */
    public void collectProbes(FrameBudget budget, long now, Consumer<ProbeRequest> out) {
        FrameBudget.Purpose purpose = FrameBudget.Purpose.HAND_OVER;
        absent.forEach((name, node) -> node.interfaces.forEach((target, check) -> {
            if (check.takeProbe(now, () -> budget.take(target.interfaceName(), purpose, now))) {
                out.accept(new ProbeRequest(target, false, segments.mac(name, target.interfaceName()), purpose));
            }
        }));
    }

    /**
     * Returns a frame for the periodic anti-spoofing check, if a stand-in for the IP may need the interface.
     *
     * @param owner the node that announces the IP
     */
    public Optional<SpoofCheckFrame> sample(IpAddress ip, String owner, String interfaceName, Interfaces allowed) {
        Optional<MacAddress> mac = segments.mac(owner, interfaceName).filter(_ -> allowed.contains(interfaceName));
        if (mac.isPresent() && segments.shouldLeadToHosts(ip, interfaceName, allowed)) {
            spoofChecker.expectToPass(interfaceName);
        } else if (mac.isEmpty() || !segments.isOutsideSubnets(ip)) {
            return Optional.empty();
        }
        // An ARP proxy may learn from the check, so it must not name a spare port.
        return mac.flatMap(witness -> segments.clientMac(owner, interfaceName, ip, allowed)
                .map(claimed -> new SpoofCheckFrame(ip, claimed, interfaceName, witness)));
    }

    /**
     * Passes on the anti-spoofing checks to send now. Each interface is checked before a stand-in depends on it.
     *
     * @param samples returns a frame for an interface; empty if no other speaker announces an IP there
     */
    public void collectSpoofChecks(
            Function<String, Optional<SpoofCheckFrame>> samples,
            FrameBudget budget,
            long now,
            Consumer<SpoofCheckFrame> out) {
        for (String each : spoofChecker.due(now)) {
            samples.apply(each)
                    .ifPresentOrElse(
                            sample -> spoofChecker.startCheck(
                                    each, sample.ip(), sample.mac(), List.of(sample.witness()), false, now),
                            () -> spoofChecker.postpone(each, now));
        }
        spoofChecker.collect(budget, now, out);
    }

    /** Returns when {@link #collectSpoofChecks} has work next. */
    public long nextSpoofCheck() {
        return spoofChecker.nextDue();
    }

    /** Returns when the node last showed that it works, or {@link Long#MIN_VALUE}. */
    public long heardAt(String name) {
        AbsentNode node = absent.get(name);
        return node == null ? Long.MIN_VALUE : node.heardAt;
    }

    /** Returns when this class has work next. */
    public long nextDue(long now) {
        long next = changed.isEmpty() && changes.isEmpty() ? NEVER : now;
        for (Map.Entry<String, AbsentNode> entry : absent.entrySet()) {
            AbsentNode node = entry.getValue();
            if (node.active) {
                next = Math.min(next, node.services.isEmpty() ? now : expiry(entry.getKey(), node));
            }
        }
        return absent.values().stream()
                .flatMap(AbsentNode::checks)
                .mapToLong(NodeCheck::nextDue)
                .reduce(next, Math::min);
    }
}
