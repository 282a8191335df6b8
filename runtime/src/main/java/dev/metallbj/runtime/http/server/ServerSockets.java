package dev.metallbj.runtime.http.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The listening sockets of one port: a primary socket, and one for each additional address. The listener's thread owns
 * it, except for {@link #port}.
 */
final class ServerSockets implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServerSockets.class);

    /** A CPU-throttled process accepts nothing for up to 100 ms, and a client that finds the queue full waits for 1 s. */
    private static final int BACKLOG = 1024;

    /** The unread input of each waiting connection counts towards the container's memory limit. */
    private static final int RECEIVE_BUFFER_BYTES = 16 << 10;

    private final Selector selector;
    private final ServerSocketChannel primary;
    private final Map<InetAddress, ServerSocketChannel> additional = new HashMap<>();
    private final Set<InetAddress> failing = new HashSet<>();

    /**
     * Binds the primary socket.
     *
     * @throws IOException if it cannot be bound
     */
    ServerSockets(InetSocketAddress address, Selector selector) throws IOException {
        this.selector = selector;
        this.primary = bind(address);
    }

    int port() {
        return primary.socket().getLocalPort();
    }

    /** Listens on exactly these additional addresses. One that cannot be bound is logged once, and tried next time. */
    void setAdditional(Set<InetAddress> addresses) throws IOException {
        for (Map.Entry<InetAddress, ServerSocketChannel> socket : additional.entrySet()) {
            if (!addresses.contains(socket.getKey())) {
                socket.getValue().close();
            }
        }
        additional.keySet().retainAll(addresses);
        failing.retainAll(addresses);
        for (InetAddress address : addresses) {
            if (!additional.containsKey(address)) {
                tryToAdd(address);
            }
        }
    }

    private void tryToAdd(InetAddress address) {
        try {
            additional.put(address, bind(new InetSocketAddress(address, port())));
        } catch (IOException | UnsupportedAddressTypeException e) {
            if (failing.add(address)) {
                // A node without IPv6 has no ::1.
                LOG.atLevel(address.isLoopbackAddress() ? Level.DEBUG : Level.WARN)
                        .addKeyValue("address", address.getHostAddress())
                        .addKeyValue("port", port())
                        .addKeyValue("cause", e.toString())
                        .log("cannot listen on this address; retrying until the node has it and the port is free");
            }
        }
    }

    private ServerSocketChannel bind(InetSocketAddress address) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
            socket.bind(address, BACKLOG).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            return socket;
        } catch (IOException | UnsupportedAddressTypeException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try (primary) {
            setAdditional(Set.of());
        }
    }
}
