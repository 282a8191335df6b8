package dev.metallbj.runtime.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.http.server.OpenConnections.Phase;
import dev.metallbj.runtime.tls.ServerTls;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of one connection in sequence. The listener's thread receives each request without blocking, so
 * an idle or slow client needs no thread. It then lends the connection to a handler thread for {@link #respond}.
 */
final class HttpConnection implements ConnectionQueue.Connection {

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** Applies to a TLS handshake, and to a request from its first byte to its last. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    /** Applies to the wait for admission, to the wait for a handler thread, and to the response. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    /** Longer than the API server's 90 s, so that the client closes first. Otherwise a request in flight could be lost. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The time for which a client may keep sending after the response. An immediate close could lose the response (RFC
     * 9112 section 9.6).
     */
    private static final Duration LINGER_TIMEOUT = Duration.ofSeconds(2);

    /** A client sends its first message at once, so only the network can delay a part of it. */
    private static final Duration NEW_STALL_TIMEOUT = Duration.ofMillis(200);

    /** A connection that was used more recently is probably about to carry another request. */
    private static final Duration IDLE_STALL_TIMEOUT = Duration.ofSeconds(2);

    /**
     * This much of a body is received before a handler thread is used, if the client has declared its length. It covers
     * most admission reviews.
     */
    private static final int PREFETCH_BYTES = 32 << 10;

    private static final int BUFFER_BYTES = 4 << 10;

    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8);

    private final PortKind kind;
    private final SocketChannel socket;
    private final InetAddress client;
    private final ClientChannel channel;
    private final ClientStreams streams;
    private final SelectionKey key;

    /** Wakes a handler thread that waits for the socket. */
    private final Semaphore ready = new Semaphore(0);

    private RequestHead.Parser parser;
    private @Nullable RequestHead head;
    private @Nullable InvalidRequestException rejection;
    private boolean isAdmitted;
    private boolean isLast;
    private Phase phase = Phase.NEW;
    private long since = System.nanoTime();
    private long quietSince = since;
    private volatile long deadline;

    /** Registers an accepted socket with the selector, with this object as the key's attachment. */
    HttpConnection(SocketChannel socket, Selector selector, PortKind kind, Optional<ServerTls> tls) throws IOException {
        this.kind = kind;
        this.socket = socket;
        this.client = socket.socket().getInetAddress();
        this.parser = new RequestHead.Parser(kind);
        this.channel = new ClientChannel(socket, tls, this::onHandshake);
        this.streams = new ClientStreams(channel, this::awaitSocket);
        // A response must not wait for the client's delayed ACK.
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        this.key = socket.register(selector, SelectionKey.OP_READ, this);
        setTimeout(READ_TIMEOUT);
    }

    private void onHandshake() {
        enter(Phase.IDLE);
        setTimeout(IDLE_TIMEOUT);
    }

    /** Returns whether {@link #admit} has yet to be called. Until then, nothing is read. */
    boolean awaitsAdmission() {
        return !isAdmitted;
    }

    /** Leaves the first input unread, and stops selecting the socket. */
    void suspend() {
        key.interestOps(0);
        quietSince = System.nanoTime();
        setTimeout(RESPONSE_TIMEOUT);
    }

    /** Starts the time for the handshake or the first request. Call {@link #advance} next. */
    void admit() {
        isAdmitted = true;
        setTimeout(READ_TIMEOUT);
    }

    /**
     * Continues after the socket has become ready.
     *
     * @return whether a request has arrived, in which case the caller must arrange for {@link #respond}
     * @throws IOException if the connection must be closed
     */
    boolean advance() throws IOException {
        if (phase == Phase.ACTIVE) {
            key.interestOps(0);
            ready.release();
            return false;
        }
        if (phase == Phase.IDLE) {
            quietSince = System.nanoTime();
        }
        if (isLast) {
            // Discard input until the client has read the response and disconnects.
            checkOpen(socket.read(ByteBuffer.allocate(BUFFER_BYTES)));
            key.interestOps(SelectionKey.OP_READ);
            return false;
        }
        for (int wanted = parse(); wanted > 0; wanted = parse()) {
            if (checkOpen(streams.fill(wanted)) == 0) {
                key.interestOps(channel.awaitedOperation());
                return false;
            }
        }
        key.interestOps(0);
        enter(Phase.ACTIVE);
        return true;
    }

    /** Parses what has arrived. Returns how many bytes must be buffered to continue, or 0 if a handler can start. */
    private int parse() {
        if (head == null) {
            boolean hadBegun = parser.hasBegun();
            try {
                head = parser.parse(streams.received()).orElse(null);
            } catch (InvalidRequestException e) {
                rejection = e;
                return 0;
            }
            if (parser.hasBegun() && !hadBegun) {
                setTimeout(READ_TIMEOUT);
            }
        }
        if (head == null) {
            return 1;
        }
        int buffered = streams.received().remaining();
        if (head.length() >= 0 && buffered >= head.length()) {
            setTimeout(RESPONSE_TIMEOUT);
        }
        int wanted = head.waitsToContinue() ? 0 : Math.clamp(head.length(), 0, PREFETCH_BYTES);
        return buffered < wanted ? wanted : 0;
    }

    /** Handles the request that has arrived. Runs on a handler thread, and must be followed by {@link #resume}. */
    void respond(Routes routes) {
        OutputStream out = new BufferedOutputStream(streams.output(), BUFFER_BYTES);
        try {
            isLast = !respond(routes, out);
            out.flush();
            if (isLast) {
                channel.shutdownOutput();
            }
        } catch (IOException | CancelledKeyException e) {
            LOG.atTrace().setCause(e).log("a client is gone, or was cut off");
            close();
        } catch (RuntimeException e) {
            LOG.atError().addKeyValue("path", path()).setCause(e).log("cannot respond to a request");
            close();
        }
    }

    /** Returns whether the connection can be reused. */
    private boolean respond(Routes routes, OutputStream out) throws IOException {
        if (head == null) {
            reject(Objects.requireNonNull(rejection), out);
            return false;
        }
        if (head.waitsToContinue()) {
            out.write(CONTINUE);
            out.flush();
        }
        Exchange exchange = null;
        try {
            RequestBody body = new RequestBody(streams.input(), head.length(), () -> setTimeout(RESPONSE_TIMEOUT));
            // If this consumes the whole body, the connection can be reused even if the handler ignores the body.
            InputStream start = new ByteArrayInputStream(body.readNBytes(PREFETCH_BYTES));
            exchange = new Exchange(socket.socket(), head, body, new SequenceInputStream(start, body), out);
            routes.handle(exchange);
            return exchange.keepsConnection();
        } catch (InvalidRequestException e) {
            if (exchange != null && exchange.getResponseCode() >= 0) {
                throw e;
            }
            reject(e, out);
            return false;
        }
    }

    private static void reject(InvalidRequestException problem, OutputStream out) throws IOException {
        byte[] body = (problem.getMessage() + "\n").getBytes(UTF_8);
        out.write(ResponseHead.of(
                problem.status(),
                Map.of(
                        "Content-Type", List.of("text/plain; charset=utf-8"),
                        "Content-Length", List.of(Integer.toString(body.length)),
                        "Connection", List.of("close"))));
        out.write(body);
    }

    /** Blocks a handler until the listener's thread finds the socket ready, or closes it. */
    private void awaitSocket() throws IOException {
        if (kind == PortKind.PROBES) {
            throw new IOException("the client does not read its response");
        }
        key.interestOps(channel.awaitedOperation());
        key.selector().wakeup();
        try {
            ready.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port is closed");
        }
    }

    /** Takes the connection back from a handler thread. Call {@link #advance} next, because input may be buffered. */
    void resume() {
        parser = new RequestHead.Parser(kind);
        head = null;
        enter(Phase.IDLE);
        setTimeout(isLast ? LINGER_TIMEOUT : IDLE_TIMEOUT);
    }

    /** Returns the path of the current request, or an empty string if there is no valid one. */
    String path() {
        return head == null ? "" : head.line().path();
    }

    /** Returns when the connection times out, in {@link System#nanoTime}. */
    long deadline() {
        return deadline;
    }

    @Override
    public long stallsAt() {
        // A busy client can take seconds for its part of a handshake.
        if (phase == Phase.ACTIVE || channel.isHandshaking()) {
            return deadline;
        }
        return quietSince + (phase == Phase.NEW ? NEW_STALL_TIMEOUT : IDLE_STALL_TIMEOUT).toNanos();
    }

    @Override
    public boolean isClosed() {
        return !socket.isOpen();
    }

    @Override
    public InetAddress client() {
        return client;
    }

    @Override
    public Phase phase() {
        return phase;
    }

    @Override
    public long since() {
        return since;
    }

    /** Thread-safe. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.atTrace().setCause(e).log("a connection was closed already");
        }
        ready.release();
    }

    private static int checkOpen(int count) throws EOFException {
        if (count < 0) {
            throw new EOFException("the client has disconnected");
        }
        return count;
    }

    private void enter(Phase next) {
        since = System.nanoTime();
        quietSince = since;
        phase = next;
    }

    private void setTimeout(Duration time) {
        deadline = System.nanoTime() + time.toNanos();
    }
}
