package dev.metallbj.runtime.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.http.OpenConnections.Phase;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.runtime.tls.ServerTls;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one connection: the TLS handshake, and then its requests in sequence. It runs on a virtual thread, which is
 * cheap while the client is idle or slow. Requests that have arrived are passed to the port's handler threads.
 */
final class HttpConnection implements Runnable, OpenConnections.Connection {

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** Applies to a TLS handshake, and to a request from its first byte to its last. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    /** Runs from the end of the request to the end of the response, and includes the wait for a handler thread. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    /**
     * Longer than the API server's 90 s, so that the client closes first. Otherwise a request in flight could be lost.
     */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The time for which a client may keep sending after the response. An immediate close could lose the response (RFC
     * 9112 section 9.6).
     */
    private static final Duration LINGER_TIMEOUT = Duration.ofSeconds(2);

    /**
     * This much of a body is read before a handler thread is used, so that a slow client does not occupy one. It covers
     * most admission reviews.
     */
    private static final int PREFETCH_BYTES = 32 << 10;

    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8);

    private static final ScheduledExecutorService TIMER = WorkThreads.scheduledOnDemand("http-limits");

    /**
     * The state that all connections of a port share.
     *
     * @param tls if present, the port serves only HTTPS
     * @param threads the handler threads, one for each permit of {@code limiter}
     */
    record Port(
            Routes routes,
            Optional<ServerTls> tls,
            OpenConnections<HttpConnection> open,
            RequestLimiter limiter,
            ExecutorService threads) {}

    private final Port port;
    private final Socket socket;
    private final InetAddress client;
    private volatile Phase phase = Phase.NEW;
    private volatile long since = System.nanoTime();
    private Future<?> timeout = CompletableFuture.completedFuture(null);

    HttpConnection(Port port, Socket socket) {
        this.port = port;
        this.socket = socket;
        this.client = socket.getInetAddress();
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

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.atTrace().setCause(e).log("a connection was closed already");
        }
    }

    @Override
    public void run() {
        setTimeout(READ_TIMEOUT);
        try {
            // A response must not wait for the client's delayed ACK.
            socket.setTcpNoDelay(true);
            if (port.tls().isPresent()) {
                serveEncrypted(port.tls().get());
            } else {
                serve(socket);
            }
        } catch (IOException e) {
            LOG.atTrace().setCause(e).log("a client is gone, or was cut off");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            timeout.cancel(false);
            port.open().remove(this);
        }
    }

    private void serveEncrypted(ServerTls tls) throws IOException, InterruptedException {
        // Wait for the first byte, so that an idle client costs no TLS state.
        int first = socket.getInputStream().read();
        if (first < 0) {
            return;
        }
        try (SSLSocket secure = tls.accept(socket, new ByteArrayInputStream(new byte[] {(byte) first}))) {
            secure.startHandshake();
            setTimeout(IDLE_TIMEOUT);
            serve(secure);
        }
    }

    private void serve(Socket stream) throws IOException, InterruptedException {
        InputStream in = new BufferedInputStream(stream.getInputStream(), 2 << 10);
        OutputStream out = new BufferedOutputStream(stream.getOutputStream(), 4 << 10);
        boolean keepAlive = true;
        while (keepAlive) {
            int first = in.read();
            while (first == '\r' || first == '\n') {
                first = in.read(); // some clients send this after a body (RFC 9112 section 2.2)
            }
            if (first < 0) {
                return;
            }
            setTimeout(READ_TIMEOUT);
            try {
                keepAlive = serveRequest(first, in, out);
            } catch (InvalidRequestException e) {
                reject(e, out);
                keepAlive = false;
            }
            out.flush();
            enter(Phase.IDLE);
            setTimeout(IDLE_TIMEOUT);
        }
        setTimeout(LINGER_TIMEOUT);
        stream.shutdownOutput();
        byte[] dropped = new byte[4 << 10];
        while (in.read(dropped) >= 0) {
            // Discard input until the client has read the response and disconnects.
        }
    }

    /** Handles one request, and returns whether the connection can be reused. */
    private boolean serveRequest(int first, InputStream in, OutputStream out) throws IOException, InterruptedException {
        RequestHead head = RequestHead.read(first, in);
        if (head.length() == 0) {
            setTimeout(RESPONSE_TIMEOUT);
        }
        if (head.waitsToContinue()) {
            out.write(CONTINUE);
            out.flush();
        }
        RequestBody body = new RequestBody(in, head.length(), () -> setTimeout(RESPONSE_TIMEOUT));
        byte[] prefetched = body.readNBytes(PREFETCH_BYTES);
        InputStream whole = new ByteArrayInputStream(prefetched);
        Exchange exchange =
                new Exchange(socket, head, body, body.isEnded() ? whole : new SequenceInputStream(whole, body), out);
        enter(Phase.ACTIVE);
        port.limiter().acquire(client);
        try {
            if (socket.isClosed()) {
                throw new SocketException("connection closed to make room for other clients");
            }
            handle(exchange);
        } finally {
            port.limiter().release(client);
        }
        return exchange.keepsConnection();
    }

    private void handle(Exchange exchange) throws IOException, InterruptedException {
        try {
            port.threads()
                    .submit(() -> {
                        port.routes().handle(exchange);
                        return exchange;
                    })
                    .get();
        } catch (RejectedExecutionException e) {
            throw new IOException("the port is closed", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidRequestException problem && exchange.getResponseCode() < 0) {
                throw problem;
            }
            if (e.getCause() instanceof IOException gone) {
                throw new IOException(gone);
            }
            LOG.atError()
                    .addKeyValue("path", exchange.path())
                    .setCause(e.getCause())
                    .log("cannot respond to a request");
            throw new IOException(e);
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

    private void enter(Phase next) {
        since = System.nanoTime();
        phase = next;
    }

    /** Replaces the current timeout. When it expires, the connection is closed. */
    private void setTimeout(Duration time) {
        timeout.cancel(false);
        timeout = TIMER.schedule(this::close, time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
