package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.membership.GroupSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the IPs that a Service had before a Node reported them. These remain the Service's (behaviour 5.8). Only a
 * speaker that was running at the time knows the order, so speakers gossip it and new ones adopt it. Any other Node
 * address belongs to its Node. Owned by the announcer's loop thread.
 */
final class NodeAddressPrecedence {
    private final SharedAddresses services;
    private final Set<IpAddress> known = new HashSet<>();

    /** The IPs that a Node had before a Service. They are still the Node's if it registers again. */
    private final Set<IpAddress> nodesFirst = new HashSet<>();

    private Set<IpAddress> ofNodes = Set.of();
    private Set<Integer> gossiped = Set.of();

    /** @param services the current Service IPs */
    NodeAddressPrecedence(SharedAddresses services) {
        this.services = services;
    }

    /**
     * Applies a change of the Nodes or speakers.
     *
     * @param present the Nodes' addresses
     */
    void follow(Set<IpAddress> present, GroupSnapshot group) {
        for (IpAddress ip : present) {
            if (!ofNodes.contains(ip) && belongsToService(ip) && !nodesFirst.contains(ip)) {
                known.add(ip);
            }
        }
        ofNodes = present;
        gossiped = group.peers().values().stream()
                .filter(GroupSnapshot.Peer::isLive)
                .flatMap(peer -> peer.meta().stream())
                .flatMap(meta -> meta.servicesFirst().stream())
                .collect(Collectors.toSet());
        removeStale();
    }

    /** Records a Service's IPs. */
    void follow(List<IpAddress> ips) {
        for (IpAddress ip : ips) {
            if (ofNodes.contains(ip) && !known.contains(ip)) {
                // What other speakers gossip is repeated, because they may be gone when the next speaker starts.
                Set<IpAddress> first = !gossiped.isEmpty() && gossiped.contains(digest(ip)) ? known : nodesFirst;
                first.add(ip);
            }
        }
    }

    /** Removes the IPs that no longer belong to both a Service and a Node. Returns whether there were any. */
    boolean removeStale() {
        nodesFirst.removeIf(ip -> !belongsToService(ip));
        return !known.isEmpty() && known.removeIf(ip -> !ofNodes.contains(ip) || !belongsToService(ip));
    }

    /** Returns the digests that this speaker gossips. */
    Set<Integer> known() {
        return known.stream().map(NodeAddressPrecedence::digest).collect(Collectors.toSet());
    }

    /** Returns the digests known to this speaker or to any other. */
    Set<Integer> all() {
        Set<Integer> all = new HashSet<>(gossiped);
        all.addAll(known());
        return all;
    }

    private boolean belongsToService(IpAddress ip) {
        return !services.inOrder(ip).isEmpty();
    }

    private static int digest(IpAddress ip) {
        return NetworkDigest.of(ip).digest();
    }
}
