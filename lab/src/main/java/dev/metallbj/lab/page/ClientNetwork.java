package dev.metallbj.lab.page;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A second network for the nodes of a lab, on their interface {@code eth1}, with a client. Not thread-safe. */
public final class ClientNetwork {
    /** A part of the network's subnet that no host uses. */
    public static final String POOL = "203.0.113.200-203.0.113.230";

    private static final String INTERFACE = "eth1";
    private static final Cidr SUBNET = Cidr.containing(IpAddress.parse("203.0.113.192"), 26);
    private static final int FIRST_NODE_NUMBER = 241;

    private final Lab lab;
    private final NetworkSegment segment;
    private final ClientHost client;
    private final Map<LabNode, SegmentPort> ports = new HashMap<>();

    /** Creates the network without attaching the nodes. */
    public ClientNetwork(Lab lab) {
        this.lab = lab;
        segment = NetworkSegment.createAdditional(lab.run(), "clients");
        client = new ClientHost(segment.addClient("visitor", 3), lab.run());
    }

    /** Returns whether the IP is in the subnet. */
    public static boolean contains(String ip) {
        IpAddress address = IpAddress.parse(ip);
        return address.isV4() && Cidr.containing(address, SUBNET.prefixLength()).equals(SUBNET);
    }

    /** Returns the client on this network. */
    public ClientHost client() {
        return client;
    }

    /** Gives each node an interface with an address in the subnet, unless it has one. */
    public void attach() {
        for (int i = ports.size(); i < lab.nodes().size(); i++) {
            LabNode node = lab.nodes().get(i);
            AddressPlan.Addresses planned = AddressPlan.node(i, 1);
            ports.put(node, segment.addInterface(node.host(), INTERFACE, planned));
            Namespace host = node.host().namespace();
            host.sysctl("ipv6/conf/" + INTERFACE + "/disable_ipv6", "1");
            host.ipBatch(List.of(
                    "addr del " + planned.v4() + "/32 dev " + INTERFACE,
                    "addr add 203.0.113." + (FIRST_NODE_NUMBER + i) + "/" + SUBNET.prefixLength() + " dev "
                            + INTERFACE));
        }
    }

    /** Removes the nodes' interfaces. */
    public void detach() {
        ports.forEach((node, port) -> segment.removeInterface(node.host(), port));
        ports.clear();
    }

    /** Removes the carrier of these nodes' interfaces. */
    public void unplug(String... nodes) {
        Stream.of(nodes).forEach(name -> lab.node(name).host().port(INTERFACE).unplug());
    }

    /** Drops all frames while every carrier stays up, once the speakers have had time to hear each other there. */
    public void dropAllFrames() {
        Await.pause(Duration.ofSeconds(5));
        segment.dropAllFrames();
    }

    /** Attaches the nodes to a network that drops all frames from the start, as if their switch ports lacked the VLAN. */
    public void attachWithoutVlan() {
        segment.dropAllFrames();
        attach();
    }

    /** Ends all faults. */
    public void heal() {
        segment.heal();
        ports.values().forEach(SegmentPort::plugIn);
    }
}
