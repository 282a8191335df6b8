package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.linux.PacketSocket;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Sends ARP requests or neighbor solicitations from a packet socket, as fast as one thread can. It measures throughput,
 * and latency as a process sees it, including two system calls and the wakeup. Use from one thread.
 */
public final class ResolutionClient implements AutoCloseable {
    private static final Duration REPLY_TIMEOUT = Duration.ofMillis(100);
    /** The offsets of the ICMPv6 type and of the target in an advertisement. */
    private static final int ICMP = EthernetFrame.HEADER_LENGTH + 40;

    private final ClientHost client;
    private final PacketSocket socket;
    private final boolean arp;
    private final byte[] buffer = new byte[128];

    private ResolutionClient(ClientHost client, PacketSocket socket, boolean arp) {
        this.client = client;
        this.socket = socket;
        this.arp = arp;
    }

    /** Opens an instance for IPv4 addresses. */
    public static ResolutionClient arp(ClientHost client) {
        return open(client, EthernetFrame.TYPE_ARP, true);
    }

    /** Opens an instance for IPv6 addresses. */
    public static ResolutionClient ndp(ClientHost client) {
        return open(client, 0x86dd, false);
    }

    private static ResolutionClient open(ClientHost client, int etherType, boolean arp) {
        String interfaceName = client.host().port().interfaceName();
        try {
            return new ResolutionClient(
                    client,
                    client.host().namespace().call(() -> PacketSocket.open(interfaceName, etherType, REPLY_TIMEOUT)),
                    arp);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open a packet socket on " + client, e);
        }
    }

    /** Builds a request for an IP, which can be sent many times. */
    public byte[] buildRequest(IpAddress ip) {
        return arp
                ? client.arpRequest(ip)
                : Ndp.solicitation(
                                client.mac(),
                                IpAddress.parse(client.host().addresses().v6()),
                                ip)
                        .encode();
    }

    /**
     * Sends one request.
     *
     * @return the time from sending until the reply was read; empty if none arrived within 100 ms
     */
    public Optional<Duration> measureLatency(byte[] request, IpAddress ip) {
        return measureLatency(request, ip, REPLY_TIMEOUT);
    }

    /** Sends one request, without retries. Returns the time until the reply was read; empty after the timeout. */
    public Optional<Duration> measureLatency(byte[] request, IpAddress ip, Duration timeout) {
        try {
            long begin = System.nanoTime();
            socket.send(request);
            while (System.nanoTime() - begin < timeout.toNanos()) {
                if (socket.receive(buffer) > 0 && isReply() && replyIp().equals(ip)) {
                    return Optional.of(Duration.ofNanos(System.nanoTime() - begin));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send a request from " + client, e);
        }
    }

    private boolean isReply() {
        return MacAddress.ofBytes(buffer, 0).equals(client.mac())
                && (arp ? ArpView.operation(buffer) == ArpView.REPLY : buffer[ICMP] == (byte) Ndp.ADVERTISEMENT);
    }

    private IpAddress replyIp() {
        return arp ? IpAddress.ofV4(ArpView.senderIp(buffer)) : IpAddress.ofBytes(buffer, ICMP + 8, 16);
    }

    @Override
    public void close() {
        socket.close();
    }
}
