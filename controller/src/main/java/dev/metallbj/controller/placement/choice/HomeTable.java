package dev.metallbj.controller.placement.choice;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks the home node of each IP and the number of IPs on each node. A shared IP counts once. */
public final class HomeTable {

    /** A home node. All its IPs share one name string. */
    private static final class Host {
        private final String name;
        private int addresses;

        Host(String name) {
            this.name = name;
        }
    }

    private final Map<IpAddress, Host> homes = new HashMap<>();
    private final Map<String, Host> hosts = new HashMap<>();

    /** Returns the home node of the first of these IPs that has one. */
    public Optional<String> of(Collection<IpAddress> addresses) {
        for (IpAddress address : addresses) {
            Host home = homes.get(address);
            if (home != null) {
                return Optional.of(home.name);
            }
        }
        return Optional.empty();
    }

    /** Makes this node the home node of all these IPs. */
    public void put(Collection<IpAddress> addresses, String node) {
        for (IpAddress address : addresses) {
            remove(address);
            Host host = hosts.computeIfAbsent(node, Host::new);
            host.addresses++;
            homes.put(address, host);
        }
    }

    /** Forgets an IP that is no longer assigned. */
    public void remove(IpAddress address) {
        Host before = homes.remove(address);
        if (before != null && --before.addresses == 0) {
            hosts.remove(before.name);
        }
    }

    /** Returns the number of IPs whose home node this is. */
    public int count(String node) {
        Host host = hosts.get(node);
        return host == null ? 0 : host.addresses;
    }

    /**
     * Returns the node that is home to the fewest other IPs. Ties go to {@code present}, and then to the election hash
     * (behaviour 5.5). The hash favors no node, and mostly agrees with speakers that do not use home nodes.
     *
     * @param candidates node names, without duplicates
     * @param addresses one or more IPs that need a common home node; their current one is not counted
     * @param present the node that announces them now
     * @return empty if there are no candidates
     */
    public Optional<String> leastLoaded(List<String> candidates, List<IpAddress> addresses, Optional<String> present) {
        List<String> own = homes(addresses);
        List<String> tied = new ArrayList<>();
        int fewest = Integer.MAX_VALUE;
        for (String node : candidates) {
            int others = count(node) - (own.isEmpty() ? 0 : Collections.frequency(own, node));
            if (others < fewest) {
                tied.clear();
                fewest = others;
            }
            if (others == fewest) {
                tied.add(node);
            }
        }
        return present.filter(tied::contains).or(() -> NodeOrder.lowestHash(addresses.getFirst(), tied));
    }

    private List<String> homes(List<IpAddress> addresses) {
        List<String> names = new ArrayList<>(2);
        for (IpAddress address : addresses) {
            Host home = homes.get(address);
            if (home != null) {
                names.add(home.name);
            }
        }
        return names;
    }
}
