package dev.metallbj.controller.diagnosis.model;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.text.SpeakerFact;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether a node has a working interface on the network of an IP's clients. That network is the IP's subnet, if
 * any node has or had an interface in it. Otherwise the pool is routed, and any interface may lead to the clients. Not
 * thread-safe.
 */
public final class ClientNetworks {
    /** The kind of problem that a speaker reports for an interface that has carrier, but passes nothing. */
    public static final String UNREACHABLE_KIND = "InterfaceUnreachable";

    /** Why a node cannot reach the clients. */
    public enum Kind {
        DOWN,
        REMOVED,
        UNREACHABLE,
        /** The interface in the subnet works, but the L2Advertisement does not allow it. */
        NOT_ALLOWED,
        /** Every interface of the node is in another subnet. */
        OTHER_SUBNET
    }

    /** The reason, and the interface at fault. Its name is empty for {@link Kind#OTHER_SUBNET}. */
    public record Fault(Kind kind, String interfaceName) {}

    /** The network of an IP: its family, and the node subnets that contain it. There is usually one, or none. */
    public record Network(IpFamily family, List<Cidr> subnets) {}

    private record Key(String node, Network network, List<String> allowed) {}

    private final ClusterSnapshot snapshot;
    private final Map<String, Map<String, Set<NetworkDigest>>> byNodeAndInterface = new HashMap<>();
    private final Set<NetworkDigest> subnets = new HashSet<>();
    private final Map<IpFamily, Set<Integer>> prefixLengths = new EnumMap<>(IpFamily.class);
    private final Map<Key, Optional<Fault>> faults = new HashMap<>();

    public ClientNetworks(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        for (String node : snapshot.speakers().keySet()) {
            Map<String, Set<NetworkDigest>> own = subnetsByInterface(snapshot.report(node));
            byNodeAndInterface.put(node, own);
            own.values().forEach(subnets::addAll);
        }
        subnets.forEach(subnet -> prefixLengths
                .computeIfAbsent(subnet.family(), _ -> new TreeSet<>())
                .add(subnet.prefixLength()));
    }

    /** The election inputs fill in the interfaces that the list of subnets omits, as it does beyond its size limit. */
    private static Map<String, Set<NetworkDigest>> subnetsByInterface(SpeakerReport report) {
        Map<String, Set<NetworkDigest>> own = new TreeMap<>();
        report.usableInterfaces()
                .orElse(List.of())
                .forEach(link -> own.put(link.interfaceName(), Set.copyOf(link.networks())));
        report.subnets()
                .forEach((name, cidrs) -> own.put(
                        name,
                        cidrs.stream()
                                .map(cidr -> NetworkDigest.containing(cidr.base(), cidr.prefixLength()))
                                .collect(Collectors.toSet())));
        return own;
    }

    /** Returns whether every speaker has reported its subnets, so that an IP outside all of them is known to be routed. */
    public boolean knowsAllSubnets() {
        return !subnets.isEmpty()
                && snapshot.speakers().keySet().stream()
                        .allMatch(
                                node -> snapshot.report(node).usableInterfaces().isPresent());
    }

    public Network of(IpAddress ip) {
        return new Network(
                ip.family(),
                prefixLengths.getOrDefault(ip.family(), Set.of()).stream()
                        .filter(length -> subnets.contains(NetworkDigest.containing(ip, length)))
                        .map(length -> Cidr.containing(ip, length))
                        .toList());
    }

    /**
     * Returns the node subnet in which the IP is no host address: the network or broadcast address in IPv4, or the
     * Subnet-Router anycast address in IPv6 (RFC 4291 section 2.6.1). A subnet of two addresses has none of these (RFC
     * 3021 and RFC 6164).
     */
    public Optional<Cidr> reservingSubnet(IpAddress ip) {
        return of(ip).subnets().stream()
                .filter(subnet -> subnet.prefixLength() < 8 * ip.family().byteLength() - 1)
                .filter(subnet ->
                        subnet.base().equals(ip) || (ip.isV4() && subnet.last().equals(ip)))
                .findFirst();
    }

    /** Returns the faults of the nodes that these advertisements select, by node. */
    public Map<String, Fault> faults(List<Layer2Advertisement> advertisements, Network network) {
        Map<String, Fault> byNode = new TreeMap<>();
        snapshot.nodes().forEach((name, node) -> {
            List<List<String>> lists = advertisements.stream()
                    .filter(advertisement -> advertisement.selectsNode(node.labels()))
                    .map(Layer2Advertisement::interfaces)
                    .toList();
            if (!lists.isEmpty()) {
                List<String> allowed = lists.contains(List.<String>of())
                        ? List.of()
                        : lists.stream().flatMap(List::stream).toList();
                fault(name, network, allowed).ifPresent(fault -> byNode.put(name, fault));
            }
        });
        return byNode;
    }

    /**
     * Returns why the node's announcements do not reach the network. Returns empty if they do, or if its report is no
     * evidence of the opposite.
     *
     * @param allowed the interfaces on which the node may announce; empty means all
     */
    public Optional<Fault> fault(String node, Network network, List<String> allowed) {
        return faults.computeIfAbsent(new Key(node, network, allowed), this::judge);
    }

    private Optional<Fault> judge(Key key) {
        SpeakerReport report = snapshot.report(key.node);
        Map<String, Set<NetworkDigest>> own = byNodeAndInterface.getOrDefault(key.node, Map.of());
        Predicate<String> isAllowed = name -> key.allowed.isEmpty() || key.allowed.contains(name);
        List<String> inSubnet = own.keySet().stream()
                .filter(name -> key.network.subnets.stream()
                        .map(subnet -> NetworkDigest.containing(subnet.base(), subnet.prefixLength()))
                        .anyMatch(own.getOrDefault(name, Set.of())::contains))
                .toList();
        if (inSubnet.stream().anyMatch(isAllowed)) {
            return unlessAnyWorks(report, inSubnet.stream().filter(isAllowed).toList());
        }
        // An interface without an address can be on any network.
        boolean isRouted = key.network.subnets.isEmpty();
        List<String> possible = report.links().stream()
                .filter(SpeakerReport.Link::up)
                .map(SpeakerReport.Link::name)
                .filter(isAllowed)
                .filter(name -> isRouted
                        || own.getOrDefault(name, Set.of()).stream()
                                .noneMatch(subnet -> subnet.family() == key.network.family))
                .toList();
        if (isRouted || !possible.isEmpty() || report.links().isEmpty()) {
            return unlessAnyWorks(report, possible);
        }
        return Optional.of(
                inSubnet.isEmpty()
                        ? new Fault(Kind.OTHER_SUBNET, "")
                        : new Fault(Kind.NOT_ALLOWED, inSubnet.getFirst()));
    }

    private static Optional<Fault> unlessAnyWorks(SpeakerReport report, List<String> interfaces) {
        List<Fault> failed = interfaces.stream()
                .flatMap(name -> failure(report, name).map(kind -> new Fault(kind, name)).stream())
                .toList();
        return failed.size() == interfaces.size() ? failed.stream().findFirst() : Optional.empty();
    }

    /**
     * Returns whether the speaker leaves the IP to a working interface in its subnet, and does not reply on this one.
     * The speaker reports its spare ports, but not the IPs for which they are silent.
     *
     * @param advertisements those of the Service, which may name the interface
     */
    public static boolean isSparePort(
            ClusterSnapshot snapshot,
            String node,
            String name,
            IpAddress ip,
            List<Layer2Advertisement> advertisements) {
        SpeakerReport report = snapshot.report(node);
        NodeInfo info = snapshot.nodes().get(node);
        return ip.isV4()
                && info != null
                && report.subjects(SpeakerFact.SPARE_PORT).contains(name)
                && advertisements.stream()
                        .noneMatch(one -> one.interfaces().contains(name) && one.selectsNode(info.labels()))
                && !isInSubnet(report, name, ip)
                && report.subnets().keySet().stream()
                        .anyMatch(other -> isInSubnet(report, other, ip)
                                && failure(report, other).isEmpty());
    }

    private static boolean isInSubnet(SpeakerReport report, String name, IpAddress ip) {
        return report.subnets().getOrDefault(name, Set.of()).stream()
                .anyMatch(subnet -> subnet.range().contains(ip));
    }

    /** Returns how an interface has failed, or empty if it works. */
    public static Optional<Kind> failure(SpeakerReport report, String name) {
        Optional<SpeakerReport.Link> link =
                report.links().stream().filter(one -> one.name().equals(name)).findFirst();
        if (link.isEmpty()) {
            return Optional.of(Kind.REMOVED).filter(_ -> report.subnets().containsKey(name));
        }
        if (!link.get().up()) {
            return Optional.of(Kind.DOWN);
        }
        return report.problems().stream()
                .filter(problem -> problem.kind().equals(UNREACHABLE_KIND)
                        && problem.subject().equals(name))
                .findFirst()
                .map(_ -> Kind.UNREACHABLE);
    }
}
