package dev.metallbj.lab.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP relay between the machine's own network namespace and a lab namespace, in either direction, or within a lab
 * namespace. If the server refuses a connection, the relay closes only that connection, so it survives restarts of the
 * server.
 *
 * <p>Each connection uses two platform threads, because a virtual thread could run on a carrier thread that was started
 * inside a namespace.
 */
public final class Relay implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private final ServerSocket listener;
    private final Connector connector;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    private Relay(ServerSocket listener, Connector connector) {
        this.listener = listener;
        this.connector = connector;
    }

    /** Opens a connection to the server. */
    private interface Connector {
        Socket connect() throws IOException;
    }

    /**
     * Listens on a free port of 127.0.0.1.
     *
     * @param target an address that is reachable from {@code namespace}
     */
    public static Relay start(Namespace namespace, InetSocketAddress target) throws IOException {
        return start(listen(), () -> namespace.call(() -> connect(target)));
    }

    /**
     * Listens on a free port of 127.0.0.1 in {@code namespace}.
     *
     * @param port the port of a server on the machine's own 127.0.0.1
     */
    public static Relay startInside(Namespace namespace, int port) throws IOException {
        InetSocketAddress target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return start(namespace.call(Relay::listen), () -> connect(target));
    }

    /**
     * Makes a server on the loopback address of {@code namespace} reachable at another of its addresses.
     *
     * @param address has the server's port
     */
    public static Relay expose(Namespace namespace, InetSocketAddress address) throws IOException {
        InetSocketAddress target = new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort());
        return start(
                namespace.call(() -> new ServerSocket(address.getPort(), 0, address.getAddress())),
                () -> namespace.call(() -> connect(target)));
    }

    private static Relay start(ServerSocket listener, Connector connector) {
        Relay relay = new Relay(listener, connector);
        startThread("relay-accept", relay::accept);
        return relay;
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static Socket connect(InetSocketAddress target) throws IOException {
        Socket socket = new Socket();
        socket.connect(target, CONNECT_TIMEOUT_MILLIS);
        return socket;
    }

    /** Returns the port on which the relay listens. */
    public int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket near = listener.accept();
                sockets.add(near);
                startThread("relay-connect", () -> connect(near));
            } catch (IOException e) {
                // The relay was closed, or the peer has already disconnected.
            }
        }
    }

    private void connect(Socket near) {
        try {
            Socket far = connector.connect();
            sockets.add(far);
            if (listener.isClosed()) { // Closed since the connection was accepted, so close() may have missed these
                // sockets.
                end(near);
                end(far);
                return;
            }
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            startThread("relay-back", () -> pump(far, near));
            pump(near, far);
        } catch (IOException | IllegalStateException e) {
            end(near);
        }
    }

    /** Closes both sides as soon as one closes. HTTP needs no half-closed connections. */
    private void pump(Socket from, Socket to) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            in.transferTo(out);
        } catch (IOException e) {
            // One side has disconnected. The other is closed below.
        } finally {
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is closed anyway.
        }
    }

    private static void startThread(String name, Runnable task) {
        Thread.ofPlatform().daemon().name(name).start(task);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        sockets.forEach(this::end);
    }
}
