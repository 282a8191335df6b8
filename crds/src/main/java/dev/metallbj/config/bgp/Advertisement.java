package dev.metallbj.config.bgp;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import java.util.List;
import java.util.Set;

/**
 * A {@code BGPAdvertisement}: which pools are announced, from where, to whom, with which attributes.
 *
 * @param pools names of the existing pools that it selects, in whatever way
 * @param nodeSelectors nodes that announce, ORed; empty = every node
 * @param serviceSelectors Services it is for, ORed; empty = every one
 * @param peers names of BGPPeers; empty = every one
 * @param localPref 0 = not set
 * @param communities in their order, each once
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

    public boolean isFor(String peer) {
        return peers.isEmpty() || peers.contains(peer);
    }
}
