package dev.metallbj.speaker.netlink;

import dev.metallbj.speaker.netlink.wire.RouteMessage;
import dev.metallbj.speaker.netlink.wire.RouteMessageDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * An rtnetlink socket (netlink(7), rtnetlink(7)) in the network namespace of the thread that opens it.
 *
 * <p>Any thread may call {@link #send}. A single thread receives and also closes the socket, so that no thread blocks
 * on a closed socket.
 */
final class NetlinkSocket implements AutoCloseable {
    /** {@code RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR}: links and addresses. */
    static final int LINKS_AND_ADDRESSES = 0x1 | 0x10 | 0x100;

    /** No multicast groups, so the socket receives only responses. */
    static final int NO_GROUPS = 0;

    /** Returned by {@link #receive} if no data arrived in time. */
    static final int NO_DATA = 0;

    /** Returned by {@link #receive} if the receive buffer overran and messages were lost. */
    static final int OVERRUN = -1;

    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW_CLOEXEC = 3 | 0x8_0000;
    private static final int NETLINK_ROUTE = 0;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUF = 8;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int ADDRESS_LENGTH = 12;
    private static final int PORT_OFFSET = 4;
    private static final int GROUPS_OFFSET = 8;

    /** The maximum size of one read. A notification has a few hundred bytes. */
    private static final int BUFFER_BYTES = 16 * 1024;

    private static final Duration DUMP_TIMEOUT = Duration.ofMillis(100);
    private static final int DUMP_BUFFER_BYTES = 64 * 1024;

    private final ByteBuffer buffer = allocate(BUFFER_BYTES);
    private final ByteBuffer sender = allocate(ADDRESS_LENGTH);
    private final ByteBuffer senderLength = allocate(Integer.BYTES);
    // The file descriptor, or -1 if closed. Guarded by this, because a closed descriptor may be reused immediately.
    private int fd;

    private NetlinkSocket(int groups, Duration timeout, int receiveBufferBytes) throws IOException {
        fd = SystemCalls.check("socket(AF_NETLINK)", SystemCalls.socket(AF_NETLINK, SOCK_RAW_CLOEXEC, NETLINK_ROUTE));
        try {
            setUp(groups, timeout, receiveBufferBytes);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Opens a socket.
     *
     * @param groups {@link #LINKS_AND_ADDRESSES} or {@link #NO_GROUPS}
     * @param timeout how long {@link #receive} waits
     * @param receiveBufferBytes the requested size of the receive buffer, which the kernel may cap
     * @throws IOException if a system call fails; the message contains the call and the errno
     */
    static NetlinkSocket open(int groups, Duration timeout, int receiveBufferBytes) throws IOException {
        return new NetlinkSocket(groups, timeout, receiveBufferBytes);
    }

    /**
     * Lists a kernel table on a socket of its own.
     *
     * @param request encodes the dump request for a sequence number
     * @throws IOException if a system call fails, or the listing does not end
     */
    static List<RouteMessage> dump(IntFunction<byte[]> request) throws IOException {
        List<RouteMessage> messages = new ArrayList<>();
        try (NetlinkSocket socket = open(NO_GROUPS, DUMP_TIMEOUT, DUMP_BUFFER_BYTES)) {
            boolean isSent = socket.send(request.apply(1));
            while (messages.isEmpty() || !endsDump(messages.getLast())) {
                if (!isSent || socket.receive(true) <= 0) {
                    throw new IOException("the kernel did not respond to the netlink request");
                }
                RouteMessageDecoder.read(socket.received(), messages::add);
            }
        }
        return messages;
    }

    private static boolean endsDump(RouteMessage message) {
        return message instanceof RouteMessage.EndOfDump || message instanceof RouteMessage.Acknowledgement;
    }

    private void setUp(int groups, Duration timeout, int receiveBufferBytes) throws IOException {
        ByteBuffer bufferSize = allocate(Integer.BYTES).putInt(0, receiveBufferBytes);
        if (setOption(SO_RCVBUFFORCE, bufferSize) < 0) { // needs CAP_NET_ADMIN
            SystemCalls.check("setsockopt(SO_RCVBUF)", setOption(SO_RCVBUF, bufferSize));
        }
        ByteBuffer time = allocate(2 * Long.BYTES) // struct timeval
                .putLong(0, timeout.toSeconds())
                .putLong(Long.BYTES, timeout.toNanosPart() / 1_000);
        SystemCalls.check("setsockopt(SO_RCVTIMEO)", setOption(SO_RCVTIMEO, time));
        ByteBuffer address = allocate(ADDRESS_LENGTH) // struct sockaddr_nl
                .putShort(0, (short) AF_NETLINK)
                .putInt(GROUPS_OFFSET, groups);
        SystemCalls.check("bind(AF_NETLINK)", SystemCalls.bind(fd, address, ADDRESS_LENGTH));
    }

    private int setOption(int option, ByteBuffer value) {
        return SystemCalls.setsockopt(fd, SOL_SOCKET, option, value, value.capacity());
    }

    /**
     * Sends a request. Thread-safe and non-blocking.
     *
     * @return false if the kernel did not accept it or the socket is closed
     */
    synchronized boolean send(byte[] request) {
        if (fd < 0) {
            return false;
        }
        return SystemCalls.send(fd, request, request.length, MSG_DONTWAIT) == request.length;
    }

    /**
     * Reads the kernel's messages into {@link #received}.
     *
     * @param wait whether to block if no data is available
     * @return the number of bytes, {@link #NO_DATA} or {@link #OVERRUN}
     * @throws IOException if the socket is no longer usable
     */
    int receive(boolean wait) throws IOException {
        while (true) {
            buffer.clear();
            senderLength.putInt(0, ADDRESS_LENGTH);
            int length =
                    (int) SystemCalls.recvfrom(fd, buffer, BUFFER_BYTES, wait ? 0 : MSG_DONTWAIT, sender, senderLength);
            if (length > 0 && sender.getInt(PORT_OFFSET) != 0) {
                continue; // sent by another process, not by the kernel
            }
            if (length >= 0) {
                buffer.limit(length);
                return length;
            }
            int error = SystemCalls.errno();
            switch (error) {
                case SystemCalls.EINTR -> {}
                case SystemCalls.EAGAIN -> {
                    return NO_DATA;
                }
                case SystemCalls.ENOBUFS -> {
                    return OVERRUN;
                }
                default -> throw new IOException("recvfrom(AF_NETLINK): errno " + error);
            }
        }
    }

    /** Returns the data of the last {@link #receive}, which is valid until the next one. */
    ByteBuffer received() {
        return buffer;
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.nativeOrder());
    }

    @Override
    public synchronized void close() {
        if (fd >= 0) {
            SystemCalls.close(fd);
            fd = -1;
        }
    }
}
