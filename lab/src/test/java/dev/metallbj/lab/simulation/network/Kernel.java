package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node's Linux kernel: it replies for the node's own addresses and keeps the neighbor table. */
public final class Kernel {
    private final List<Port> ports;
    private final Map<IpAddress, MacAddress> neighbors = new HashMap<>();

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
            port.send(frame.reply(port));
        }
    }

    /** With the default {@code arp_ignore}, Linux replies to ARP for the addresses of all interfaces. NDP does not. */
    private boolean isLocal(Port port, IpAddress ip) {
        if (!ip.isV4()) {
            return ip.equals(port.linkLocal()) || ip.equals(port.address(IpFamily.IPV6));
        }
        return ports.stream().anyMatch(any -> ip.equals(any.address(IpFamily.IPV4)));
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
