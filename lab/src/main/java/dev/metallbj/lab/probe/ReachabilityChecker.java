package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks many IPs at once from a client: which MACs reply to an ARP request or neighbor solicitation, and which node
 * serves a UDP datagram. Use from one thread.
 *
 * <p>The requests do not come from the client's own MAC, so its kernel learns nothing from the replies. The datagram
 * therefore shows where the client's neighbor cache points.
 */
public final class ReachabilityChecker implements AutoCloseable {
    private static final Duration REPLY_TIMEOUT = Duration.ofMillis(250);

    /** How long to wait for a second announcer once every IP has a reply. */
    private static final Duration DUPLICATE_WINDOW = Duration.ofMillis(50);

    /** Each round uses another source MAC, so that a late reply does not count for the next round. */
    private static final long FIRST_MAC = 0x0200_c6a1_0000L;

    private static final int MACS = 256;

    private final ClientHost client;
    private final int port;
    private final PacketCapture replies;
    private final DatagramChannel udp;
    private int round;

    /**
     * The result for one IP.
     *
     * @param macs the MACs in the replies; a stand-in's reply has the MAC of the node that it replies for
     * @param server the name of the node that served the datagram; empty if there was no response
     */
    public record Result(Set<MacAddress> macs, Optional<String> server) {}

    /** Creates a survey of Services that listen on this UDP port. */
    public ReachabilityChecker(ClientHost client, int port) {
        this.client = client;
        this.port = port;
        try {
            udp = client.host().namespace().call(() -> DatagramChannel.open());
            udp.configureBlocking(false);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open a UDP socket on " + client, e);
        }
        replies = client.capture("ether[0:4] = 0x%x".formatted(FIRST_MAC >>> 16));
    }

    /** Checks each IP once. Takes 50 to 300 ms. */
    public Map<IpAddress, Result> check(Collection<IpAddress> ips) {
        MacAddress source = new MacAddress(FIRST_MAC + ++round % MACS);
        replies.clear();
        for (IpAddress ip : ips) {
            client.inject(request(source, ip));
            sendDatagram(ip);
        }
        Map<IpAddress, String> servers = new HashMap<>();
        Await.until(REPLY_TIMEOUT, () -> {
            receiveDatagrams(servers);
            return servers.keySet().containsAll(ips) && macs(source).keySet().containsAll(ips);
        });
        Await.pause(DUPLICATE_WINDOW);
        receiveDatagrams(servers);
        Map<IpAddress, Set<MacAddress>> macs = macs(source);
        Map<IpAddress, Result> results = new LinkedHashMap<>();
        for (IpAddress ip : ips) {
            results.put(ip, new Result(macs.getOrDefault(ip, Set.of()), Optional.ofNullable(servers.get(ip))));
        }
        return results;
    }

    private static byte[] request(MacAddress source, IpAddress ip) {
        if (ip.family() == IpFamily.IPV6) {
            return Ndp.solicitation(source, IpAddress.parse(AddressPlan.PROBE_SENDER_V6), ip)
                    .encode();
        }
        IpAddress sender = IpAddress.parse(AddressPlan.PROBE_SENDER);
        return new ArpPacket(MacAddress.BROADCAST, source, ArpView.REQUEST, source, sender, MacAddress.ZERO, ip)
                .encode();
    }

    private Map<IpAddress, Set<MacAddress>> macs(MacAddress source) {
        Map<IpAddress, Set<MacAddress>> macs = new HashMap<>();
        for (CapturedFrame frame : replies.frames(frame -> frame.destination().equals(source))) {
            frame.arp()
                    .ifPresent(arp -> macs.computeIfAbsent(arp.senderIp(), _ -> new HashSet<>())
                            .add(arp.senderMac()));
            Ndp.of(frame.bytes())
                    .filter(Ndp::solicited)
                    .ifPresent(ndp -> macs.computeIfAbsent(ndp.target(), _ -> new HashSet<>())
                            .add(ndp.linkLayerAddress().orElse(ndp.source())));
        }
        return macs;
    }

    private void sendDatagram(IpAddress ip) {
        try {
            udp.send(
                    StandardCharsets.UTF_8.encode(Integer.toString(round)), new InetSocketAddress(ip.toString(), port));
        } catch (IOException e) {
            throw new UncheckedIOException(client + " cannot send to " + ip, e);
        }
    }

    /** A response is the node's name, a space and the request. */
    private void receiveDatagrams(Map<IpAddress, String> servers) {
        ByteBuffer buffer = ByteBuffer.allocate(256);
        try {
            while (udp.receive(buffer.clear()) instanceof InetSocketAddress from) {
                String response = StandardCharsets.UTF_8.decode(buffer.flip()).toString();
                if (response.endsWith(" " + round)) {
                    servers.put(
                            IpAddress.parse(from.getAddress().getHostAddress()),
                            response.substring(0, response.indexOf(' ')));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(client + " cannot receive", e);
        }
    }

    @Override
    public void close() throws IOException {
        replies.close();
        udp.close();
    }
}
