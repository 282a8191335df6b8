package dev.metallbj.speaker.layer2.members;

import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.election.NodeReachability.ReachableInterface;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.ReadinessTracker;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ElectionViews;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Determines which speakers are live and which rule set they use for elections. Owned by the announcer's loop thread.
 */
public final class LiveSpeakers {
    /** Limits {@link #pastInterfaces} where nodes keep creating bridges with the same subnet, as Docker does. */
    private static final int MAX_PAST_INTERFACES = 32;

    /** Only this many speakers report unready members, which limits the writes to the API in a large cluster. */
    private static final int MAX_REPORTERS = 3;

    private final String node;
    private final boolean ignoreExcludeLabel;
    private final ClusterView cluster;
    private final AnnouncementLog log;
    private final RuleNegotiation negotiation;
    private final ReadinessTracker readiness;
    private long readinessDue = ReadinessTracker.NEVER;

    /** The live speakers of NotReady nodes with which this one cannot exchange holdings. */
    private Set<String> unresponsive = Set.of();

    private RuleNegotiation.NegotiatedRules rules = RuleNegotiation.OFF;

    /** The live MetalLB speakers, as last logged. */
    private List<String> metalLbSpeakers = List.of();

    /** The members in the last snapshot, if gossip is off. */
    private Members byPods = Members.EVERY_NODE;

    private Set<String> gone = Set.of();

    /** The interfaces in this node's subnets that each peer has gossiped, by name, including those that are down now. */
    private final Map<String, SequencedMap<String, ReachableInterface>> pastInterfaces = new HashMap<>();

    /**
     * Creates an instance that knows no members yet.
     *
     * @param ignoreExcludeLabel {@code --ignore-exclude-lb}
     * @param bootDelay see {@link ReadinessTracker}
     */
    public LiveSpeakers(
            String node, boolean ignoreExcludeLabel, Duration bootDelay, ClusterView cluster, AnnouncementLog log) {
        this.node = node;
        this.ignoreExcludeLabel = ignoreExcludeLabel;
        this.negotiation = new RuleNegotiation();
        this.readiness = new ReadinessTracker(bootDelay);
        this.cluster = cluster;
        this.log = log;
    }

    /**
     * Follows the Nodes' Ready conditions. Call it in every loop iteration, before {@link #views}.
     *
     * @param haveNodesChanged whether a Node may have changed since the last call
     * @param lacksHoldings tests whether only the election applies to a speaker (behaviour 7.1)
     * @return whether the views may have changed
     */
    public boolean followReadiness(
            boolean haveNodesChanged, GroupSnapshot group, Predicate<String> lacksHoldings, long now) {
        boolean isDue = haveNodesChanged || now >= nextDue();
        if (isDue) {
            readiness.follow(cluster.notReadyNodes(), cluster.readySince(), cluster.hasBeenReady(), now);
            readinessDue = readiness.nextDue(now);
        }
        Set<String> before = unresponsive;
        Set<String> notReady = readiness.recentlyNotReady();
        unresponsive = notReady.isEmpty()
                ? notReady
                : notReady.stream().filter(group::isLive).filter(lacksHoldings).collect(Collectors.toSet());
        return isDue || !unresponsive.equals(before);
    }

    /**
     * Returns a snapshot of all nodes.
     *
     * @param own this speaker's metadata
     * @param leaving whether this node is no longer a candidate
     */
    public ElectionViews views(GroupSnapshot group, MemberMeta own, boolean leaving, long now) {
        NodeSnapshot current =
                snapshot(group, own, leaving, now).withNotReady(responsive(readiness.recentlyNotReady()));
        return new ElectionViews(
                current,
                withoutFailures(current, group, own),
                current.withoutSoftDemotions(responsive(readiness.lastinglyNotReady(now))));
    }

    /** An unresponsive speaker may have read neither its Node's condition nor a takeover, so both nodes would announce. */
    private Set<String> responsive(Set<String> nodes) {
        return nodes.stream().filter(name -> !unresponsive.contains(name)).collect(Collectors.toSet());
    }

    /** See {@link ReadinessTracker#isBooting}. */
    public boolean isBooting(long now) {
        return readiness.isBooting(now);
    }

    private NodeSnapshot snapshot(GroupSnapshot group, MemberMeta own, boolean leaving, long now) {
        if (group.phase() == Phase.OFF) {
            rules = RuleNegotiation.OFF;
            Members present = cluster.members();
            gone = byPods.missingIn(present);
            byPods = present;
            return new NodeSnapshot(cluster.nodes(), present, ignoreExcludeLabel, rules.rules());
        }
        rules = negotiate(group, now);
        Members live = Members.of(staying(group));
        // Only live members are listed. A speaker known from its frames has shown that it can announce, whatever its
        // earlier metadata contained.
        Map<String, Interfaces> up = new HashMap<>();
        up.put(node, MetadataConverter.interfacesUp(own));
        group.live()
                .forEach(other ->
                        group.meta(other).ifPresent(meta -> up.put(other, MetadataConverter.interfacesUp(meta))));
        return new NodeSnapshot(cluster.nodes(), leaving ? live : live.with(node), ignoreExcludeLabel, rules.rules())
                .withInterfacesUp(up)
                .withReach(reach(group, own, !rules.rules().isClassic()));
    }

    private NodeSnapshot withoutFailures(NodeSnapshot snapshot, GroupSnapshot group, MemberMeta own) {
        boolean hasFailures =
                own.hasFailedInterface() || group.peers().values().stream().anyMatch(Peer::hasFailedInterface);
        return hasFailures ? snapshot.withReach(reach(group, own, false)) : snapshot;
    }

    private Map<String, NodeReachability> reach(GroupSnapshot group, MemberMeta own, boolean countsFailures) {
        Map<String, NodeReachability> reach = new HashMap<>();
        NodeReachability unimpaired = MetadataConverter.reach(own, rules.rules(), false);
        // What no other speaker can learn about this one must not affect the ranking.
        reach.put(
                node,
                group.hasLive() ? MetadataConverter.reach(own, rules.rules(), countsFailures) : unimpaired.started());
        pastInterfaces.keySet().retainAll(group.peers().keySet());
        group.peers()
                .forEach((other, peer) -> peer.meta().ifPresent(meta -> {
                    NodeReachability last =
                            MetadataConverter.reach(meta, rules.rules(), countsFailures && peer.isLive());
                    var past = pastInterfaces.computeIfAbsent(other, _ -> new LinkedHashMap<>());
                    last.interfaces().forEach(each -> remember(each, past, unimpaired));
                    reach.put(other, peer.isLive() ? last : lostReach(last, past.values(), unimpaired));
                }));
        return reach;
    }

    private static void remember(
            ReachableInterface current, SequencedMap<String, ReachableInterface> past, NodeReachability own) {
        // This node's interface in the subnet may be down now.
        boolean isUnchanged = current.equals(past.remove(current.interfaceName()));
        if (!current.networks().isEmpty() && (isUnchanged || isInSubnetsOf(own, current))) {
            past.putLast(current.interfaceName(), current);
        }
        if (past.size() > MAX_PAST_INTERFACES) {
            past.pollFirstEntry();
        }
    }

    private static boolean isInSubnetsOf(NodeReachability own, ReachableInterface other) {
        return own.interfaces().stream().anyMatch(local -> local.networks().containsAll(other.networks()));
    }

    /**
     * Returns what applies to a lost speaker that proves that it runs, or for which this one stands in. It cannot report
     * that an interface is up again, so that is assumed in this node's subnets, where only a proof makes it a candidate.
     */
    private static NodeReachability lostReach(
            NodeReachability last, Collection<ReachableInterface> past, NodeReachability own) {
        Set<ReachableInterface> interfaces = new LinkedHashSet<>(last.interfaces());
        past.stream().filter(each -> isInSubnetsOf(own, each)).forEach(interfaces::add);
        return new NodeReachability(false, last.isComplete(), List.copyOf(interfaces));
    }

    /** Excludes the speakers that are exiting, which are no longer candidates although they are still members. */
    private static Set<String> staying(GroupSnapshot group) {
        Set<String> staying = group.live();
        staying.removeIf(name -> Objects.requireNonNull(group.peers().get(name)).isExiting());
        return staying;
    }

    /**
     * Returns the live speakers whose Node is NotReady, if this speaker has to report them. Kubernetes marks all Pods
     * of such a Node as unready, so only gossip shows that the speaker still runs.
     */
    public Set<String> unreadyMembersToReport(GroupSnapshot group) {
        Set<String> live = group.live();
        long earlier = live.stream()
                .filter(other -> other.compareTo(node) < 0 && cluster.isReady(other))
                .count();
        return earlier < MAX_REPORTERS
                ? live.stream().filter(other -> !cluster.isReady(other)).collect(Collectors.toSet())
                : Set.of();
    }

    /** Returns the rule set in use, which this speaker gossips. */
    public int rulesInUse() {
        return rules.number();
    }

    /** Returns when the {@link #views} may change although their inputs do not, in monotonic nanoseconds. */
    public long nextDue() {
        return Math.min(rules.recheckAt(), readinessDue);
    }

    /**
     * Returns the nodes that the last snapshot lost, if membership comes from the API. With gossip, {@link GroupChange}
     * provides them.
     */
    public Set<String> takeGone() {
        Set<String> taken = gone;
        gone = Set.of();
        return taken;
    }

    private RuleNegotiation.NegotiatedRules negotiate(GroupSnapshot group, long now) {
        Map<String, String> versions = new HashMap<>();
        cluster.speakerPods().forEach(pod -> versions.put(pod.node(), pod.version()));
        Map<String, RuleNegotiation.Peer> live = new HashMap<>();
        group.peers().forEach((other, peer) -> {
            if (peer.isLive()) {
                RuleNegotiation.Peer metalLb = new RuleNegotiation.MetalLbSpeaker(versions.getOrDefault(other, ""));
                live.put(
                        other,
                        peer.meta()
                                .<RuleNegotiation.Peer>map(
                                        meta -> new RuleNegotiation.JavaSpeaker(meta.newestRules(), meta.rulesInUse()))
                                .orElse(metalLb));
            }
        });
        logMetalLbSpeakers(live);
        RuleNegotiation.NegotiatedRules present = negotiation.decide(now, group.joinedAt(), live);
        log.rules(rules.number(), present.number());
        return present;
    }

    private void logMetalLbSpeakers(Map<String, RuleNegotiation.Peer> live) {
        List<String> present = new ArrayList<>();
        live.forEach((other, peer) -> {
            if (peer instanceof RuleNegotiation.MetalLbSpeaker metalLb) {
                present.add("node " + other + " (version "
                        + (metalLb.version().isEmpty() ? "unknown" : metalLb.version()) + ")");
            }
        });
        Collections.sort(present);
        if (present.equals(metalLbSpeakers)) {
            return;
        }
        if (present.isEmpty()) {
            log.noMetalLbSpeakers();
        } else {
            log.metalLbSpeakers(present, metalLbSpeakers.isEmpty());
        }
        metalLbSpeakers = List.copyOf(present);
    }
}
