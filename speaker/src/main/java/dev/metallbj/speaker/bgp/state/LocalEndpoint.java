package dev.metallbj.speaker.bgp.state;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * This node's end of the path to a router.
 *
 * @param address the source address of the connection
 * @param others all addresses of the interface that has the source address, in order of preference
 * @param routerId the source address if it is IPv4, otherwise a stable IPv4 address of its interface
 * @param onLink whether the router is directly connected
 */
public record LocalEndpoint(IpAddress address, List<IpAddress> others, Optional<IpAddress> routerId, boolean onLink) {
    public LocalEndpoint {
        others = List.copyOf(others);
    }

    /** Returns the source address if it is IPv4, otherwise an IPv4 address of its interface. */
    private Optional<IpAddress> v4() {
        return first(IpAddress::isV4);
    }

    /**
     * Returns the next hop for a family (RFC 4271 section 5.1.3, RFC 2545 section 3), or an empty list if there is no
     * suitable address.
     *
     * @param extended whether IPv4 routes may have an IPv6 next hop
     */
    List<IpAddress> nextHop(IpFamily family, boolean extended) {
        if (family == IpFamily.IPV4 && !(extended && (v4().isEmpty() || isLinkLocal(address)))) {
            return v4().stream().toList();
        }
        Optional<IpAddress> linkLocal = first(ip -> onLink && isLinkLocal(ip));
        // On an unnumbered link, routers expect the link-local address in both positions.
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
