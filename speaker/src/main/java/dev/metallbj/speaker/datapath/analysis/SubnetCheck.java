package dev.metallbj.speaker.datapath.analysis;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds Services that this node announces although only other nodes are in the subnet of their IP. ARP and NDP requests
 * for such an IP do not reach this node. An IP in no node's subnet is not reported, because a router may have a route
 * for it.
 */
public final class SubnetCheck {
    private SubnetCheck() {}

    /**
     * Returns one finding for each affected Service, with its namespace/name as the subject.
     *
     * @param node the name of this node
     * @param announced the IPs of each Service that this node announces
     * @param otherSubnets the subnets that only other nodes have an address in, each with the name of one such node
     * @param routes this node's routes
     */
    public static List<Finding> check(
            String node,
            Map<String, List<IpAddress>> announced,
            Map<NetworkDigest, String> otherSubnets,
            KernelRoutes routes) {
        Map<IpFamily, Set<Integer>> prefixLengths = otherSubnets.keySet().stream()
                .collect(Collectors.groupingBy(
                        NetworkDigest::family, Collectors.mapping(NetworkDigest::prefixLength, Collectors.toSet())));
        List<Finding> findings = new ArrayList<>();
        new TreeMap<>(announced)
                .forEach((service, ips) -> ips.stream()
                        .flatMap(ip -> prefixLengths.getOrDefault(ip.family(), Set.of()).stream()
                                .flatMap(length ->
                                        Optional.ofNullable(otherSubnets.get(NetworkDigest.containing(ip, length)))
                                                .filter(_ -> routes.interfacesOnLinkWith(ip)
                                                        .isEmpty())
                                                .map(other -> finding(node, service, ip, length, other))
                                                .stream()))
                        .findFirst()
                        .ifPresent(findings::add));
        return findings;
    }

    private static Finding finding(String node, String service, IpAddress ip, int prefixLength, String otherNode) {
        return new Finding(
                Risk.OUTSIDE_SUBNET,
                service,
                "node \"" + node + "\" announces " + ip + " but is not in its subnet "
                        + Cidr.containing(ip, prefixLength)
                        + ", so requests from clients in that subnet probably do not reach it",
                "Run the Service's Pods on a node in that subnet, such as " + otherNode
                        + ", set externalTrafficPolicy: Cluster (which hides the clients' addresses from the Pods), or check the nodeSelectors of the L2Advertisement");
    }
}
