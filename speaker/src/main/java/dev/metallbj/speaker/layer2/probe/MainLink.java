package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes the main link, which is the gossip interface, from a second port on its switch (behaviour 7.10). Owned by
 * the announcer's loop thread.
 */
public final class MainLink {
    /** Which of its node's interfaces a frame has come from. */
    enum Origin {
        MAIN_LINK,
        SECOND_PORT,
        UNKNOWN
    }

    private final String self;
    private final Segments segments;

    /** A network manager may remove the addresses when the link fails, so these outlast them. */
    private final Set<Cidr> subnets = new HashSet<>();

    private String name = "";

    MainLink(String self, Segments segments) {
        this.self = self;
        this.segments = segments;
    }

    /** Applies a change of the interfaces. */
    public void follow(String gossipInterface, Links links) {
        Optional<Link> link = links.byName(gossipInterface);
        boolean isConfigured = mainAddress(self)
                .filter(ip -> gossipInterface.equals(links.local().get(ip)))
                .isPresent();
        if (!gossipInterface.equals(name)
                || isConfigured && link.filter(Link::isUp).isPresent()) {
            subnets.clear();
        }
        name = gossipInterface;
        link.ifPresent(present -> subnets.addAll(present.networks()));
    }

    /** Returns the name of the main link, or the empty string if it is not known. */
    public String name() {
        return name;
    }

    boolean isOpen() {
        return segments.links().containsKey(name);
    }

    /** Returns where a frame of the node's speaker has come from. */
    Origin origin(ProofFrame.Received frame, String node) {
        List<IpAddress> addresses =
                segments.nodeAddresses(node).stream().filter(this::isInSubnet).toList();
        List<MemberMeta.Interface> listed = segments.interfacesOf(node);
        Optional<MacAddress> main = addresses.stream()
                .flatMap(ip -> listed.stream().filter(each -> each.address().equals(Optional.of(ip))))
                .map(MemberMeta.Interface::mac)
                .findFirst();
        if (main.isEmpty() && !listed.isEmpty()) {
            // Its main link is down or excluded, or has a new address. Only a port in its subnet can be that link.
            boolean isInOtherSubnet = mainAddress(node).filter(addresses::contains).stream()
                    .anyMatch(ip -> Segments.lacksSubnetOf(ip, frame.source(), listed));
            return isInOtherSubnet ? Origin.SECOND_PORT : Origin.UNKNOWN;
        }
        // The MAC address comes first, because DHCP can change the node's IP address.
        boolean hasMainMac = main.equals(Optional.of(frame.source()));
        if (listed.stream().filter(each -> each.mac().equals(frame.source())).count() == 1) {
            return hasMainMac ? Origin.MAIN_LINK : Origin.SECOND_PORT;
        }
        // The IPv4 address needs no metadata, and also distinguishes VLANs that share a MAC address.
        if (addresses.contains(frame.senderIp())) {
            return Origin.MAIN_LINK;
        }
        return hasMainMac || addresses.stream().noneMatch(IpAddress::isV4) ? Origin.UNKNOWN : Origin.SECOND_PORT;
    }

    /** Returns whether the replies to the IPs' clients presumably leave through the main link. */
    public boolean carries(List<IpAddress> ips, Interfaces allowed) {
        List<Link> ports = segments.links().values().stream()
                .filter(port -> !port.name().equals(name) && allowed.contains(port.name()))
                .toList();
        return (allowed.contains(name)
                        || ports.stream().anyMatch(port -> !Collections.disjoint(port.networks(), subnets)))
                && (ips.stream().anyMatch(this::isInSubnet)
                        || ips.stream().noneMatch(ip -> isInOwnSubnetOf(ports, ip)));
    }

    private boolean isInOwnSubnetOf(List<Link> ports, IpAddress ip) {
        return ports.stream().anyMatch(port -> Segments.isInSubnet(ip, port) && !resembles(port));
    }

    /** Returns whether other speakers could take the port for the main link, because it is in the Node address's subnet. */
    boolean resembles(Link port) {
        return mainAddress(self).filter(ip -> Segments.isInSubnet(ip, port)).isPresent();
    }

    private Optional<IpAddress> mainAddress(String node) {
        return segments.nodeAddresses(node).stream().findFirst();
    }

    private boolean isInSubnet(IpAddress ip) {
        return subnets.stream().anyMatch(network -> network.range().contains(ip));
    }
}
