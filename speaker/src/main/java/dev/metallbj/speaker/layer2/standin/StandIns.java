package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.probe.ProbeRequest;
import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.layer2.standin.KernelProbe.State;
import dev.metallbj.speaker.layer2.standin.SpoofChecker.Result;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta.StandInState;
import dev.metallbj.speaker.netlink.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether this speaker may reply on behalf of a node whose speaker is down (behaviour 6.9). That requires a
 * Ready Node, a kernel that currently replies on every interface in question, and a switch that forwards such replies.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class StandIns {
    /** Whether to stand in. */
    public enum Verdict {
        YES,
        /** The node's kernel is being probed. */
        PENDING,
        NO
    }

    /** All of a speaker's downtime in this window counts towards the limit, so a crash loop ends the stand-in too. */
    private static final long DOWNTIME_WINDOW = Duration.ofMinutes(10).toNanos();

    /** A returning speaker of rule set 3 reads from the gossip metadata that its node has kept its IPs. */
    private static final long GOSSIP_LINGER = Duration.ofSeconds(10).toNanos();

    private static final long PREPARE_DURATION = Duration.ofSeconds(1).toNanos();

    private record Downtime(long start, long end) {}

    /** A node whose speaker is suspect or down. */
    private static final class AbsentNode {
        final Map<String, KernelProbe> probes = new HashMap<>();
        final Set<String> services = new HashSet<>();
        long downSince = Prober.NEVER;
        long prepareUntil = Long.MIN_VALUE;
        long heardAt = Long.MIN_VALUE;
        boolean active;
        boolean returned;
        Optional<StandInChange.Kind> failure = Optional.empty();
    }

    private final long limit;
    private final SegmentLocator segments;
    private final Neighbors neighbors;
    private final SpoofChecker spoofChecker = new SpoofChecker();
    private final Map<String, AbsentNode> absent = new HashMap<>();
    private final Map<String, List<Downtime>> downtimes = new HashMap<>();
    private final Map<String, Long> gossipUntil = new HashMap<>();
    private final Set<String> changed = new HashSet<>();
    private final List<StandInChange> changes = new ArrayList<>();

    /** @param limit how long to stand in for a speaker; zero turns the feature off */
    public StandIns(Duration limit, SegmentLocator places, Neighbors neighbors) {
        this.limit = limit.toNanos();
        this.segments = places;
        this.neighbors = neighbors;
    }

    /**
     * Applies a change of the group or of this node's interfaces.
     *
     * @param watched the nodes whose IPs this speaker would take over
     */
    public void follow(GroupSnapshot before, GroupSnapshot group, Set<Link> links, Set<String> watched, long now) {
        if (limit == 0) {
            return;
        }
        Set<MacAddress> liveSpeakers = new HashSet<>();
        group.peers().forEach((name, peer) -> {
            if (peer.isLive()) {
                peer.meta().ifPresent(meta -> meta.interfaces().forEach(each -> liveSpeakers.add(each.mac())));
            }
            boolean replaced = peer.isReplaced();
            if (peer.status() == Status.ALIVE && !replaced) {
                returned(name);
                return;
            }
            AbsentNode node = absent.computeIfAbsent(name, _ -> new AbsentNode());
            if (replaced || peer.status() == Status.DEAD) {
                node.downSince = Math.min(node.downSince, replaced ? now : peer.since());
            }
            GroupSnapshot.Peer previous = before.peers().get(name);
            if (watched.contains(name) && (previous == null || previous.status() != peer.status())) {
                // Probe now, so that the result is known when the IPs have to be taken over.
                node.prepareUntil = now + PREPARE_DURATION;
                startProbes(name, node, now);
            }
        });
        spoofChecker.follow(links, liveSpeakers);
        removeReturned(now);
    }

    /** Records that the node's speaker is running again. */
    public void returned(String name) {
        AbsentNode node = absent.get(name);
        if (node != null) {
            node.returned = true;
        }
    }

    private void removeReturned(long now) {
        absent.entrySet().removeIf(entry -> {
            String name = entry.getKey();
            AbsentNode node = entry.getValue();
            boolean over = node.services.isEmpty()
                    && !node.active
                    && (node.returned && neighbors.isLive(name)
                            || neighbors.meta(name).isEmpty());
            if (over && node.downSince != Prober.NEVER) {
                downtimes.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Downtime(node.downSince, now));
            }
            return over;
        });
    }

    /** Returns whether the node's speaker is down and nothing is known that would rule out a stand-in. */
    public boolean isPossible(String name, long now) {
        AbsentNode node = absent.get(name);
        return node != null
                && node.downSince != Prober.NEVER
                && obstacle(name, node, now).isEmpty();
    }

    private Optional<StandInChange.Kind> obstacle(String name, AbsentNode node, long now) {
        if (now >= expiry(name, node)) {
            return Optional.of(StandInChange.Kind.TOO_LONG);
        }
        return segments.isReady(name) ? node.failure : Optional.of(StandInChange.Kind.NOT_READY);
    }

    private long expiry(String name, AbsentNode node) {
        long used = 0;
        for (Downtime downtime : downtimes.getOrDefault(name, List.of())) {
            used += node.downSince - downtime.end < DOWNTIME_WINDOW ? downtime.end - downtime.start : 0;
        }
        return node.downSince == Prober.NEVER ? Prober.NEVER : node.downSince + limit - used;
    }

    /**
     * Requests to stand in for one Service. The node's kernel is probed until {@link #release} is called.
     *
     * @param ip one of the Service's IPs, for the anti-spoofing check
     * @param interfaces those on which the Service is announced
     */
    public Verdict request(String service, IpAddress ip, String name, Set<String> interfaces, long now) {
        AbsentNode node = absent.get(name);
        if (node == null || !isPossible(name, now)) {
            return Verdict.NO;
        }
        node.services.add(service);
        startProbes(name, node, now);
        State evidence = evidence(name, node, interfaces);
        if (evidence == State.PENDING) {
            return Verdict.PENDING;
        }
        if (evidence == State.REPLYING && !node.active) {
            segments.macs(name)
                    .forEach(
                            (each, mac) -> spoofChecker.startCheck(each, ip, mac, segments.witnesses(each), true, now));
        }
        if (evidence == State.SILENT || identity(name, interfaces).macs().isEmpty()) {
            node.failure =
                    Optional.of(evidence == State.SILENT ? StandInChange.Kind.SILENT : StandInChange.Kind.BLOCKED);
            changed.add(name);
            return Verdict.NO;
        }
        if (!node.active) {
            node.active = true;
            changes.add(new StandInChange(name, StandInChange.Kind.BEGUN));
            gossipUntil.put(name, Prober.NEVER);
        }
        return Verdict.YES;
    }

    /** Withdraws the Service's {@link #request}, except for the given node. */
    public void release(String service, String except) {
        absent.forEach((name, node) -> {
            if (!name.equals(except)) {
                node.services.remove(service);
            }
        });
    }

    private void startProbes(String name, AbsentNode node, long now) {
        if (node.probes.isEmpty()) {
            segments.macs(name)
                    .forEach((each, mac) -> segments.address(name, each)
                            .ifPresent(ip -> node.probes.put(each, new KernelProbe(new Target(ip, each), mac, now))));
        }
    }

    /** The node must reply on one of the interfaces, and on all of them on which its speaker was heard. */
    private State evidence(String name, AbsentNode node, Set<String> interfaces) {
        State best = State.SILENT;
        State worstRequired = State.REPLYING;
        for (String each : interfaces) {
            State state = state(name, node, each);
            best = state.compareTo(best) < 0 ? state : best;
            if (neighbors.mac(name, each).isPresent() && state.compareTo(worstRequired) > 0) {
                worstRequired = state;
            }
        }
        return best.compareTo(worstRequired) > 0 ? best : worstRequired;
    }

    private State state(String name, AbsentNode node, String interfaceName) {
        KernelProbe probe = node.probes.get(interfaceName);
        if (probe != null) {
            return probe.state();
        }
        // An older speaker does not gossip its interface addresses. During an upgrade, any interface has to do.
        return neighbors.repliesToLivenessProbes(name)
                ? State.SILENT
                : node.probes.values().stream()
                        .map(KernelProbe::state)
                        .min(Comparator.naturalOrder())
                        .orElse(State.SILENT);
    }

    /** Returns the MAC addresses to reply with. On interfaces that are left out, this node replies with its own. */
    public StandIn identity(String name, Set<String> interfaces) {
        AbsentNode node = absent.get(name);
        Map<String, MacAddress> macs = new HashMap<>(segments.macs(name));
        macs.keySet()
                .removeIf(each -> node == null
                        || !interfaces.contains(each)
                        || state(name, node, each) != State.REPLYING
                        || spoofChecker.resultOf(each) == Result.CLOSED
                        || spoofChecker.resultOf(each) == Result.UNKNOWN && !spoofChecker.isChecking(each));
        return new StandIn(name, macs);
    }

    /** Processes a claim. Returns whether it is a kernel's reply to one of this class's probes. */
    public boolean replied(Claim claim, long now) {
        for (Map.Entry<String, AbsentNode> entry : absent.entrySet()) {
            KernelProbe probe = entry.getValue().probes.get(claim.interfaceName());
            if (probe != null
                    && probe.target().ip().equals(claim.ip())
                    && !claim.form().isGratuitous()) {
                entry.getValue().heardAt = probe.state() == State.SILENT ? entry.getValue().heardAt : now;
                if (probe.replied(now)) {
                    changed.add(entry.getKey());
                }
                return true;
            }
        }
        return false;
    }

    /** Records that another speaker has received this interface's anti-spoofing check. */
    public void spoofCheckAcknowledged(MacAddress station) {
        spoofChecker.spoofCheckAcknowledged(station);
    }

    /** Starts the current probes again, after this process was paused. */
    public void restart(long now) {
        absent.values().forEach(node -> node.probes.values().forEach(probe -> probe.restart(now)));
    }

    /** Processes timeouts. Returns the nodes whose Services have to be evaluated again. */
    public Set<String> conclude(long now) {
        spoofChecker.conclude(now);
        boolean passagesChanged = spoofChecker.takeChanged();
        absent.forEach((name, node) -> {
            if (node.services.isEmpty() && now >= node.prepareUntil) {
                node.probes.clear();
            }
            for (KernelProbe probe : node.probes.values()) {
                if (probe.conclude(now)) {
                    changed.add(name);
                }
            }
            Optional<StandInChange.Kind> obstacle = obstacle(name, node, now);
            if (!node.services.isEmpty() && (passagesChanged || obstacle.isPresent())) {
                changed.add(name);
            }
            if (node.active && (obstacle.isPresent() || node.services.isEmpty())) {
                node.active = false;
                changes.add(new StandInChange(
                        name, obstacle.orElse(node.returned ? StandInChange.Kind.RETURNED : StandInChange.Kind.MOVED)));
                gossipUntil.put(name, node.returned ? now + GOSSIP_LINGER : now);
            }
        });
        removeReturned(now);
        gossipUntil.values().removeIf(until -> now >= until);
        downtimes.values().forEach(all -> all.removeIf(downtime -> now - downtime.end >= DOWNTIME_WINDOW + limit));
        downtimes.values().removeIf(List::isEmpty);
        Set<String> taken = Set.copyOf(changed);
        changed.clear();
        return taken;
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

    /** Returns the kernel probes to send now. */
    public List<ProbeRequest> collectProbes(long now) {
        return probes().flatMap(probe -> probe.collect(now).stream()).toList();
    }

    /** Returns the anti-spoofing checks to send now. Each interface is checked before a stand-in depends on it. */
    public List<SpoofCheckFrame> collectSpoofChecks(long now) {
        for (String each : spoofChecker.due(now)) {
            segments.sample(each)
                    .ifPresentOrElse(
                            sample -> spoofChecker.startCheck(
                                    each, sample.ip(), sample.mac(), List.of(sample.witness()), false, now),
                            () -> spoofChecker.postpone(each, now));
        }
        return spoofChecker.collect(now);
    }

    /** Returns when {@link #collectSpoofChecks} has work next. */
    public long nextSpoofCheck() {
        return spoofChecker.nextDue();
    }

    /** Adds the addresses whose replies must pass the capture filter. */
    public void watched(Set<IpAddress> out) {
        probes().forEach(probe -> out.add(probe.target().ip()));
    }

    /** Returns the value of {@link StandInState#standsInFor} for this speaker. */
    public Map<Integer, Integer> gossiped() {
        Map<Integer, Integer> nodes = new HashMap<>();
        gossipUntil.keySet().forEach(name -> nodes.put(StandInState.digest(name), 0));
        return nodes;
    }

    /** Returns when the node's kernel last replied, or {@link Long#MIN_VALUE}. */
    public long heardAt(String name) {
        AbsentNode node = absent.get(name);
        return node == null ? Long.MIN_VALUE : node.heardAt;
    }

    /** Returns when this class has work next. */
    public long nextDue(long now) {
        long next = changed.isEmpty() && changes.isEmpty() ? Prober.NEVER : now;
        for (Map.Entry<String, AbsentNode> entry : absent.entrySet()) {
            AbsentNode node = entry.getValue();
            if (node.active) {
                next = Math.min(next, node.services.isEmpty() ? now : expiry(entry.getKey(), node));
            }
        }
        return probes().mapToLong(KernelProbe::nextDue).reduce(next, Math::min);
    }

    private Stream<KernelProbe> probes() {
        return absent.values().stream().flatMap(node -> node.probes.values().stream());
    }
}
