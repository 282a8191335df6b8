package dev.metallbj.config.bgp;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import java.util.List;
import java.util.Set;

/**
 * A validated {@code BGPAdvertisement}: the pools to announce, the nodes and peers involved, and the route attributes.
 *
 * @param pools the names of the existing pools that it selects by name or by label
 * @param nodeSelectors a node must match one of them; if empty, all nodes match
 * @param serviceSelectors a Service must match one of them; if empty, all Services match
 * @param peers the names of the BGPPeers; if empty, all peers match
 * @param localPref the local preference, or 0 if it is not set
 * @param asPathPrepend the number of additional copies of the local ASN in the AS path, or 0 if it is not set
 * @param communities sorted and without duplicates
 */
public record Advertisement(
        String name,
        Set<String> pools,
        List<LabelSelector> nodeSelectors,
        List<LabelSelector> serviceSelectors,
        Set<String> peers,
        int aggregationLength,
        int aggregationLengthV6,
        long localPref,
        int asPathPrepend,
        List<CommunityValue> communities) {
    public Advertisement {
        pools = Set.copyOf(pools);
        nodeSelectors = List.copyOf(nodeSelectors);
        serviceSelectors = List.copyOf(serviceSelectors);
        peers = Set.copyOf(peers);
        communities = communities.stream().distinct().sorted().toList();
    }

    public int prefixLength(IpFamily family) {
        return family == IpFamily.IPV4 ? aggregationLength : aggregationLengthV6;
    }

    /** Returns whether the aggregate routes are larger than the range's largest CIDR block. */
    public boolean exceeds(IpRange range) {
        return prefixLength(range.family()) < range.shortestPrefix();
    }

    public boolean isFor(String peer) {
        return peers.isEmpty() || peers.contains(peer);
    }
}
