package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.Neighbors;
import dev.metallbj.speaker.layer2.standin.SegmentLocator;
import dev.metallbj.speaker.layer2.standin.SpoofCheckFrame;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Link;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locates other nodes for stand-ins. Two interfaces are on the same segment if one has heard the other, or if they have
 * addresses in the same subnet. Owned by the announcer's loop thread.
 */
final class NodeSegmentLocator implements SegmentLocator {
    private static final int MAX_WITNESSES = 3;

    private final ClusterView cluster;
    private final Neighbors neighbors;
    private final Supplier<Collection<ServiceState>> services;
    private Optional<NodeSnapshot> nodes = Optional.empty();
    private GroupSnapshot group = GroupSnapshot.OFF;
    private OpenInterfaces open = OpenInterfaces.NONE;
    private Set<Link> links = Set.of();

    NodeSegmentLocator(ClusterView cluster, Neighbors neighbors, Supplier<Collection<ServiceState>> services) {
        this.cluster = cluster;
        this.neighbors = neighbors;
        this.services = services;
    }

    void follow(NodeSnapshot current) {
        nodes = Optional.of(current);
    }

    void follow(GroupSnapshot currentGroup, OpenInterfaces currentInterfaces) {
        group = currentGroup;
        open = currentInterfaces;
        links = open.byFamily().values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    /** Returns the interfaces that are open for any IP family. */
    Set<Link> links() {
        return links;
    }

    @Override
    public Map<String, MacAddress> macs(String node) {
        Map<String, MacAddress> macs = new HashMap<>();
        links.forEach(link -> mac(node, link).ifPresent(mac -> macs.put(link.name(), mac)));
        return macs;
    }

    private Optional<MacAddress> mac(String node, Link link) {
        Set<NetworkDigest> networks = link.networks().stream()
                .map(network -> NetworkDigest.containing(network.base(), network.prefixLength()))
                .collect(Collectors.toSet());
        return neighbors
                .mac(node, link.name())
                .or(() -> interfaces(node)
                        .filter(each -> each.reach().stream()
                                .flatMap(reach -> reach.networks().stream())
                                .anyMatch(networks::contains))
                        .map(MemberMeta.Interface::mac)
                        .findFirst());
    }

    private Stream<MemberMeta.Interface> interfaces(String node) {
        return neighbors.meta(node).stream().flatMap(meta -> meta.interfaces().stream());
    }

    @Override
    public Optional<IpAddress> address(String node, String interfaceName) {
        Optional<MacAddress> mac = Optional.ofNullable(macs(node).get(interfaceName));
        Stream<IpAddress> nodeAddresses = nodes.flatMap(snapshot -> snapshot.node(node)).stream()
                .flatMap(view -> view.addresses().stream())
                .filter(ip -> link(ip.family(), interfaceName)
                        .filter(link -> isInSubnet(ip, link))
                        .isPresent());
        Stream<IpAddress> gossiped = interfaces(node)
                .filter(each -> mac.filter(each.mac()::equals).isPresent())
                .flatMap(each -> each.address().stream())
                .filter(ip -> link(ip.family(), interfaceName).isPresent());
        return Stream.concat(nodeAddresses, gossiped).findFirst();
    }

    private Optional<Link> link(IpFamily family, String interfaceName) {
        return open.of(family).stream()
                .filter(link -> link.name().equals(interfaceName))
                .findFirst();
    }

    private static boolean isInSubnet(IpAddress ip, Link link) {
        return link.networks().stream().anyMatch(network -> network.range().contains(ip));
    }

    @Override
    public List<MacAddress> witnesses(String interfaceName) {
        return group.live().stream()
                .flatMap(node -> Stream.ofNullable(macs(node).get(interfaceName)))
                .limit(MAX_WITNESSES)
                .toList();
    }

    @Override
    public Optional<SpoofCheckFrame> sample(String interfaceName) {
        Map<String, Optional<MacAddress>> known = new HashMap<>();
        for (ServiceState service : services.get()) {
            if (neighbors.isLive(service.leader)) {
                Optional<MacAddress> mac = known.computeIfAbsent(
                        service.leader, node -> Optional.ofNullable(macs(node).get(interfaceName)));
                if (mac.isPresent()) {
                    return Optional.of(new SpoofCheckFrame(service.order.ip(), mac.get(), interfaceName, mac.get()));
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean isReady(String node) {
        return cluster.isReady(node);
    }
}
