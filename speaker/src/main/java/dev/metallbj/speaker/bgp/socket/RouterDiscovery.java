package dev.metallbj.speaker.bgp.socket;

import static dev.metallbj.speaker.bgp.socket.SocketOptions.AF_INET6;
import static dev.metallbj.speaker.bgp.socket.SocketOptions.IPPROTO_IPV6;
import static dev.metallbj.speaker.bgp.socket.SocketOptions.SOL_SOCKET;
import static dev.metallbj.speaker.bgp.socket.SocketOptions.struct;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.SystemCalls;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Discovers the router on an unnumbered link from its router advertisements (RFC 4861 section 6), and sends one so that
 * the router discovers this node. The methods block.
 */
final class RouterDiscovery {
    /** FRR sends a router advertisement every 10 s. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(12);

    private static final int SOCK_RAW = 3;
    private static final int IPPROTO_ICMPV6 = 58;
    private static final int SO_RCVTIMEO = 20;
    private static final int IPV6_MULTICAST_HOPS = 18;
    private static final int IPV6_MULTICAST_LOOP = 19;
    private static final int SOCKADDR_BYTES = 28;
    private static final byte SOLICITATION = (byte) 133;
    private static final byte ADVERTISEMENT = (byte) 134;
    private static final int ADVERTISEMENT_BYTES = 16;

    private RouterDiscovery() {}

    /** Returns the router's link-local address, scoped to the interface. */
    static InetAddress find(String link) throws IOException {
        NetworkInterface found = NetworkInterface.getByName(link);
        if (found == null) {
            throw new IOException("this node has no interface \"" + link
                    + "\" with a link-local address: correct spec.interface, or set nodeSelectors");
        }
        int fd = SystemCalls.check(
                "cannot open an ICMPv6 socket", SystemCalls.socket(AF_INET6, SOCK_RAW, IPPROTO_ICMPV6));
        try {
            SocketOptions options = new SocketOptions(fd, false);
            options.device(link);
            options.minimumTtl(255);
            options.set("hop limit", IPPROTO_IPV6, IPV6_MULTICAST_HOPS, 255);
            options.set("multicast loop", IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 0);
            options.set("time-out", SOL_SOCKET, SO_RCVTIMEO, struct(16).putLong(0, 1));
            // All fields are zero, including the router lifetime, so no host uses this node as a default router.
            send(fd, ADVERTISEMENT, ADVERTISEMENT_BYTES, "ff02::1");
            send(fd, SOLICITATION, 8, "ff02::2");
            return await(fd, found);
        } finally {
            SystemCalls.close(fd);
        }
    }

    private static void send(int fd, byte type, int length, String group) throws IOException {
        byte[] message = new byte[length];
        message[0] = type;
        ByteBuffer to = struct(SOCKADDR_BYTES)
                .putShort(0, AF_INET6)
                .put(8, IpAddress.parse(group).toBytes());
        SystemCalls.check("cannot send a router solicitation (is the interface up, with IPv6 enabled?)", (int)
                SystemCalls.sendto(fd, message, length, 0, to, SOCKADDR_BYTES));
    }

    private static InetAddress await(int fd, NetworkInterface link) throws IOException {
        ByteBuffer message = struct(64);
        ByteBuffer sender = struct(SOCKADDR_BYTES);
        ByteBuffer senderLength = struct(4).putInt(0, SOCKADDR_BYTES);
        long end = System.nanoTime() + DISCOVERY_TIMEOUT.toNanos();
        while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
            long length = SystemCalls.recvfrom(fd, message, message.capacity(), 0, sender, senderLength);
            boolean fromAnotherSpeaker = length == ADVERTISEMENT_BYTES && message.getInt(4) == 0;
            if (length >= ADVERTISEMENT_BYTES && message.get(0) == ADVERTISEMENT && !fromAnotherSpeaker) {
                byte[] bytes = new byte[16];
                sender.get(8, bytes);
                InetAddress router = Inet6Address.getByAddress(null, bytes, link.getIndex());
                if (router.isLinkLocalAddress()) {
                    return router;
                }
            }
        }
        throw new IOException("no router advertisement received on "
                + link.getName()
                + ": enable router advertisements for that link on the router, or use peerAddress");
    }
}
