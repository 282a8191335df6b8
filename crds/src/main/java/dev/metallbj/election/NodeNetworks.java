package dev.metallbj.election;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.NodeReach.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The subnets of all nodes, for looking up those that contain an IP. Immutable. */
final class NodeNetworks {
    static final NodeNetworks NONE = new NodeNetworks(List.of());

    private final Set<NetworkDigest> all = new HashSet<>();
    private final List<Integer> lengthsV4;
    private final List<Integer> lengthsV6;

    NodeNetworks(Collection<NodeReach> nodes) {
        for (NodeReach node : nodes) {
            for (NodeReach.Place place : node.places()) {
                all.addAll(place.networks());
            }
        }
        this.lengthsV4 = lengths(IpFamily.IPV4);
        this.lengthsV6 = lengths(IpFamily.IPV6);
    }

    private List<Integer> lengths(IpFamily family) {
        Set<Integer> lengths = new TreeSet<>();
        for (NetworkDigest network : all) {
            if (network.family() == family) {
                lengths.add(network.prefixLength());
            }
        }
        return List.copyOf(lengths);
    }

    /** Returns the properties of the IP that matter in the election. */
    Kind of(IpAddress address) {
        List<NetworkDigest> networks = new ArrayList<>(1);
        for (int length : address.isV4() ? lengthsV4 : lengthsV6) {
            NetworkDigest network = NetworkDigest.containing(address, length);
            if (all.contains(network)) {
                networks.add(network);
            }
        }
        return new Kind(address.family(), networks);
    }
}
