package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * This node's end of the way to a router.
 *
 * @param address that the connection comes from
 * @param others the addresses of the interface that has it
 * @param onLink whether no other router is between
 */
public record LocalEndpoint(IpAddress address, List<IpAddress> others, boolean onLink) {
    public LocalEndpoint {
        others = List.copyOf(others);
    }

    /** The connection's own IPv4 address, or else one of its interface. */
    Optional<IpAddress> v4() {
        return first(IpAddress::isV4);
    }

    /**
     * Where the router is to send traffic of a family (RFC 4271 section 5.1.3, RFC 2545 section 3); none if this end has no address for it.
     *
     * @param extended whether IPv4 routes may have an IPv6 next hop
     */
    List<IpAddress> nextHop(IpFamily family, boolean extended) {
        if (family == IpFamily.IPV4 && !(extended && (v4().isEmpty() || isLinkLocal(address)))) {
            return v4().stream().toList();
        }
        Optional<IpAddress> linkLocal = first(ip -> onLink && isLinkLocal(ip));
        // On an unnumbered link routers expect the link-local address in both places.
        Optional<IpAddress> global = first(ip -> !ip.isV4() && !isLinkLocal(ip)).or(() -> linkLocal);
        return Stream.concat(global.stream(), linkLocal.stream()).toList();
    }

    private Optional<IpAddress> first(Predicate<IpAddress> wanted) {
        return Stream.concat(Stream.of(address), others.stream()).filter(wanted).findFirst();
    }

    private static boolean isLinkLocal(IpAddress ip) {
        return ip.high() >>> 54 == 0xfe80 >>> 6;
    }
}
