package dev.metallbj.lab.network;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A machine on the segment: a network namespace and its ports. Thread-safe. */
public final class Host {
    private final String name;
    private final Namespace namespace;
    private final List<SegmentPort> ports;

    Host(String name, Namespace namespace, List<SegmentPort> ports) {
        this.name = name;
        this.namespace = namespace;
        this.ports = new CopyOnWriteArrayList<>(ports);
    }

    /** Returns the name, which is unique on the segment. */
    public String name() {
        return name;
    }

    /** Returns the namespace in which the host's processes run. */
    public Namespace namespace() {
        return namespace;
    }

    void add(SegmentPort port) {
        ports.add(port);
    }

    void remove(SegmentPort port) {
        ports.remove(port);
    }

    /** Returns the ports in the order in which they were added. There is at least one. */
    public List<SegmentPort> ports() {
        return List.copyOf(ports);
    }

    /** Returns the first port, which has the route to the subnet. */
    public SegmentPort port() {
        return ports.getFirst();
    }

    /** Returns the port with this interface name. */
    public SegmentPort port(String interfaceName) {
        return ports.stream()
                .filter(port -> port.interfaceName().equals(interfaceName))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(name + " has no interface " + interfaceName + ", only " + ports));
    }

    /** Returns the port with this MAC, given in lower case, or empty if the MAC belongs to another host. */
    public Optional<SegmentPort> portWithMac(String mac) {
        return ports.stream().filter(port -> port.addresses().mac().equals(mac)).findFirst();
    }

    /** Returns the addresses of the first port. */
    public AddressPlan.Addresses addresses() {
        return port().addresses();
    }

    /** Unplugs all cables. To other hosts, this looks like a power failure. */
    public void unplug() {
        ports.forEach(SegmentPort::unplug);
    }

    /** Unplugs these hosts at the same time. On a busy machine, separate commands are up to 0.4 s apart. */
    public static void unplugAll(List<Host> hosts) {
        hosts.stream()
                .flatMap(host -> host.ports.stream())
                .collect(Collectors.groupingBy(
                        port -> port.segment().namespace(),
                        Collectors.mapping(port -> "link set " + port.bridgePort() + " down", Collectors.toList())))
                .forEach(Namespace::ipBatch);
    }

    /** Plugs all cables in again. */
    public void plugIn() {
        ports.forEach(SegmentPort::plugIn);
    }

    /** Replaces an IPv4 address of the first port, as a new DHCP lease does. {@link #addresses} does not change. */
    public void changeAddress(String from, String to) {
        // Otherwise, deleting a subnet's first address also deletes the second.
        namespace.sysctl("ipv4/conf/all/promote_secondaries", "1");
        String suffix = "/24 dev " + port().interfaceName();
        namespace.ipBatch(List.of("addr add " + to + suffix, "addr del " + from + suffix));
    }

    /**
     * Turns the host into a proxy ARP router. It replies immediately, with its own MAC, to requests for any IP in the
     * prefix, and discards the traffic.
     *
     * @param prefix an IPv4 prefix, such as {@code 192.0.2.0/24}
     */
    public void proxyArp(String prefix) {
        namespace.ip("link", "add", "away", "type", "veth", "peer", "name", "nowhere");
        namespace.ipBatch(List.of("link set away up", "link set nowhere up", "route replace " + prefix + " dev away"));
        String device = port().interfaceName();
        namespace.sysctl("ipv4/ip_forward", "1");
        namespace.sysctl("ipv4/neigh/" + device + "/proxy_delay", "0");
        namespace.sysctl("ipv4/conf/" + device + "/proxy_arp", "1");
    }

    @Override
    public String toString() {
        return name;
    }
}
