package dev.metallbj.speaker.bgp.socket;

import static dev.metallbj.speaker.netlink.SystemCalls.check;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import dev.metallbj.speaker.netlink.SystemCalls;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.NetworkChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Calls setsockopt(2) on an open socket. Thread-safe. */
public final class SocketOptions {
    static final int SOL_SOCKET = 1;
    static final int IPPROTO_IPV6 = 41;
    static final short AF_INET6 = 10;

    private static final short AF_INET = 2;
    private static final int IPPROTO_IP = 0;
    private static final int IPPROTO_TCP = 6;
    private static final int SO_SNDBUF = 7;
    private static final int SO_BINDTODEVICE = 25;
    private static final int SO_ATTACH_FILTER = 26;
    private static final int IP_TOS = 1;
    private static final int IP_TTL = 2;
    private static final int IPV6_UNICAST_HOPS = 16;
    private static final int IPV6_TCLASS = 67;
    private static final int TCP_MD5SIG = 14;
    private static final int SKF_NET_OFF = -0x100000;

    /** DSCP CS6 (RFC 4594 section 3.2). */
    private static final int NETWORK_CONTROL = 0xc0;

    /** A send buffer size that no other socket uses, which identifies a socket in {@link #descriptor}. */
    private static final int MARKER_BUFFER_SIZE = 54_321;

    private static final int SEND_BUFFER = 65_536;

    private final int fd;
    private final boolean v4;

    SocketOptions(int fd, boolean v4) {
        this.fd = fd;
        this.v4 = v4;
    }

    public static ProtocolFamily family(InetAddress address) {
        return address instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
    }

    /**
     * Configures an unbound channel for traffic to routers: TTL 255 (RFC 5082), the traffic class and the device.
     *
     * @param router determines the address family
     * @param device an interface or a VRF, or empty for none
     */
    public static SocketOptions prepare(NetworkChannel channel, InetAddress router, String device) throws IOException {
        SocketOptions options = new SocketOptions(descriptor(channel), router instanceof Inet4Address);
        int level = options.v4 ? IPPROTO_IP : IPPROTO_IPV6;
        options.set("TTL", level, options.v4 ? IP_TTL : IPV6_UNICAST_HOPS, 255);
        options.set("traffic class", level, options.v4 ? IP_TOS : IPV6_TCLASS, NETWORK_CONTROL);
        if (!device.isEmpty()) {
            options.device(device);
        }
        return options;
    }

    /**
     * Finds the channel's file descriptor, which Java does not expose. The port cannot identify it, because in a VRF
     * the device must be set before the socket is bound.
     */
    private static synchronized int descriptor(NetworkChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_SNDBUF, MARKER_BUFFER_SIZE);
        try {
            int[] size = {0};
            for (Path one : descriptors()) {
                int fd = Integer.parseInt(String.valueOf(one.getFileName()));
                if (SystemCalls.getsockopt(fd, SOL_SOCKET, SO_SNDBUF, size, new int[] {4}) == 0
                        && size[0] == 2 * MARKER_BUFFER_SIZE) {
                    return fd;
                }
            }
            throw new IOException("a new socket was not found in /proc/self/fd: net.core.wmem_max must be at least "
                    + MARKER_BUFFER_SIZE);
        } finally {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER);
        }
    }

    static List<Path> descriptors() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc/self/fd"))) {
            return all.toList();
        }
    }

    /** Attaches a filter that drops packets with a lower TTL, because Java cannot read the TTL of a packet. */
    public void minimumTtl(int ttl) throws IOException {
        try (Memory program = new Memory(4 * 8)) {
            ByteBuffer code = program.getByteBuffer(0, program.size());
            instruction(code, 0x30, 0, SKF_NET_OFF + (v4 ? 8 : 7)); // Load the TTL.
            instruction(code, 0x35, 1, ttl); // Compare it with the minimum.
            instruction(code, 0x06, 0, 0xffff); // Accept, or else drop.
            instruction(code, 0x06, 0, 0);
            set(
                    "TTL filter",
                    SOL_SOCKET,
                    SO_ATTACH_FILTER,
                    struct(16).putShort(0, (short) 4).putLong(8, Pointer.nativeValue(program)));
        }
    }

    private static void instruction(ByteBuffer code, int operation, int skipIfFalse, int operand) {
        code.putShort((short) operation).put((byte) 0).put((byte) skipIfFalse).putInt(operand);
    }

    /** Sets the TCP MD5 password (RFC 2385), using a {@code struct tcp_md5sig}. */
    void password(InetAddress router, String password) throws IOException {
        byte[] key = password.getBytes(UTF_8);
        set(
                "password (the kernel needs CONFIG_TCP_MD5SIG)",
                IPPROTO_TCP,
                TCP_MD5SIG,
                struct(216)
                        .putShort(0, v4 ? AF_INET : AF_INET6)
                        .put(v4 ? 4 : 8, router.getAddress())
                        .putShort(130, (short) key.length)
                        .put(136, key));
    }

    void device(String name) throws IOException {
        byte[] bytes = name.getBytes(UTF_8);
        set(
                "device \"" + name + "\" (does this node have it?)",
                SOL_SOCKET,
                SO_BINDTODEVICE,
                struct(bytes.length + 1).put(0, bytes));
    }

    void set(String what, int level, int option, int value) throws IOException {
        set(what, level, option, struct(4).putInt(0, value));
    }

    void set(String what, int level, int option, ByteBuffer value) throws IOException {
        check("cannot set the " + what, SystemCalls.setsockopt(fd, level, option, value, value.capacity()));
    }

    static ByteBuffer struct(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.nativeOrder());
    }
}
