package dev.metallbj.speaker.netlink;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.election.Interfaces;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The interfaces that must not attract clients (behaviour 6.3). Unless {@code rp_filter} is 0, Linux drops every IPv4
 * packet that arrives on an interface without an address or a route. Immutable.
 *
 * @param names the interfaces that have neither an IPv4 address nor an IPv4 route
 * @param subnets the IPv4 subnets of the working interfaces
 */
public record SparePorts(Set<String> names, List<IpRange> subnets) {
    /** The value for a node on which every interface has an address or a route, or none has an IPv4 subnet. */
    public static final SparePorts NONE = new SparePorts(Set.of(), List.of());

    public SparePorts {
        names = Set.copyOf(names);
        subnets = List.copyOf(subnets);
    }

    /**
     * Finds the spare ports.
     *
     * @param open the interfaces on which the speaker replies to ARP
     * @param configured the names of the interfaces that have an IPv4 address or route
     * @param failed the names of the interfaces that pass nothing although they have carrier
     */
    public static SparePorts find(Collection<Link> open, Set<String> configured, Set<String> failed) {
        List<String> names = open.stream()
                .filter(link -> !link.hasIpv4Subnet() && !configured.contains(link.name()))
                .map(Link::name)
                .toList();
        if (names.isEmpty()) {
            return NONE;
        }
        List<IpRange> subnets = open.stream()
                .filter(link -> !failed.contains(link.name()))
                .flatMap(link -> link.networks().stream())
                .filter(network -> network.base().isV4())
                .map(Cidr::range)
                .toList();
        return subnets.isEmpty() ? NONE : new SparePorts(Set.copyOf(names), subnets);
    }

    /**
     * Returns whether the IP is left to another interface, which is in its subnet. Does not allocate.
     *
     * @param allowed the interfaces that the IP's advertisements allow
     */
    public boolean excludes(String interfaceName, IpAddress ip, Interfaces allowed) {
        if (!names.contains(interfaceName) || !allowed.isImplicit(interfaceName)) {
            return false;
        }
        for (int i = 0; i < subnets.size(); i++) {
            if (subnets.get(i).contains(ip)) {
                return true;
            }
        }
        return false;
    }
}
