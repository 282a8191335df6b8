package dev.metallbj.lab.simulation.network;

import java.util.Set;

/** What the switch does with the ARP and NDP frames that enter a port and have all of these traits. */
public record FrameRule(Action action, Set<Trait> traits) {
    /** The alternatives to forwarding a frame unchanged. */
    public enum Action {
        DROP,
        /** Forwards the frame to the clients and the gateway, but not to nodes. */
        HIDE,
        /**
         * Replies to a request on behalf of the host that last used the address, with that host's MAC address as the
         * source. Requests for unknown addresses are forwarded.
         */
        PROXY,
        /** Replaces the port's MAC address with a second one that also leads to it, as a balance-alb bond does. */
        REWRITE
    }

    /** Each frame has one operation, one kind of destination and one kind of sender IP. */
    public enum Trait {
        REQUEST,
        REPLY,
        ANNOUNCEMENT,
        UNICAST,
        /** Includes multicast. */
        BROADCAST,
        /** The sender IP belongs to one of the host's interfaces. */
        FROM_OWN,
        FROM_POOL,
        /** The sender IP is 0.0.0.0 or {@code ::}. */
        FROM_NONE,
        FROM_OTHER
    }
}
