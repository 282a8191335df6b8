package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.sql.Timestamp;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Replies to broadcast ARP requests for one IP with any MAC, and ignores unicast requests. This simulates a proxy, or a
 * fabric with ARP suppression that keeps replying for dead hosts. Runs its own thread until it is closed.
 */
public final class ArpResponder implements AutoCloseable {
    private final FrameReader reader;
    private final Injector injector;
    private final IpAddress ip;
    private final MacAddress mac;
    private final AtomicInteger answered = new AtomicInteger();

    private ArpResponder(FrameReader reader, Injector injector, IpAddress ip, MacAddress mac) {
        this.reader = reader;
        this.injector = injector;
        this.ip = ip;
        this.mac = mac;
    }

    /**
     * Starts a responder.
     *
     * @param namespace the segment's namespace to simulate a switch, or a host's
     * @param interfaceName such as {@code Segment.BRIDGE}
     * @param ip an IPv4 address
     * @param mac the MAC in the replies, which is also their source address
     */
    public static ArpResponder start(Namespace namespace, String interfaceName, String ip, MacAddress mac) {
        IpAddress address = IpAddress.parse(ip);
        String filter =
                "arp and ether broadcast and arp[6:2] = 1 and arp[24:4] = " + Integer.toUnsignedLong(address.v4Bits());
        FrameReader reader = FrameReader.open(namespace, interfaceName, filter, "arp-responder");
        ArpResponder responder = new ArpResponder(reader, Injector.open(namespace, interfaceName), address, mac);
        reader.start(responder::read);
        return responder;
    }

    private void read(byte[] frame, Timestamp stamp) {
        ArpPacket.of(frame).ifPresent(request -> {
            boolean claim = request.senderIp().equals(ip);
            if (!claim && !request.senderMac().equals(mac)) {
                injector.send(new ArpPacket(
                                request.senderMac(),
                                mac,
                                ArpView.REPLY,
                                mac,
                                ip,
                                request.senderMac(),
                                request.senderIp())
                        .encode());
                answered.incrementAndGet();
            }
        });
    }

    /** Returns the number of replies sent so far. */
    public int answered() {
        return answered.get();
    }

    @Override
    public void close() {
        reader.close();
        injector.close();
    }
}
