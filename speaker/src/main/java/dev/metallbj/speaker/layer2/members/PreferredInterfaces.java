package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.speaker.netlink.Link;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Finds the interfaces that other speakers most need to know about. Pure. */
final class PreferredInterfaces {
    private PreferredInterfaces() {}

    /**
     * Returns the names of the gossip interface, of the interfaces in a pool's subnet, and of those that an
     * L2Advertisement lists, in that order.
     */
    static List<String> of(Collection<Link> links, String gossipInterface, Config config) {
        return Stream.of(
                        links.stream().filter(link -> link.name().equals(gossipInterface)),
                        links.stream().filter(link -> isInPoolSubnet(link, config)),
                        links.stream().filter(link -> isListed(link, config)))
                .flatMap(group -> group.map(Link::name))
                .distinct()
                .toList();
    }

    private static boolean isInPoolSubnet(Link link, Config config) {
        return link.networks().stream()
                .map(Cidr::range)
                .anyMatch(subnet -> config.pools().stream()
                        .flatMap(pool -> pool.ranges().stream())
                        .anyMatch(subnet::overlaps));
    }

    private static boolean isListed(Link link, Config config) {
        return config.advertisements().stream()
                .anyMatch(advertisement -> advertisement.interfaces().contains(link.name()));
    }
}
