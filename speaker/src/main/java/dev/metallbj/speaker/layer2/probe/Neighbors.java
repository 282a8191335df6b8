package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.Neighbor.Reachability;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records which speakers this node can hear on each interface, next to what gossip reports about them (behaviour 7).
 * Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class Neighbors {
    /** Stands for all hosts on a segment where a node name is expected. Probes to it are broadcast. */
    public static final String EVERYONE = "*";

    /** The first rule set whose speakers reply to liveness probes. */
    private static final int LIVENESS_PROBE_RULES = 4;

    /** A speaker that has left the group replies for this long at most, while it hands over its IPs. */
    private static final long LEAVE_TIMEOUT = Duration.ofSeconds(3).toNanos();

    private static final long FIRST_AUDIT_DELAY = Duration.ofMillis(250).toNanos();

    private final Map<String, Map<String, Neighbor>> byInterface = new HashMap<>();
    private final Map<String, Long> interfaceHeardAt = new HashMap<>();
    private GroupSnapshot group = GroupSnapshot.OFF;

    private final boolean probing;

    /** @param probing false only in the benchmark that measures what probes add to a failover */
    public Neighbors(boolean probing) {
        this.probing = probing;
    }

    /** Applies gossip's current view. */
    public void follow(GroupSnapshot current) {
        for (Map<String, Neighbor> neighbors : byInterface.values()) {
            neighbors.values().removeIf(neighbor -> isForgotten(neighbor, current));
            for (Neighbor neighbor : neighbors.values()) {
                Status status = status(current, neighbor.node);
                if (status != status(neighbor.node)) {
                    statusChanged(neighbor, status, current);
                }
            }
        }
        group = current;
    }

    private boolean isForgotten(Neighbor neighbor, GroupSnapshot current) {
        return group.peers().containsKey(neighbor.node)
                && !current.peers().containsKey(neighbor.node)
                && neighbor.reachability != Reachability.REPLYING
                && !neighbor.isBusy();
    }

    private void statusChanged(Neighbor neighbor, Status status, GroupSnapshot current) {
        neighbor.nextAudit = Neighbor.LONG_AGO;
        neighbor.unansweredAudits = 0;
        neighbor.wasOutOfReach |= status == Status.DEAD || status(neighbor.node) == Status.DEAD;
        if (neighbor.reachability == Reachability.MISSED) {
            neighbor.reachability = status == Status.ALIVE ? Reachability.UNKNOWN : Reachability.SILENT;
        } else if (neighbor.reachability == Reachability.SILENT
                && !isLive(neighbor.node)
                && (neighbor.mac == null || !repliesToLivenessProbes(current, neighbor.node))) {
            // It has returned to gossip, and cannot prove with a reply that it works.
            neighbor.reachability = Reachability.UNKNOWN;
        }
    }

    /** Discards all silence, after this speaker was paused or disconnected itself. */
    void forgetSilence() {
        all().filter(neighbor -> neighbor.reachability != Reachability.REPLYING)
                .forEach(neighbor -> neighbor.reachability = Reachability.UNKNOWN);
    }

    /**
     * Records a frame. Returns whether the node was out of reach before, so that both may announce the same IPs.
     *
     * @param isReply only a reply ends silence, because a node that sends but does not receive still claims IPs
     */
    boolean heard(Neighbor neighbor, MacAddress mac, boolean isReply, long now) {
        neighbor.mac = mac;
        neighbor.heardAt = Math.max(neighbor.heardAt, now);
        interfaceHeardAt.put(neighbor.interfaceName, now);
        if (isReply) {
            neighbor.answeredAt = now;
        } else if (neighbor.reachability == Reachability.SILENT) {
            return false;
        }
        boolean reconnected = neighbor.wasOutOfReach
                || neighbor.unansweredAudits > 1
                || neighbor.reachability == Reachability.UNKNOWN && status(neighbor.node) == Status.DEAD;
        neighbor.wasOutOfReach = false;
        neighbor.missedAt = Prober.NEVER;
        if (reconnected) {
            neighbor.nextAudit = now + FIRST_AUDIT_DELAY;
        }
        neighbor.reachability = Reachability.REPLYING;
        neighbor.unansweredAudits = 0;
        return reconnected;
    }

    /** Records that the node has claimed an IP that it did not announce before. */
    public void tookIp(String node, String interfaceName, long now) {
        get(node, interfaceName).tookIpAt = now;
    }

    /** Returns the last time that was passed to {@link #tookIp}. */
    public long tookIpAt(String node, String interfaceName) {
        return find(node, interfaceName).map(neighbor -> neighbor.tookIpAt).orElse(Neighbor.LONG_AGO);
    }

    /** Returns the node's MAC address on the segment of the interface, if it has been heard there. */
    public Optional<MacAddress> mac(String node, String interfaceName) {
        return find(node, interfaceName).map(neighbor -> neighbor.mac);
    }

    /** Returns when the node was last heard on the interface. */
    public long heardAt(String node, String interfaceName) {
        return find(node, interfaceName).map(neighbor -> neighbor.heardAt).orElse(Neighbor.LONG_AGO);
    }

    /**
     * Returns whether a claim from the node would arrive on the interface, so that its silence means something. That is
     * not so if it is on another segment, or if the switch isolates its ports.
     */
    public boolean isAudible(String node, String interfaceName) {
        // An older speaker that announces nothing cannot be heard, so any other speaker serves as evidence.
        return mac(node, interfaceName).isPresent()
                || meta(node).isPresent() && !repliesToLivenessProbes(node) && hasHeardAnySpeaker(interfaceName);
    }

    /** Returns whether the interface is on a segment where speakers hear each other. */
    public boolean hasHeardAnySpeaker(String interfaceName) {
        return interfaceHeardAt.containsKey(interfaceName);
    }

    /** Returns whether the node's speaker has stopped replying on the interface. */
    public boolean isSilent(String node, String interfaceName) {
        Neighbor neighbor = byInterface.getOrDefault(interfaceName, Map.of()).get(node);
        return neighbor != null && neighbor.reachability == Reachability.SILENT;
    }

    /** Returns the speakers that gossip considers dead, but that reply on the interface. */
    public List<String> replyingWithoutGossip(String interfaceName) {
        return on(interfaceName).stream()
                .filter(this::repliesWithoutGossip)
                .map(neighbor -> neighbor.node)
                .toList();
    }

    boolean repliesWithoutGossip(Neighbor neighbor) {
        return neighbor.reachability == Reachability.REPLYING
                && status(neighbor.node) == Status.DEAD
                && neighbor.heardAt > statusSince(neighbor.node);
    }

    /** Returns whether the node's speaker is shutting down and wants other speakers to take its IPs. */
    public boolean isLeaving(String node, long now) {
        Peer peer = group.peers().get(node);
        return peer != null
                && (peer.status() == Status.LEFT && now - peer.since() < LEAVE_TIMEOUT
                        || peer.isLive() && peer.isReplaced());
    }

    /** Returns whether gossip considers the node's speaker alive or suspect. */
    public boolean isLive(String node) {
        return status(node) == Status.ALIVE || status(node) == Status.SUSPECT;
    }

    /** Returns gossip's status of the node. A node that gossip does not know counts as dead. */
    public Status status(String node) {
        return status(group, node);
    }

    private static Status status(GroupSnapshot group, String node) {
        Peer peer = group.peers().get(node);
        return peer == null ? Status.DEAD : peer.status();
    }

    /** Returns when the node's {@link #status} last changed. */
    public long statusSince(String node) {
        Peer peer = group.peers().get(node);
        return peer == null ? Neighbor.LONG_AGO : peer.since();
    }

    /** Returns the node's gossip metadata. A MetalLB speaker has none. */
    public Optional<MemberMeta> meta(String node) {
        return group.meta(node);
    }

    /** Returns whether the node's speaker is new enough to reply to liveness probes. */
    public boolean repliesToLivenessProbes(String node) {
        return repliesToLivenessProbes(group, node);
    }

    private static boolean repliesToLivenessProbes(GroupSnapshot group, String node) {
        return group.meta(node)
                .filter(meta -> meta.newestRules() >= LIVENESS_PROBE_RULES)
                .isPresent();
    }

    /** Returns the MAC addresses to which a probe for the node is sent; empty if it cannot be probed. */
    public List<MacAddress> probeDestinations(String node, String interfaceName) {
        if (!probing && !isLive(node)) {
            return List.of();
        }
        // The recorded address is useless once the node no longer lists it, as after a NIC was replaced.
        List<MacAddress> listed = meta(node).stream()
                .flatMap(meta -> meta.interfaces().stream())
                .map(MemberMeta.Interface::mac)
                .limit(ProbeRateLimiter.BURST / 3)
                .toList();
        return mac(node, interfaceName)
                .filter(mac -> listed.contains(mac) || !isLive(node) || listed.isEmpty())
                .map(List::of)
                .orElse(listed);
    }

    /** Returns when any speaker was last heard on the interface. */
    long heardAt(String interfaceName) {
        return interfaceHeardAt.getOrDefault(interfaceName, Neighbor.LONG_AGO);
    }

    /** Returns the speakers that gossip considers alive and that have been heard on the interface before. */
    List<Neighbor> expectedOn(String interfaceName) {
        return on(interfaceName).stream()
                .filter(neighbor -> neighbor.mac != null && status(neighbor.node) == Status.ALIVE)
                .toList();
    }

    GroupSnapshot group() {
        return group;
    }

    Collection<Neighbor> on(String interfaceName) {
        return byInterface.getOrDefault(interfaceName, Map.of()).values();
    }

    Neighbor get(String node, String interfaceName) {
        return byInterface
                .computeIfAbsent(interfaceName, _ -> new HashMap<>())
                .computeIfAbsent(node, _ -> new Neighbor(node, interfaceName));
    }

    Optional<Neighbor> find(String node, String interfaceName) {
        return Optional.ofNullable(
                byInterface.getOrDefault(interfaceName, Map.of()).get(node));
    }

    private Stream<Neighbor> all() {
        return byInterface.values().stream().flatMap(neighbors -> neighbors.values().stream());
    }
}
