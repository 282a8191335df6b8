package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the speaker to which a MAC address belongs (behaviour 7.4). Owned by the announcer's loop thread. */
public final class SpeakerMacs {
    /** A claim from an unknown address causes a lookup, but not at the rate at which frames can arrive. */
    private static final long LOOKUP_INTERVAL = Duration.ofMillis(500).toNanos();

    /** Limits the addresses of a node that keeps creating and deleting interfaces. Metadata holds fewer than this. */
    static final int MAX_ADDRESSES_PER_NODE = 64;

    private final Supplier<Map<MacAddress, List<IpAddress>>> neighborTable;

    /** An address stays after its interface has left the metadata, because gossip may miss the interface's return. */
    private final Map<MacAddress, String> known = new HashMap<>();

    /** The addresses in {@link #known} by node, the most recently gossiped last. */
    private final Map<String, SequencedSet<MacAddress>> byNode = new HashMap<>();

    private GroupSnapshot group = GroupSnapshot.OFF;
    private Map<MacAddress, List<IpAddress>> table = Map.of();
    private long nextLookup = Long.MIN_VALUE;

    /** @param neighborTable reads the kernel's table, which has every speaker Pod that gossip tries to reach */
    public SpeakerMacs(Supplier<Map<MacAddress, List<IpAddress>>> neighborTable) {
        this.neighborTable = neighborTable;
    }

    /** Learns the addresses in the members' metadata. */
    public void follow(GroupSnapshot current) {
        Set<String> forgotten = new HashSet<>(group.peers().keySet());
        forgotten.removeAll(current.peers().keySet());
        known.values().removeAll(forgotten);
        byNode.keySet().removeAll(forgotten);
        group = current;
        group.peers()
                .forEach((node, peer) ->
                        peer.meta().ifPresent(meta -> meta.interfaces().forEach(each -> learn(each.mac(), node))));
    }

    private void learn(MacAddress mac, String node) {
        known.put(mac, node);
        SequencedSet<MacAddress> addresses = byNode.computeIfAbsent(node, _ -> new LinkedHashSet<>());
        addresses.addLast(mac);
        if (addresses.size() > MAX_ADDRESSES_PER_NODE) {
            known.remove(addresses.removeFirst(), node);
        }
    }

    /** Returns the node whose speaker has the address, if it is known. Without gossip, none is. */
    public Optional<String> nodeOf(MacAddress mac, Supplier<Collection<SpeakerPod>> pods, long now) {
        if (group.phase() == GroupSnapshot.Phase.OFF) {
            return Optional.empty();
        }
        String node = known.get(mac);
        if (node != null) {
            return Optional.of(node);
        }
        if (now >= nextLookup) {
            nextLookup = now + LOOKUP_INTERVAL;
            table = neighborTable.get();
        }
        List<IpAddress> addresses = table.getOrDefault(mac, List.of());
        return addresses.isEmpty() ? Optional.empty() : nodeWith(addresses, pods.get());
    }

    /** Skips the members that gossip their addresses, because the table may have that of a router with proxy ARP. */
    private Optional<String> nodeWith(List<IpAddress> addresses, Collection<SpeakerPod> pods) {
        return pods.stream()
                .filter(pod -> !Collections.disjoint(pod.addresses(), addresses))
                .map(SpeakerPod::node)
                .filter(node -> !group.isLive(node)
                        || group.meta(node).map(MemberMeta::truncated).orElse(true))
                .findFirst();
    }
}
