package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.speaker.membership.FailoverTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The shape of a simulated cluster. Gossip, the API server and the Node addresses are always on eth0.
 *
 * @param services each has one IP of each family
 * @param localServices how many of them have {@code externalTrafficPolicy: Local}
 */
public record Layout(int nodes, int services, int localServices, List<IpFamily> families, Set<Option> options) {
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
        NO_STAND_IN,
        /** {@code --failover-time=4s} on the nodes with odd numbers. */
        SLOW_FAILOVER,
        /** {@code --failover-time=100ms} on all nodes but the first, unless they have a longer one. */
        FAST_FAILOVER,
        /** The clients' segment has no gateway. With two networks, the gateway is on eth0 instead. */
        NO_GATEWAY,
        /** The nodes also have eth2. */
        STORAGE_NETWORK,
        /** The nodes also have vxlan0. */
        OVERLAY,
        /** The nodes also have br0. */
        LOCAL_BRIDGE,
        /** Each node has a second interface, eth3, on the clients' segment. */
        SECOND_NIC,
        /** A node's networks are VLANs of one NIC, with one MAC address. Only the clients' VLAN has ARP inspection. */
        SHARED_MAC,
        /** The nodes have only link-local addresses on eth1, so their gateway is on eth0. */
        NO_ADDRESS,
        /** Another tool has left the same floating IPs on every interface of every node. */
        FLOATING_IP,
        /** Each Service with {@code externalTrafficPolicy: Cluster} has one or two Pods, instead of one on every node. */
        FEW_PODS,
        /** The only API server runs on n1, instead of on a host of its own. */
        API_ON_NODE,
        /** The first Service shares its IPs with one more. Both are {@code Local}, and have one node in common. */
        SHARED_IP,
        /** No unrelated object changes. Otherwise one does every second, which shows a speaker that its view is outdated. */
        IDLE,
        /** eth0 is a VPN, which carries neither ARP nor NDP. Needs {@link #TWO_NETWORKS}. */
        VPN,
        /** The last node has no speaker, and runs the only Pod of each {@code Cluster} Service. */
        NODE_WITHOUT_SPEAKER,
        /** Like {@link #SECOND_NIC}, but eth3 has only a link-local address, and {@code rp_filter=2}. */
        SPARE_PORT,
        /** Like {@link #SECOND_NIC}, but eth3 has its addresses in a storage subnet. */
        STORAGE_PORT,
        /** Only n1 has eth3. */
        ONE_SECOND_PORT,
        /** The routes prefer eth3, so a node sends its gossip and its replies to clients there. It receives gossip on eth0. */
        SECOND_PORT_ROUTES,
        /** All nodes are virtual machines, whose default failover time is 3 s. */
        VIRTUAL,
        /** Only the nodes with odd numbers are virtual machines. */
        HALF_VIRTUAL
    }

    /** Whether the node with this number has eth3. */
    public boolean hasSecondPort(int node) {
        return (has(Option.SECOND_NIC) || has(Option.SPARE_PORT) || has(Option.STORAGE_PORT))
                && (node == 1 || !has(Option.ONE_SECOND_PORT));
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    public Layout with(List<IpFamily> newFamilies, Set<Option> newOptions) {
        return new Layout(nodes, services, localServices, newFamilies, newOptions);
    }

    /** Whether the node with this number runs a speaker. */
    boolean hasSpeaker(int node) {
        return node < nodes || !has(Option.NODE_WITHOUT_SPEAKER);
    }

    /** The {@code --failover-time} of the node with this number. */
    public Duration failoverTime(int node) {
        if (has(Option.SLOW_FAILOVER) && node % 2 == 1) {
            return Duration.ofSeconds(4);
        }
        if (has(Option.VIRTUAL) || has(Option.HALF_VIRTUAL) && node % 2 == 1) {
            return FailoverTime.TOLERANT_DEFAULT;
        }
        return has(Option.FAST_FAILOVER) && node > 1 ? FailoverTime.MIN : FailoverTime.DEFAULT;
    }

    /** The network of the pool and the clients. */
    public Network serviceNetwork() {
        return has(Option.TWO_NETWORKS) ? Network.ETH1 : Network.ETH0;
    }

    /** The networks that the nodes are attached to, starting with eth0. */
    public List<Network> networks() {
        List<Network> networks = new ArrayList<>(List.of(Network.values()));
        networks.removeIf(network -> !switch (network) {
            case ETH0 -> true;
            case ETH1 -> has(Option.TWO_NETWORKS);
            case ETH2 -> has(Option.STORAGE_NETWORK);
            case VXLAN0 -> has(Option.OVERLAY);
            case BR0 -> has(Option.LOCAL_BRIDGE);
        });
        return networks;
    }
}
