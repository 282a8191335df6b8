package dev.metallbj.lab.controller;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A TCP relay between a controller and the API server that simulates network faults. Thread-safe.
 *
 * <p>{@link #hold} delays the controller's requests while responses still arrive. Held data is delivered later, even on
 * connections that the controller has abandoned. {@link #cut} disconnects the controller while the test can still reach
 * the server. {@link #blackholeConnections} drops traffic silently, as after a power loss or a firewall timeout.
 */
final class FaultInjectingRelay implements AutoCloseable {

    private final URI server;
    private final ServerSocket listener;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger generation = new AtomicInteger();
    private final AtomicInteger stallAfterBytes = new AtomicInteger(Integer.MAX_VALUE);
    private final AtomicInteger stalls = new AtomicInteger();
    private boolean holding;
    private volatile boolean cut;

    /** @param server the URL of the API server on this machine */
    FaultInjectingRelay(String server) throws IOException {
        this.server = URI.create(server);
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    /** Returns the URL that reaches the API server through this relay. */
    String url() {
        return "https://127.0.0.1:" + listener.getLocalPort();
    }

    /** Returns how many connections it has accepted since it was last cut. */
    int connections() {
        return sockets.size() / 2;
    }

    /** Returns whether one of the connections that it has accepted since it was last cut has been closed. */
    boolean hasClosedConnection() {
        return sockets.stream().anyMatch(Socket::isClosed);
    }

    /** Holds back everything that the controller sends from now on. */
    synchronized void hold() {
        holding = true;
    }

    /** Delivers the held data and resumes forwarding. */
    synchronized void release() {
        holding = false;
        notifyAll();
    }

    /** Closes all connections, and closes new ones immediately. */
    void cut() throws IOException {
        cut = true;
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    /** Accepts new connections again. */
    void restore() {
        cut = false;
    }

    /** Silently stops forwarding on all open connections. New connections still work. */
    void blackholeConnections() {
        generation.incrementAndGet();
    }

    /** Stops forwarding on the next connection that receives more than {@code bytes} from the API server. */
    void stallOnceAfter(int bytes) {
        stallAfterBytes.set(bytes);
    }

    /** Returns how many connections {@link #stallOnceAfter} has stalled. */
    int stalls() {
        return stalls.get();
    }

    private void stallIfDue(long received) throws InterruptedException {
        int limit = stallAfterBytes.get();
        if (received > limit && stallAfterBytes.compareAndSet(limit, Integer.MAX_VALUE)) {
            stalls.incrementAndGet();
            closed.await();
        }
    }

    /** Blocks until the relay closes if the connection belongs to an earlier generation. */
    private void blockIfDead(int createdIn) throws InterruptedException {
        if (generation.get() != createdIn) {
            closed.await();
        }
    }

    private synchronized void awaitRelease() throws InterruptedException {
        while (holding) {
            wait();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket clientSide = listener.accept();
                if (cut) {
                    clientSide.close();
                    continue;
                }
                sockets.add(clientSide);
                Socket serverSide = new Socket(server.getHost(), server.getPort());
                sockets.add(serverSide);
                int createdIn = generation.get();
                start(() -> pump(clientSide, serverSide, true, createdIn));
                start(() -> pump(serverSide, clientSide, false, createdIn));
            } catch (IOException e) {
                // The relay was closed, or the API server is down.
            }
        }
    }

    private void pump(Socket from, Socket to, boolean held, int createdIn) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[16 * 1024];
            long received = 0;
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                received += length;
                if (held) {
                    awaitRelease();
                } else {
                    stallIfDue(received);
                }
                blockIfDead(createdIn);
                out.write(buffer, 0, length);
            }
            if (held) {
                awaitRelease();
            }
            blockIfDead(createdIn);
        } catch (IOException e) {
            // One side closed the connection.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void start(Runnable what) {
        Thread.ofPlatform().daemon().name("holding-relay").start(what);
    }

    @Override
    public void close() {
        release();
        closed.countDown();
        try {
            listener.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            // A failure to close does not affect the test.
        }
    }
}
