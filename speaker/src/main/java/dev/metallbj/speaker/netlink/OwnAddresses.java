package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the addresses that stay on this node. Tools such as kube-vip and keepalived add floating IPs to the same
 * interfaces, and a request from one of those would draw its traffic to this node (RFC 826). Immutable.
 *
 * @param nodeAddresses the InternalIP addresses of this node's Node; empty until it has been read
 */
public record OwnAddresses(Links links, List<IpAddress> nodeAddresses) {
    /** The value before the first listing. */
    public static final OwnAddresses NONE = new OwnAddresses(Links.NONE, List.of());

    public OwnAddresses {
        nodeAddresses = List.copyOf(nodeAddresses);
    }

    /** Returns the IPv4 address from which to send an ARP request, preferably one in the destination's subnet. */
    public Optional<IpAddress> sender(Link link, IpAddress destination) {
        List<IpAddress> ipv4 = stable(link.name()).filter(IpAddress::isV4).toList();
        return ipv4.stream()
                .filter(own -> link.networks().stream()
                        .anyMatch(network ->
                                network.range().contains(own) && network.range().contains(destination)))
                .findFirst()
                .or(() -> ipv4.stream().findFirst());
    }

    /**
     * Returns the address that other speakers probe. It prefers IPv4, because ARP is captured on every interface and
     * NDP only with an IPv6 pool.
     */
    public Optional<IpAddress> probeTarget(Link link) {
        return stable(link.name())
                .filter(IpAddress::isV4)
                .findFirst()
                .or(() -> stable(link.name()).findFirst());
    }

    /**
     * Returns the interface's addresses that stay, the most certain first. IPv6 has no primary addresses, so only the
     * Node's address and the link-local one are known to stay.
     */
    public Stream<IpAddress> stable(String link) {
        Stream<IpAddress> ofNode =
                nodeAddresses.stream().filter(ip -> link.equals(links.local().get(ip)));
        Stream<IpAddress> primary = links.primary().getOrDefault(link, List.of()).stream();
        return Stream.concat(ofNode, Stream.concat(primary, links.byName(link).flatMap(Link::linkLocal).stream()));
    }
}
