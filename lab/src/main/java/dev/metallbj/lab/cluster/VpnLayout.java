package dev.metallbj.lab.cluster;

import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Run;
import java.util.ArrayList;
import java.util.List;

/** Turns a cluster's segment into an IPv4 VPN, which carries no ARP, and adds a LAN with 192.0.2.0/24 on eth1. */
final class VpnLayout {
    private VpnLayout() {}

    /** Returns the client, which is only on the LAN. */
    static Host apply(Run run, NetworkSegment vpn, List<Host> nodes) {
        NetworkSegment lan = NetworkSegment.createAdditional(run, "lan");
        Host client = lan.addClient("client", 0);
        for (int i = 0; i < nodes.size(); i++) {
            Host node = nodes.get(i);
            lan.addInterface(node, "eth1", AddressPlan.node(i, 1));
            List<String> lines = new ArrayList<>(List.of(
                    "route del 192.0.2.0/24 dev eth0",
                    "addr add 192.0.2." + (i + 1) + "/24 dev eth1",
                    "route add " + client.addresses().v4() + " dev eth1",
                    "link set eth0 arp off",
                    neighbor(vpn.controlPlane(), "eth0")));
            nodes.stream()
                    .filter(other -> !other.equals(node))
                    .forEach(other -> lines.add(neighbor(other.addresses(), "eth0")));
            node.namespace().ipBatch(lines);
        }
        vpn.namespace()
                .ipBatch(nodes.stream()
                        .map(node -> neighbor(node.addresses(), NetworkSegment.BRIDGE))
                        .toList());
        return client;
    }

    private static String neighbor(AddressPlan.Addresses host, String device) {
        return "neigh replace " + host.v4() + " lladdr " + host.mac() + " nud permanent dev " + device;
    }
}
