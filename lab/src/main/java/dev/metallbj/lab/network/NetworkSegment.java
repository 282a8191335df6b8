package dev.metallbj.lab.network;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An Ethernet segment: a bridge in its own network namespace. The bridge's address is that of the control plane. Needs
 * root. Add hosts from one thread at a time. Faults can be injected from any thread, add to earlier faults, and last
 * until {@link #heal}.
 */
public final class NetworkSegment {
    /** The bridge's interface name. A capture on it sees every forwarded frame. */
    public static final String BRIDGE = "br0";

    private static final int MAX_INTERFACE_NAME_LENGTH = 15; // IFNAMSIZ is 16, including the terminating zero

    private final Run run;
    private final Namespace namespace;
    private final boolean hasV4;
    private final Partitions partitions;
    private final List<Host> hosts = new CopyOnWriteArrayList<>();
    private final List<Host> nodes = new CopyOnWriteArrayList<>();

    private NetworkSegment(Run run, Namespace namespace, boolean hasV4) {
        this.run = run;
        this.namespace = namespace;
        this.hasV4 = hasV4;
        this.partitions = new Partitions(namespace);
    }

    /** Creates a bridge with multicast snooping and without spanning tree, so that ports forward immediately. */
    public static NetworkSegment create(Run run) {
        return create(run, Namespace.create(run, "segment"), true);
    }

    /** Creates a segment on which only loopback interfaces have an IPv4 address. */
    public static NetworkSegment createWithoutV4(Run run) {
        return create(run, Namespace.create(run, "segment"), false);
    }

    /** Replaces the segment in an existing namespace with a new one. Processes in the namespace keep running. */
    public static NetworkSegment recreate(Run run, Namespace namespace) {
        namespace.clear();
        return create(run, namespace, true);
    }

    private static NetworkSegment create(Run run, Namespace namespace, boolean hasV4) {
        NetworkSegment segment = new NetworkSegment(run, namespace, hasV4);
        AddressPlan.Addresses addresses = segment.controlPlane();
        List<String> lines =
                new ArrayList<>(List.of("link add " + BRIDGE + " address " + addresses.mac() + " type bridge"));
        if (hasV4) {
            lines.add("addr add " + addresses.v4() + "/24 dev " + BRIDGE);
        }
        lines.add("addr add " + addresses.v6() + "/64 dev " + BRIDGE + " nodad");
        lines.add("link set " + BRIDGE + " up");
        segment.namespace.ipBatch(lines);
        return segment;
    }

    /**
     * Creates an additional segment, with its own bridge and no control plane. Add new hosts with {@link #addClient},
     * or connect hosts of another segment with {@link #addInterface}.
     *
     * @param name unique in the run
     */
    public static NetworkSegment createAdditional(Run run, String name) {
        Namespace namespace = Namespace.create(run, name);
        namespace.ipBatch(List.of("link add " + BRIDGE + " type bridge", "link set " + BRIDGE + " up"));
        return new NetworkSegment(run, namespace, true);
    }

    /** Returns the bridge's addresses, where the API server listens and the controller runs. */
    public AddressPlan.Addresses controlPlane() {
        return onThisSegment(AddressPlan.CONTROL_PLANE);
    }

    private AddressPlan.Addresses onThisSegment(AddressPlan.Addresses planned) {
        return hasV4 ? planned : planned.withoutV4();
    }

    /** Returns the namespace of the bridge and the control plane. */
    public Namespace namespace() {
        return namespace;
    }

    /**
     * Adds a node.
     *
     * @param name unique on the segment; at most 14 characters together with any interface name
     * @param index the node's index in the address plan
     * @param interfaces at least one name; the first interface gets the subnet route, the others only a host address
     */
    public Host addNode(String name, int index, List<String> interfaces) {
        Host node = add(name, interfaces, i -> AddressPlan.node(index, i));
        nodes.add(node);
        return node;
    }

    /**
     * Adds a client of the Services.
     *
     * @param name unique on the segment
     * @param index the client's index in the address plan
     */
    public Host addClient(String name, int index) {
        return add(name, List.of("eth0"), i -> AddressPlan.client(index));
    }

    private interface Addressing {
        AddressPlan.Addresses of(int interfaceIndex);
    }

    private Host add(String name, List<String> interfaces, Addressing addressing) {
        Namespace host = Namespace.create(run, name);
        // Duplicate address detection is not needed here and would delay each address by seconds.
        host.sysctl("ipv6/conf/default/accept_dad", "0");
        // Use only the receiving interface's addresses in ARP. By default, every interface replies for all of the
        // host's addresses, including those on lo.
        host.sysctl("ipv4/conf/all/arp_ignore", "1");
        host.sysctl("ipv4/conf/all/arp_announce", "2");
        List<SegmentPort> ports = new ArrayList<>();
        for (String interfaceName : interfaces) {
            ports.add(addPort(name, host, interfaceName, addressing.of(ports.size()), ports.isEmpty()));
        }
        Host added = new Host(name, host, ports);
        hosts.add(added);
        return added;
    }

    private SegmentPort addPort(
            String hostName, Namespace host, String interfaceName, AddressPlan.Addresses planned, boolean first) {
        SegmentPort port =
                new SegmentPort(this, host, interfaceName, hostName + "." + interfaceName, onThisSegment(planned));
        plug(port);
        configure(port, first);
        return port;
    }

    /**
     * Adds an interface on this segment to a host of this or another segment.
     *
     * @param interfaceName at most 14 characters together with the host's name
     * @param addresses the new interface's addresses, from {@link AddressPlan#node}
     */
    public SegmentPort addInterface(Host host, String interfaceName, AddressPlan.Addresses addresses) {
        SegmentPort port = addPort(host.name(), host.namespace(), interfaceName, addresses, false);
        host.add(port);
        return port;
    }

    /** Removes an interface from its host, as if the network card was pulled out. */
    public void removeInterface(Host host, SegmentPort port) {
        host.remove(port);
        port.host().ip("link", "del", port.interfaceName());
    }

    private void plug(SegmentPort port) {
        if (port.bridgePort().length() > MAX_INTERFACE_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "\"" + port.bridgePort() + "\" is longer than the " + MAX_INTERFACE_NAME_LENGTH
                            + " characters of an interface name; choose a shorter name for the host");
        }
        // Create both ends directly in their namespaces, so that neither appears among the machine's own interfaces.
        Commands.run(
                "ip",
                "-n",
                namespace.name(),
                "link",
                "add",
                port.bridgePort(),
                "type",
                "veth",
                "peer",
                "name",
                port.interfaceName(),
                "address",
                port.addresses().mac(),
                "netns",
                port.host().name());
        namespace.ip("link", "set", port.bridgePort(), "master", BRIDGE, "up");
    }

    private static void configure(SegmentPort port, boolean first) {
        String device = " dev " + port.interfaceName();
        AddressPlan.Addresses addresses = port.addresses();
        List<String> lines = new ArrayList<>();
        lines.add("link set " + port.interfaceName() + " up");
        // Only the first interface gets the subnet route. With two routes, the outgoing interface would be ambiguous.
        if (!addresses.v4().isEmpty()) {
            lines.add("addr add " + addresses.v4() + (first ? "/24" : "/32") + device);
        }
        lines.add("addr add " + addresses.v6() + (first ? "/64" : "/128") + device + " nodad");
        if (first) {
            AddressPlan.POOL_PREFIXES.stream()
                    .filter(prefix -> prefix.contains(":") || !addresses.v4().isEmpty())
                    .forEach(prefix -> lines.add("route add " + prefix + device));
        }
        port.host().ipBatch(lines);
    }

    /** Drops all frames between two hosts. */
    public void cut(Host one, Host other) {
        partitions.cut(one, List.of(other));
    }

    /** Drops the frames that {@code from} sends to {@code to}. The other direction is not affected. */
    public void cutOneWay(Host from, Host to) {
        partitions.cutOneWay(from, to);
    }

    /** Drops all frames between a node and the other nodes. Clients and the control plane still reach both sides. */
    public void cutFromNodes(Host node) {
        partitions.cut(node, others(node));
    }

    /** Blocks a UDP and TCP port between a node and the other nodes, as a forgotten firewall rule does. */
    public void blockBetweenNodes(Host node, int port) {
        partitions.block(node, others(node), port);
    }

    /** Drops the IP packets between a node and the other nodes, as a host firewall does. ARP still passes. */
    public void blockIpBetweenNodes(Host node) {
        partitions.blockIp(node, others(node));
    }

    private List<Host> others(Host node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }

    /** Drops all frames between the host and the control plane (the API server and the controller). */
    public void cutFromControlPlane(Host host) {
        partitions.cutFromControlPlane(host);
    }

    /**
     * Randomly drops some of the frames from and to a host.
     *
     * @param percent 1 to 99, in each direction
     */
    public void lose(Host host, int percent) {
        checkLoss(percent);
        partitions.lose(host, percent);
    }

    /**
     * Randomly drops some of the frames that {@code from} sends to {@code to}. The other direction is not affected.
     *
     * @param percent 1 to 99
     */
    public void loseOneWay(Host from, Host to, int percent) {
        checkLoss(percent);
        partitions.loseOneWay(from, to, percent);
    }

    private static void checkLoss(int percent) {
        if (percent < 1 || percent > 99) {
            throw new IllegalArgumentException("a loss is 1 to 99 percent, not " + percent + "; cut the host off");
        }
    }

    /**
     * Drops broadcast ARP requests for this IP, like a switch that replies to them itself (see {@code ArpResponder}).
     */
    public void suppressArp(String ip) {
        partitions.dropArpBroadcasts(ip);
    }

    /**
     * Drops ARP packets and neighbor advertisements that contain a host's MAC but are sent from another MAC, like a
     * switch with ARP and NDP inspection.
     */
    public void enableArpInspection() {
        enableArpInspection(hosts);
    }

    /** Like {@link #enableArpInspection()}, for hosts that {@link #addInterface} has connected to this segment. */
    public void enableArpInspection(List<Host> inspected) {
        partitions.dropForeignMacs(inspected);
    }

    /**
     * Makes the bridge query for multicast listeners. After one second, it forwards multicast only to the ports that
     * have reported the group (RFC 4541).
     */
    public void startMulticastQuerier() {
        // The time that hosts have to respond to a query, in hundredths of a second.
        namespace.ip("link", "set", BRIDGE, "type", "bridge", "mcast_query_response_interval", "100");
        namespace.ip("link", "set", BRIDGE, "type", "bridge", "mcast_snooping", "1", "mcast_querier", "1");
    }

    /** Makes the bridge forward multicast to every port again, immediately. */
    public void stopMulticastQuerier() {
        namespace.ip("link", "set", BRIDGE, "type", "bridge", "mcast_snooping", "0", "mcast_querier", "0");
    }

    /** Sets the MTU of the bridge and of both ends of every cable. The default is 1500. */
    public void setMtu(int bytes) {
        String mtu = Integer.toString(bytes);
        for (Host host : hosts) {
            for (SegmentPort port : host.ports()) {
                port.host().ip("link", "set", port.interfaceName(), "mtu", mtu);
                namespace.ip("link", "set", port.bridgePort(), "mtu", mtu);
            }
        }
        namespace.ip("link", "set", BRIDGE, "mtu", mtu);
    }

    /** Blocks all traffic to this UDP and TCP port from and to a host, as a forgotten firewall rule does. */
    public void block(Host host, int port) {
        partitions.block(host, port);
    }

    /** Like {@link #block}, but only for UDP. */
    public void blockUdp(Host host, int port) {
        partitions.blockUdp(host, port);
    }

    /** Drops all frames while every carrier stays up, as a switch does during a spanning tree change. */
    public void dropAllFrames() {
        partitions.dropAll();
    }

    Partitions partitions() {
        return partitions;
    }

    /** Removes all injected faults. Unplugged cables stay unplugged. */
    public void heal() {
        partitions.heal();
    }

    @Override
    public String toString() {
        return "segment in " + namespace;
    }
}
