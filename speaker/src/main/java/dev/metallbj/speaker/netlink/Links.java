package dev.metallbj.speaker.netlink;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable snapshot of the node's interfaces. Two snapshots are equal if nothing relevant changed.
 *
 * @param all the interfaces that are not excluded, sorted by index
 * @param local every local unicast address, with the name of its interface, including excluded interfaces; the kernel
 *     itself may reply for these addresses
 * @param primary the primary IPv4 addresses of each interface, oldest first; see {@link OwnAddresses}
 * @param withIpv4 the names of the interfaces that have any IPv4 address, even a /32 that another interface also has
 */
public record Links(
        List<Link> all, Map<IpAddress, String> local, Map<String, List<IpAddress>> primary, Set<String> withIpv4) {
    /** The value before the first listing. */
    public static final Links NONE = new Links(List.of(), Map.of());

    public Links {
        List<Link> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparingInt(Link::index));
        all = List.copyOf(sorted);
        local = Map.copyOf(local);
        primary = Map.copyOf(primary);
        withIpv4 = Set.copyOf(withIpv4);
    }

    /** Creates a snapshot in which every IPv4 address is primary. */
    public Links(List<Link> all, Map<IpAddress, String> local) {
        this(
                all,
                local,
                local.keySet().stream().filter(IpAddress::isV4).sorted().collect(groupingBy(local::get)),
                local.keySet().stream().filter(IpAddress::isV4).map(local::get).collect(toSet()));
    }

    /** Returns the interfaces on which IPs of the family can be announced, sorted by index. */
    public List<Link> usable(IpFamily family) {
        List<Link> usable = new ArrayList<>(all.size());
        for (Link link : all) {
            if (link.carries(family)) {
                usable.add(link);
            }
        }
        return List.copyOf(usable);
    }

    public Optional<Link> byName(String name) {
        return all.stream().filter(link -> link.name().equals(name)).findFirst();
    }
}
