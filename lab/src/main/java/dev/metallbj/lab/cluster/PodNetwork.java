package dev.metallbj.lab.cluster;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import java.util.ArrayList;
import java.util.List;

/** The single-stack Pod address plan. Each node has one range, which is routed through the node's address. */
enum PodNetwork {
    /** Uses the second half of the benchmarking range (RFC 2544). The first half is for cluster IPs. */
    V4("198.19.0.0/16", "198.19.%d.0/24", "198.19.%d.1", "0.0.0.0/0", "198.18.0.0/16", "ipv4/ip_forward"),

    /** Uses the documentation range (RFC 3849). */
    V6(
            "2001:db8:19::/48",
            "2001:db8:19:%d::/64",
            "2001:db8:19:%d::1",
            "::/0",
            LocalApiServer.CLUSTER_IPS_V6,
            "ipv6/conf/all/forwarding");

    /** Without this, a reply between two Pods of one node would cross the bridge and bypass kube-proxy's NAT. */
    private static final String SAME_NODE_MASQUERADE = """
            table inet pods {
              chain postrouting {
                type nat hook postrouting priority srcnat; iifname "cni0" oifname "cni0" ct status dnat masquerade;
              }
            }
            """;

    private final String ranges;
    private final String range;
    private final String gateway;
    private final String defaultRoute;
    private final String clusterIps;
    private final String forwarding;

    PodNetwork(String ranges, String range, String gateway, String defaultRoute, String clusterIps, String forwarding) {
        this.ranges = ranges;
        this.range = range;
        this.gateway = gateway;
        this.defaultRoute = defaultRoute;
        this.clusterIps = clusterIps;
        this.forwarding = forwarding;
    }

    /** Returns the plan for the segment's IP family. */
    static PodNetwork on(NetworkSegment segment) {
        return segment.controlPlane().v4().isEmpty() ? V6 : V4;
    }

    /** Returns the range that covers the Pods of all nodes. */
    String ranges() {
        return ranges;
    }

    /** Returns the Pod range of the node with this index, from 0. */
    String range(int node) {
        return range.formatted(node);
    }

    /** Returns the node's own address in its Pod range. */
    String gateway(int node) {
        return gateway.formatted(node);
    }

    /** Returns the destination of the default route. */
    String defaultRoute() {
        return defaultRoute;
    }

    /** Returns the cluster IP range, in the same family as the Pods. */
    String clusterIps() {
        return clusterIps;
    }

    /** Adds the routes to all Pods. The API server needs them to call webhooks. */
    void connect(NetworkSegment segment, List<Host> nodes) {
        Namespace controlPlane = segment.namespace();
        controlPlane.ipBatch(routes(nodes, -1));
        disableBridgeNetfilter(controlPlane);
        for (int i = 0; i < nodes.size(); i++) {
            Namespace node = nodes.get(i).namespace();
            List<String> routes = routes(nodes, i);
            // Cluster IPs need a route before kube-proxy's rules are evaluated.
            routes.add("route add " + defaultRoute + " via "
                    + segment.controlPlane().ip());
            node.ipBatch(routes);
            node.sysctl(forwarding, "1");
            disableBridgeNetfilter(node);
            node.nft(SAME_NODE_MASQUERADE);
        }
    }

    /**
     * Makes the cluster behave the same with and without the module br_netfilter. The lab does not load it, because it
     * also applies the host's firewall to the host's bridges, which can disconnect virtual machines.
     */
    private static void disableBridgeNetfilter(Namespace namespace) {
        for (String key : List.of("bridge/bridge-nf-call-iptables", "bridge/bridge-nf-call-ip6tables")) {
            if (namespace.hasSysctl(key)) {
                namespace.sysctl(key, "0");
            }
        }
    }

    private List<String> routes(List<Host> nodes, int except) {
        List<String> routes = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (i != except) {
                routes.add("route add " + range(i) + " via "
                        + nodes.get(i).addresses().ip());
            }
        }
        return routes;
    }
}
