package dev.metallbj.election;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import java.util.List;
import java.util.Set;

/**
 * The IPs that a node's speaker reports it can announce.
 *
 * @param isStarting whether its Node has not been Ready since the speaker started
 * @param isWhole whether the report is complete; otherwise the node counts as able to announce everything
 * @param places its interfaces that are up
 */
public record NodeReach(boolean isStarting, boolean isWhole, List<Place> places) {
    /**
     * One interface.
     *
     * @param interfaceName its name, as used in advertisements
     * @param families the IP families for which it replies
     * @param networks its subnets
     */
    public record Place(String interfaceName, Set<IpFamily> families, List<NetworkDigest> networks) {}

    /** How well a node can announce an IP, from worst to best. */
    enum Fit {
        /** It cannot announce the IP. */
        NONE(0),
        /** It can reply, but requests for the IP may not reach that interface. */
        ANSWERS(1),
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
    record Kind(IpFamily family, List<NetworkDigest> networks) {}

    public NodeReach {
        places = List.copyOf(places);
    }

    /** Returns a copy that does not count as starting. */
    public NodeReach started() {
        return isStarting ? new NodeReach(false, isWhole, places) : this;
    }

    /** Returns how well the node can announce this kind of IP on the allowed interfaces. */
    Fit fit(Kind address, Interfaces allowed) {
        if (!isWhole) {
            return address.networks.isEmpty() ? Fit.ANSWERS : Fit.IN_NETWORK;
        }
        Fit best = Fit.NONE;
        for (Place place : places) {
            if (place.families.contains(address.family) && allowed.contains(place.interfaceName)) {
                best = Fit.ANSWERS;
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
