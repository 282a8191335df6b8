package dev.metallbj.runtime.http.server;

import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.runtime.tls.ServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one port. Its thread accepts connections, receives requests and enforces timeouts, and never waits for a
 * client. No client can lock others out, either with connections ({@link OpenConnections}, {@link ConnectionQueue}) or
 * with requests ({@link RequestQueue}). The methods are thread-safe.
 */
public final class HttpListener {

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    /** After this many new connections, the open ones are served, so that a new client is read before it is evicted. */
    private static final int ACCEPT_BATCH_SIZE = 32;

    private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(10);

    /** How often stalled connections are looked for while others are waiting. */
    private static final Duration STALL_CHECK_INTERVAL = Duration.ofMillis(50);

    private static final Duration ADDRESS_CHECK_INTERVAL = Duration.ofSeconds(2);

    private final PortKind kind;
    private final Routes routes;
    private final Optional<ServerTls> tls;
    private final ServerSockets sockets;
    private final Selector selector;
    private final OpenConnections<HttpConnection> open;
    private final ConnectionQueue<HttpConnection> connections;
    private final RequestQueue requests;
    private final Queue<HttpConnection> responded = new ConcurrentLinkedQueue<>();
    private final ExecutorService handlers;
    private final Thread thread;
    private volatile boolean closed;
    private volatile Optional<Supplier<Set<InetAddress>>> additionalAddresses = Optional.empty();
    private long nextAddressCheck = System.nanoTime();

    /**
     * Binds the port and starts serving.
     *
     * @param name the name of the handler threads
     * @param tls if present, the port serves only HTTPS
     * @throws IOException if the port cannot be opened
     */
    public HttpListener(String name, InetSocketAddress address, PortKind kind, Routes routes, Optional<ServerTls> tls)
            throws IOException {
        this.kind = kind;
        this.routes = routes;
        this.requests = new RequestQueue(routes.isSlow());
        this.tls = tls;
        this.open = new OpenConnections<>(kind.maxConnections);
        this.connections = new ConnectionQueue<>(kind.maxServed, kind.clientShare);
        this.handlers = WorkThreads.onDemand(name, RequestQueue.MAX_RUNNING);
        this.selector = Selector.open();
        try {
            this.sockets = new ServerSockets(address, selector);
        } catch (IOException e) {
            selector.close();
            throw e;
        }
        this.thread = Thread.ofPlatform().daemon().name("http-" + name).start(this::run);
    }

    /** Returns the port number. */
    public int port() {
        return sockets.port();
    }

    /**
     * Also listens on these addresses, as soon as they can be bound.
     *
     * @param addresses called every 2 s on the listener's thread; must not block
     */
    public void alsoListenOn(Supplier<Set<InetAddress>> addresses) {
        additionalAddresses = Optional.of(addresses);
        selector.wakeup();
    }

    /** Closes the port and all of its connections, and waits until the kernel has released the port. */
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try (selector;
                sockets) {
            long polledAt = System.nanoTime();
            while (!closed) {
                long nanos = Math.min(closeExpired(polledAt), checkAddresses());
                polledAt = System.nanoTime();
                selector.select(this::onReady, nanos == Long.MAX_VALUE ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
                admit(polledAt);
                dispatch();
            }
        } catch (IOException e) {
            LOG.atError().setCause(e).addKeyValue("port", port()).log("an HTTP port has stopped responding");
        } finally {
            open.all().forEach(HttpConnection::close);
            handlers.shutdownNow();
        }
    }

    /** Returns the nanoseconds until the next check, or {@link Long#MAX_VALUE} for none. */
    private long checkAddresses() throws IOException {
        if (additionalAddresses.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long now = System.nanoTime();
        if (nextAddressCheck - now <= 0) {
            sockets.setAdditional(additionalAddresses.get().get());
            nextAddressCheck = now + ADDRESS_CHECK_INTERVAL.toNanos();
        }
        return nextAddressCheck - now;
    }

    private void onReady(SelectionKey key) {
        if (key.attachment() instanceof HttpConnection connection) {
            if (connection.awaitsAdmission()) {
                enqueue(connection);
            } else {
                advance(connection);
            }
            return;
        }
        try {
            for (int i = 0; i < ACCEPT_BATCH_SIZE; i++) {
                SocketChannel client = ((ServerSocketChannel) key.channel()).accept();
                if (client == null) {
                    return;
                }
                register(client);
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("a connection could not be accepted");
            // Without a pause, a process that has run out of file descriptors would spin.
            LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
        }
    }

    private void register(SocketChannel client) throws IOException {
        try {
            open.add(new HttpConnection(client, selector, kind, tls));
        } catch (IOException e) {
            LOG.atTrace().setCause(e).log("a client is gone");
            client.close();
        }
    }

    private void enqueue(HttpConnection connection) {
        if (!connection.isClosed()) {
            connection.suspend();
            connections.add(connection);
        }
    }

    /** Starts to read from the waiting connections for which there is room. */
    private void admit(long polledAt) {
        while (connections.hasWaiting()) {
            HttpConnection next = connections.next(polledAt).orElse(null);
            if (next == null) {
                return;
            }
            next.admit();
            advance(next);
        }
    }

    private void advance(HttpConnection connection) {
        try {
            if (!connection.isClosed() && connection.advance()) {
                requests.add(connection);
            }
        } catch (IOException | RuntimeException e) {
            // The TLS stack reports some malformed input with unchecked exceptions.
            LOG.atTrace().setCause(e).log("a client is gone, or was cut off");
            connection.close();
        }
    }

    /** Takes back the connections that have their response, and starts the requests for which a handler is free. */
    private void dispatch() {
        while (true) {
            for (HttpConnection connection = responded.poll(); connection != null; connection = responded.poll()) {
                requests.finished(connection);
                connection.resume();
                advance(connection);
            }
            HttpConnection next = requests.next().orElse(null);
            if (next == null) {
                return;
            }
            if (kind == PortKind.PROBES) {
                respond(next);
            } else {
                handlers.execute(() -> respond(next));
            }
        }
    }

    private void respond(HttpConnection connection) {
        try {
            connection.respond(routes);
        } finally {
            responded.add(connection);
            selector.wakeup();
        }
    }

    /**
     * Closes the connections that had timed out when the last poll began. The input of others may only be unread.
     *
     * @return the nanoseconds until the next timeout, or {@link Long#MAX_VALUE} for none
     */
    private long closeExpired(long polledAt) {
        long now = System.nanoTime();
        long next = connections.hasWaiting() ? STALL_CHECK_INTERVAL.toNanos() : Long.MAX_VALUE;
        for (HttpConnection connection : open.all()) {
            if (connection.deadline() - polledAt <= 0 || connection.isClosed()) {
                connection.close();
                open.remove(connection);
            } else {
                next = Math.clamp(connection.deadline() - now, 0, next);
            }
        }
        return next;
    }
}
