package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A host's Linux kernel: it replies for the node's own addresses and keeps the neighbor table. */
public final class Kernel {
    private final List<Port> ports;
    private final Map<IpAddress, MacAddress> neighbors = new HashMap<>();
    private final List<Predicate<IpAddress>> foreignAddresses = new ArrayList<>();

    public Kernel(List<Port> ports) {
        this.ports = ports;
    }

    /** Whether the kernel itself has joined this solicited-node group on the interface. */
    public boolean hasJoined(Port port, MacAddress group) {
        return group.equals(Frame.solicitedNodeMac(port.linkLocal()))
                || group.equals(Frame.solicitedNodeMac(port.address(IpFamily.IPV6)));
    }

    public void receive(Port port, Frame frame) {
        if (frame.kind() == Frame.Kind.REQUEST && isLocal(port, frame.target())) {
            frame.senderIp().ifPresent(ip -> neighbors.put(ip, frame.senderMac()));
            port.send(frame.reply(port.mac(), true), Frame.Origin.OTHER);
        } else if (repliesForForeign(frame.target())
                && (frame.kind() == Frame.Kind.REQUEST || frame.isGratuitousRequest())) {
            port.send(frame.reply(port.mac(), false), Frame.Origin.OTHER);
        }
    }

    /**
     * Also replies for these addresses until the returned action runs, even to gratuitous ARP. Linux does so with
     * {@code proxy_arp}, and with {@code accept_local} for the addresses on {@code kube-ipvs0}.
     */
    public Runnable replyFor(Predicate<IpAddress> addresses) {
        foreignAddresses.add(addresses);
        return () -> foreignAddresses.remove(addresses);
    }

    /** Whether the kernel replies for this address of another host. It then also receives its solicitations. */
    public boolean repliesForForeign(IpAddress ip) {
        return !foreignAddresses.isEmpty() && foreignAddresses.stream().anyMatch(addresses -> addresses.test(ip));
    }

    /** With the default {@code arp_ignore}, Linux replies to ARP for the addresses of all interfaces. NDP does not. */
    private boolean isLocal(Port port, IpAddress ip) {
        if (!ip.isV4()) {
            return port.hasAddress(ip);
        }
        for (Port any : ports) {
            if (any.hasAddress(ip)) {
                return true;
            }
        }
        return false;
    }

    /** Resolves the destination of an IPv4 packet. ARP succeeds even if a firewall then drops the packet. */
    public void resolve(Port from, Port neighbor) {
        IpAddress ip = neighbor.address(IpFamily.IPV4);
        if (!neighbors.containsKey(ip) && from.segment().connects(from, neighbor, Traffic.CLIENT)) {
            neighbors.put(ip, neighbor.mac());
        }
    }

    /** Empties the table, as the loss of carrier does. */
    public void flush() {
        neighbors.clear();
    }

    public Map<MacAddress, List<IpAddress>> neighbors() {
        Map<MacAddress, List<IpAddress>> byMac = new TreeMap<>();
        neighbors.forEach(
                (ip, mac) -> byMac.computeIfAbsent(mac, _ -> new ArrayList<>()).add(ip));
        return byMac;
    }
}
