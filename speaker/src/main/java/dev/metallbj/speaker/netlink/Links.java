package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An immutable snapshot of the node's interfaces. Two snapshots are equal if nothing relevant changed.
 *
 * @param all the interfaces that are not excluded, sorted by index
 * @param local every local unicast address, with the name of its interface, including excluded interfaces; the kernel
 *     itself may reply for these addresses
 */
public record Links(List<Link> all, Map<IpAddress, String> local) {
    /** The value before the first listing. */
    public static final Links NONE = new Links(List.of(), Map.of());

    public Links {
        List<Link> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparingInt(Link::index));
        all = List.copyOf(sorted);
        local = Map.copyOf(local);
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
