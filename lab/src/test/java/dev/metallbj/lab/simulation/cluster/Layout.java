package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpFamily;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The shape of a simulated cluster. Gossip, the API server and the Node addresses are always on eth0.
 *
 * @param services each has one IP of each family
 * @param localServices how many of them have {@code externalTrafficPolicy: Local}
 * @param olderSpeakers how many nodes, counted from the last, run a speaker that knows only {@code olderRules}
 */
public record Layout(
        int nodes,
        int services,
        int localServices,
        List<IpFamily> families,
        Set<Option> options,
        int olderSpeakers,
        int olderRules) {
    /** Differences from one flat network and default flags. */
    public enum Option {
        /** The pool and the clients are on eth1. */
        TWO_NETWORKS,
        /** The L2Advertisement lists the pool's interface. Otherwise speakers announce on all interfaces. */
        NAMED_INTERFACE,
        /** The switch of eth1 forwards nothing between nodes. */
        ISOLATED_PORTS,
        /** The switches drop stand-in replies. */
        ARP_INSPECTION,
        /** {@code --stand-in=0}. */
        NO_STAND_IN
    }

    /** Current speakers, with three Services for each node. */
    public static Layout of(int nodes, IpFamily family, Option... options) {
        return new Layout(nodes, 3 * nodes, 0, List.of(family), new TreeSet<>(List.of(options)), 0, 0);
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    @Override
    public String toString() {
        return nodes + " nodes, " + services + " Services (" + localServices + " Local), " + families + " " + options
                + (olderSpeakers > 0 ? ", last " + olderSpeakers + " with rule set " + olderRules : "");
    }
}
