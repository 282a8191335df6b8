package dev.metallbj.election;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import java.util.List;
import java.util.Set;

/**
 * The IPs that a node's speaker reports it can announce.
 *
 * @param isStarting see {@link Forwarding#STARTING}
 * @param isComplete whether the report is complete; otherwise the node counts as able to announce everything
 * @param interfaces its interfaces that are up
 */
public record NodeReachability(boolean isStarting, boolean isComplete, List<ReachableInterface> interfaces) {
    /**
     * One interface.
     *
     * @param interfaceName its name, as used in advertisements
     * @param families the IP families for which it replies
     * @param networks its subnets
     */
    public record ReachableInterface(String interfaceName, Set<IpFamily> families, List<NetworkDigest> networks) {}

    /** How well a node can announce an IP, from worst to best. */
    enum Fit {
        /** It cannot announce the IP. */
        NONE(0),
        /** It can reply, but requests for the IP may not reach that interface. */
        CAN_REPLY(1),
        /** It has an interface in the IP's subnet. */
        IN_NETWORK(2);

        private final int weight;

        Fit(int weight) {
            this.weight = weight;
        }

        /** Returns the weight that is summed over a Service's IPs. */
        int weight() {
            return weight;
        }
    }

    /**
     * The properties of an IP that matter here. They are usually the same for a whole pool.
     *
     * @param networks the node subnets that contain the IP; usually none or one
     */
    record AddressKind(IpFamily family, List<NetworkDigest> networks) {}

    public NodeReachability {
        interfaces = List.copyOf(interfaces);
    }

    /** Returns a copy that does not count as starting. */
    public NodeReachability started() {
        return isStarting ? new NodeReachability(false, isComplete, interfaces) : this;
    }

    /** Returns how well the node can announce this kind of IP on the allowed interfaces. */
    Fit fit(AddressKind address, Interfaces allowed) {
        if (!isComplete) {
            return address.networks.isEmpty() ? Fit.CAN_REPLY : Fit.IN_NETWORK;
        }
        Fit best = Fit.NONE;
        for (ReachableInterface place : interfaces) {
            if (place.families.contains(address.family) && allowed.contains(place.interfaceName)) {
                best = Fit.CAN_REPLY;
                for (NetworkDigest network : address.networks) {
                    if (place.networks.contains(network)) {
                        return Fit.IN_NETWORK;
                    }
                }
            }
        }
        return best;
    }
}
