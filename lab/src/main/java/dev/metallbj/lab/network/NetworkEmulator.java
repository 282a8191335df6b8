package dev.metallbj.lab.network;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a segment filter, proxy or rewrite ARP and NDP as real networks do. Thread-safe.
 *
 * <p>Filters and rewrites last until {@link NetworkSegment#heal}. The Service IPs must be from {@link #POOL_V4} and
 * {@link #POOL_V6}, which are in the hosts' subnets.
 */
public final class NetworkEmulator {
    /** The IPv4 range that the emulated networks treat as Service IPs. */
    public static final String POOL_V4 = "198.51.100.128-198.51.100.250";

    /** The IPv6 prefix that the emulated networks treat as Service IPs. */
    public static final String POOL_V6 = "2001:db8:51::1:0/112";

    /** Matches an NDP message whose target is in {@link #POOL_V6}. The target starts at byte 8 (RFC 4861 section 4.3). */
    private static final String TARGET_IN_POOL = "@th,64,112 0x20010db800510000000000000001";

    private final NetworkSegment segment;

    public NetworkEmulator(NetworkSegment segment) {
        this.segment = segment;
    }

    /**
     * Lets a node send ARP and IPv6 packets only with its own MAC address, and from its own IPs or the pool. OpenStack,
     * OVN and Proxmox do this, and make no exception for ARP probes from 0.0.0.0.
     */
    public void enablePortSecurity(Host node) {
        AddressPlan.Addresses own = node.addresses();
        String from = from(node);
        segment.partitions()
                .addIngress(List.of(
                        from + "ether saddr != " + own.mac() + " drop",
                        from + "arp saddr ether != " + own.mac() + " drop",
                        from + "arp saddr ip != { " + own.v4() + ", " + POOL_V4 + " } drop",
                        from + "ip6 saddr != { " + own.v6() + ", fe80::/64, " + POOL_V6 + " } drop",
                        from + "icmpv6 type nd-neighbor-advert @th,192,8 2 @th,208,48 != 0x"
                                + own.mac().replace(":", "") + " drop"));
    }

    /** Like {@link #enablePortSecurity}, but also drops ARP from the pool's IPs, as OpenStack does by default. */
    public void enablePortSecurityWithoutPool(Host node) {
        enablePortSecurity(node);
        segment.partitions().addIngress(List.of(from(node) + "arp saddr ip " + POOL_V4 + " drop"));
    }

    /**
     * Does not flood announcements and probes for Service IPs between the nodes, like EVPN with ARP and NDP suppression.
     * Unicast frames pass, and clients receive everything.
     */
    public void suppressFlooding(List<Host> nodes) {
        List<String> rules = new ArrayList<>();
        for (Host sender : nodes) {
            for (Host receiver : nodes) {
                String flooded = "ether saddr " + sender.addresses().mac() + " " + to(receiver) + "@ll,7,1 1 ";
                rules.add(flooded + "arp saddr ip { 0.0.0.0, " + POOL_V4 + " } drop");
                rules.add(flooded + "icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } " + TARGET_IN_POOL
                        + " drop");
            }
        }
        segment.partitions().addEgress(rules);
    }

    /**
     * Gives some of a node's ARP replies another MAC address, as a bond in balance-alb mode does with its second NIC.
     *
     * @param requesters the IPv4 addresses whose requests are answered with that MAC address
     */
    public void balanceArpReplies(Host node, String secondMac, List<String> requesters) {
        segment.partitions()
                .addIngress(List.of(from(node) + "arp operation reply arp daddr ip { " + String.join(", ", requesters)
                        + " } ether saddr set " + secondMac + " arp saddr ether set " + secondMac));
        segment.partitions()
                .addEgress(List.of(to(node) + "ether daddr " + secondMac + " ether daddr set "
                        + node.addresses().mac()));
    }

    /**
     * Turns the Linux bridge's own ARP proxy on or off for a node's port, as an access point does for a station. The
     * bridge learns IPs from gratuitous ARP. It then replies to broadcast and unicast requests with the node's MAC
     * address as the source, whether or not the node is alive.
     */
    public void setAccessPointProxy(Host node, boolean enabled) {
        Namespace bridge = segment.namespace();
        bridge.sysctl("ipv4/conf/" + NetworkSegment.BRIDGE + "/arp_accept", enabled ? "1" : "0");
        bridge.ip(
                "link",
                "set",
                node.port().bridgePort(),
                "type",
                "bridge_slave",
                "proxy_arp_wifi",
                enabled ? "on" : "off");
    }

    /**
     * Connects the nodes with a VXLAN interface that forwards unicast but floods nothing, as Calico configures it.
     *
     * @param number the VXLAN ID, from 1 to 7, which also selects the interfaces' addresses
     */
    public static void addOverlay(List<Host> nodes, String name, int number) {
        KernelFeature.require(KernelFeature.VXLAN);
        for (int i = 0; i < nodes.size(); i++) {
            Host node = nodes.get(i);
            node.namespace()
                    .ipBatch(List.of(
                            "link add %s address %s type vxlan id %d local %s dev eth0 dstport 4789 nolearning"
                                    .formatted(
                                            name,
                                            overlayMac(number, i),
                                            number,
                                            node.addresses().v4()),
                            "addr add 192.0.2.%d/32 dev %s".formatted(32 * number + i, name),
                            "link set " + name + " up"));
            for (int peer = 0; peer < nodes.size(); peer++) {
                if (peer != i) {
                    Commands.run(
                            "bridge",
                            "-n",
                            node.namespace().name(),
                            "fdb",
                            "add",
                            overlayMac(number, peer),
                            "dev",
                            name,
                            "dst",
                            nodes.get(peer).addresses().v4());
                }
            }
        }
    }

    private static String overlayMac(int number, int node) {
        return "66:00:00:00:%02x:%02x".formatted(number, node);
    }

    private static String from(Host node) {
        return "iifname \"" + node.port().bridgePort() + "\" ";
    }

    private static String to(Host node) {
        return "oifname \"" + node.port().bridgePort() + "\" ";
    }
}
