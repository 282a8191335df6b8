package dev.metallbj.lab.probe;

import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps long-lived TCP connections open and sends an HTTP request on each every second. A broken connection is not
 * reopened. One thread in the client's namespace does all I/O until this object is closed. Thread-safe.
 */
public final class HeldConnections implements AutoCloseable {
    /**
     * A connection without a response for this long counts as broken. TCP would retry for minutes, but users give up.
     */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private static final long TICK_MILLIS = 20;

    private final int count;
    private final List<HeldConnection> connections = new ArrayList<>();
    private final Thread thread;
    private volatile boolean closed;

    private HeldConnections(ClientHost client, List<InetSocketAddress> targets) {
        this.count = targets.size();
        this.thread = Thread.ofPlatform().daemon().name("held-connections").unstarted(() -> run(client, targets));
    }

    /**
     * Starts to open the connections and returns immediately.
     *
     * @param ips the connections are spread evenly over these
     * @param port the port of a server that supports HTTP keep-alive
     */
    public static HeldConnections open(ClientHost client, List<String> ips, int port, int count) {
        List<InetSocketAddress> targets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            targets.add(new InetSocketAddress(ips.get(i % ips.size()), port));
        }
        HeldConnections held = new HeldConnections(client, targets);
        held.thread.start();
        return held;
    }

    private void run(ClientHost client, List<InetSocketAddress> targets) {
        try {
            client.host().namespace().call(() -> {
                hold(targets);
                return true;
            });
        } catch (IOException e) {
            throw new UncheckedIOException("I/O error in the connections of " + client, e);
        }
    }

    private void hold(List<InetSocketAddress> targets) throws IOException {
        try (Selector selector = Selector.open()) {
            synchronized (this) {
                long now = System.nanoTime();
                for (InetSocketAddress target : targets) {
                    // Spread the requests over each second.
                    long first = now + HeldConnection.REQUEST_INTERVAL_NANOS * connections.size() / count;
                    connections.add(new HeldConnection(target, selector, first));
                }
            }
            while (!closed) {
                selector.select(TICK_MILLIS);
                synchronized (this) {
                    selector.selectedKeys().forEach(key -> ((HeldConnection) key.attachment()).progress(key));
                    selector.selectedKeys().clear();
                    long now = System.nanoTime();
                    connections.forEach(connection -> connection.tick(now));
                }
            }
        } finally {
            connections.forEach(HeldConnection::close);
        }
    }

    /** Returns the results so far. */
    public synchronized HeldReport report() {
        return new HeldReport(connections.stream().map(HeldConnection::report).toList());
    }

    /**
     * Waits until each connection gets another response or breaks, at most {@link #RESPONSE_TIMEOUT} plus a second,
     * then reports.
     */
    public HeldReport settledReport() {
        List<HeldReport.Held> before = report().connections();
        Await.until(RESPONSE_TIMEOUT.plusSeconds(1), () -> isSettled(before));
        return report();
    }

    private boolean isSettled(List<HeldReport.Held> before) {
        List<HeldReport.Held> now = report().connections();
        for (int i = 0; i < now.size(); i++) {
            int answers = i < before.size() ? before.get(i).answers() : 0;
            if (now.get(i).failure().isEmpty() && now.get(i).answers() <= answers) {
                return false;
            }
        }
        return now.size() == count;
    }

    /** Closes all connections. The report remains available. Idempotent. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
