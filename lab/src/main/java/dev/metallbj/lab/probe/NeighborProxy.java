package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Replies to ARP requests and neighbor solicitations in place of the IP's owner. Runs its own threads until it is closed.
 */
public final class NeighborProxy implements AutoCloseable {
    private static final Duration ROUTER_DELAY = Duration.ofMillis(100);
    private static final IpAddress UNSPECIFIED = IpAddress.parse("::");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());
    private final MacAddress mac;
    private final Predicate<IpAddress> targets;
    private final Duration delay;
    private final FrameReader reader;
    private final Injector injector;

    private NeighborProxy(
            Namespace namespace,
            String interfaceName,
            String filter,
            String mac,
            Predicate<IpAddress> targets,
            Duration delay) {
        this.mac = MacAddress.parse(mac);
        this.targets = targets;
        this.delay = delay;
        reader = FrameReader.openReceived(namespace, interfaceName, filter, "neighbor-proxy");
        injector = Injector.open(namespace, interfaceName);
        reader.start(this::read);
    }

    /**
     * Emulates a router with proxy ARP and NDP for every IP. It replies with its own MAC address to each request that
     * reaches its port, probes included, but later than the IP's owner.
     */
    public static NeighborProxy startRouter(SegmentPort port) {
        String mac = port.addresses().mac();
        String filter = "(arp or icmp6) and (ether multicast or ether dst " + mac + ")";
        return new NeighborProxy(port.host(), port.interfaceName(), filter, mac, _ -> true, ROUTER_DELAY);
    }

    /**
     * Makes the bridge reply to unicast neighbor solicitations for these IPs with the port's MAC address as the source,
     * whether or not its host is alive. Older Linux bridges with NDP suppression do this.
     */
    public static NeighborProxy startOnBridge(SegmentPort port, List<String> ips) {
        String mac = port.addresses().mac();
        List<IpAddress> targets = ips.stream().map(IpAddress::parse).toList();
        return new NeighborProxy(
                port.segment().namespace(),
                NetworkSegment.BRIDGE,
                "icmp6 and ether dst " + mac,
                mac,
                targets::contains,
                Duration.ZERO);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a reply that cannot be sent is lost, as on a real network
    private void read(byte[] frame, Timestamp stamp) {
        arpReply(frame)
                .or(() -> advertisement(frame))
                .ifPresent(
                        reply -> timer.schedule(() -> injector.send(reply), delay.toMillis(), TimeUnit.MILLISECONDS));
    }

    private Optional<byte[]> arpReply(byte[] frame) {
        return ArpPacket.of(frame)
                .filter(arp ->
                        arp.operation() == ArpView.REQUEST && !arp.senderIp().equals(arp.targetIp()))
                .filter(arp -> targets.test(arp.targetIp()))
                .map(arp -> new ArpPacket(
                                arp.senderMac(),
                                mac,
                                ArpView.REPLY,
                                mac,
                                arp.targetIp(),
                                arp.senderMac(),
                                arp.senderIp())
                        .encode());
    }

    /** A proxy does not set the Override flag (RFC 4861 section 7.2.8). */
    private Optional<byte[]> advertisement(byte[] frame) {
        return Ndp.of(frame)
                .filter(ndp -> ndp.type() == Ndp.SOLICITATION && !ndp.sourceIp().equals(UNSPECIFIED))
                .filter(ndp -> targets.test(ndp.target()))
                .map(ndp -> new Ndp(
                                ndp.source(),
                                mac,
                                ndp.target(),
                                ndp.sourceIp(),
                                Ndp.ADVERTISEMENT,
                                Ndp.SOLICITED,
                                ndp.target(),
                                Optional.of(mac))
                        .encode());
    }

    @Override
    public void close() {
        reader.close();
        timer.close();
        injector.close();
    }
}
