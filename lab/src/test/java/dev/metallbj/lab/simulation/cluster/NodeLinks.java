package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.network.Gateway;
import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Replaces rtnetlink: it describes a node's ports to the production speaker. */
final class NodeLinks {
    private static final int IFF_UP_BROADCAST = 0x3;
    private static final int FIRST_INTERFACE_INDEX = 2;

    private final Node node;
    private Links links = Links.NONE;

    NodeLinks(Node node) {
        this.node = node;
        update();
    }

    void update() {
        List<Link> all = new ArrayList<>();
        Map<IpAddress, String> local = new HashMap<>();
        for (Port port : node.ports()) {
            IpAddress ipv4 = port.address(IpFamily.IPV4);
            IpAddress ipv6 = port.address(IpFamily.IPV6);
            all.add(new Link(
                    index(port),
                    port.name(),
                    port.mac(),
                    IFF_UP_BROADCAST,
                    port.hasCarrier(),
                    false,
                    true,
                    Optional.of(port.linkLocal()),
                    Set.of(Cidr.containing(ipv4, 24), Cidr.containing(ipv6, 64))));
            local.put(ipv4, port.name());
            local.put(ipv6, port.name());
        }
        links = new Links(all, local);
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

    /** The default route. */
    Map<String, IpAddress> gateways(Cluster cluster) {
        return cluster.gateway()
                .map(Gateway::port)
                .map(port -> Map.of(port.name(), port.address(IpFamily.IPV4)))
                .orElse(Map.of());
    }

    Optional<Carrier> gossipCarrier() {
        Port port = node.managementPort();
        return Optional.of(new Carrier(port.name(), port.hasCarrier(), port.carrierChanges()));
    }
}
