package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.network.Gateway;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import dev.metallbj.speaker.netlink.LinkTable;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.speaker.netlink.ReversePathFilter;
import dev.metallbj.speaker.netlink.wire.RouteMessage.AddressState;
import dev.metallbj.speaker.netlink.wire.RouteMessage.LinkState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Replaces rtnetlink: it describes a node's ports to the production speaker. */
final class NodeLinks {
    private static final int IFF_UP_BROADCAST = 0x3;
    private static final int IFF_UP_NOARP = 0x81;
    private static final int ARPHRD_ETHER = 1;
    private static final int LOOSE_MODE = 2;
    private static final int FIRST_INTERFACE_INDEX = 2;
    private static final InterfaceExcludes NO_EXCLUDES = InterfaceExcludes.of(List.of(), _ -> {});

    private final Node node;
    private Links links = Links.NONE;

    NodeLinks(Node node) {
        this.node = node;
        update();
    }

    void update() {
        LinkTable table = new LinkTable(NO_EXCLUDES);
        for (Port port : node.ports()) {
            int index = index(port);
            table.put(new LinkState(
                    index,
                    port.name(),
                    ARPHRD_ETHER,
                    node.isVpn(port) ? IFF_UP_NOARP : IFF_UP_BROADCAST,
                    Optional.of(port.mac()),
                    0,
                    port.hasCarrier(),
                    0,
                    0,
                    "",
                    ""));
            port.segment().floatingIps().forEach(ip -> table.put(new AddressState(index, ip, ip.isV4() ? 32 : 128, 0)));
            table.put(new AddressState(index, port.linkLocal(), 64, 0));
            if (port.hasSubnet()) {
                table.put(new AddressState(index, port.address(IpFamily.IPV4), 24, 0));
                table.put(new AddressState(index, port.address(IpFamily.IPV6), 64, 0));
            }
        }
        links = table.snapshot().links();
    }

    int index(Port port) {
        return FIRST_INTERFACE_INDEX + node.ports().indexOf(port);
    }

    Port port(int index) {
        return node.ports().get(index - FIRST_INTERFACE_INDEX);
    }

    Links current() {
        return links;
    }

    /** The default route, and the {@code rp_filter} that {@link Node#dropsIpv4} implies. */
    static Gateways gateways(Cluster cluster, Node node) {
        Map<String, IpAddress> byInterface = cluster.gateway()
                .map(Gateway::port)
                .map(port -> Map.of(port.name(), port.address(IpFamily.IPV4)))
                .orElse(Map.of());
        Set<IpAddress> ips = Set.copyOf(byInterface.values());
        Map<String, Integer> modes =
                node.ports().stream().filter(node::dropsIpv4).collect(Collectors.toMap(Port::name, _ -> LOOSE_MODE));
        return new Gateways(byInterface, ips, ips, new ReversePathFilter(modes, 0, Map.of()));
    }

    Optional<Carrier> gossipCarrier() {
        Port port = node.managementPort();
        return Optional.of(new Carrier(port.name(), port.hasCarrier(), port.carrierChanges()));
    }
}
