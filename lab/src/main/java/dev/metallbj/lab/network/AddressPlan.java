package dev.metallbj.lab.network;

import java.util.List;

/**
 * Assigns addresses to the hosts on a segment. It uses only documentation ranges (RFC 5737, RFC 3849), so a frame that
 * escaped from the lab could not reach a real host.
 *
 * <p>Hosts are in 198.51.100.0/24 and 2001:db8:51::/64. The pool ranges are on-link for every host, as in a real layer
 * 2 deployment, so hosts resolve Service IPs with ARP or NDP.
 */
public final class AddressPlan {
    /** Prefixes for IPAddressPools. No host gets an address from them by default. */
    public static final List<String> POOL_PREFIXES = List.of("192.0.2.0/24", "203.0.113.0/24", "2001:db8:100::/64");

    /** The addresses of the bridge, where the API server listens and the controller runs. */
    public static final Addresses CONTROL_PLANE = host(1);

    /** The sender IP of the lab's own ARP probes. No host has this address. */
    public static final String PROBE_SENDER = "198.51.100.254";

    /** The source IP of the lab's own neighbor solicitations. No host has this address. */
    public static final String PROBE_SENDER_V6 = "2001:db8:51::254";

    /** The maximum number of nodes. */
    public static final int MAX_NODES = 20;

    private static final int FIRST_NODE_NUMBER = 11;
    private static final int FIRST_CLIENT_NUMBER = 101;
    // The distance between the host numbers of a node's interfaces. All of them stay below the first client's number.
    private static final int INTERFACE_STRIDE = MAX_NODES;

    private AddressPlan() {}

    /**
     * The addresses of one interface, without prefix length.
     *
     * @param v4 in 198.51.100.0/24; empty on a segment without IPv4
     * @param v6 in 2001:db8:51::/64; its last group has the same decimal digits as the last byte of {@code v4}
     * @param mac a locally administered address that contains the IPv4 address
     */
    public record Addresses(String v4, String v6, String mac) {
        /** Returns the IPs in the order in which a kubelet reports them: IPv4 first, if there is one. */
        public List<String> ips() {
            return v4.isEmpty() ? List.of(v6) : List.of(v4, v6);
        }

        /** Returns the primary IP. */
        public String ip() {
            return ips().getFirst();
        }

        Addresses withoutV4() {
            return new Addresses("", v6, mac);
        }
    }

    /**
     * Returns the addresses of one of a node's interfaces.
     *
     * @param index from 0, below {@link #MAX_NODES}
     * @param interfaceIndex from 0 to 3
     */
    public static Addresses node(int index, int interfaceIndex) {
        if (index < 0 || index >= MAX_NODES || interfaceIndex < 0 || interfaceIndex > 3) {
            throw new IllegalArgumentException("a segment has room for " + MAX_NODES
                    + " nodes with up to 4 interfaces, not for interface " + interfaceIndex + " of node " + index);
        }
        return host(FIRST_NODE_NUMBER + index + interfaceIndex * INTERFACE_STRIDE);
    }

    /**
     * Returns the addresses of a client.
     *
     * @param index from 0 to 99
     */
    public static Addresses client(int index) {
        if (index < 0 || index > 99) {
            throw new IllegalArgumentException("a segment has room for 100 clients, not for client " + index);
        }
        return host(FIRST_CLIENT_NUMBER + index);
    }

    private static Addresses host(int number) {
        return new Addresses("198.51.100." + number, "2001:db8:51::" + number, "02:00:c6:33:64:%02x".formatted(number));
    }
}
