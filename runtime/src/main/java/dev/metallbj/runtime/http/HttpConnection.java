package dev.metallbj.runtime.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.http.OpenConnections.Standing;
import dev.metallbj.runtime.thread.WorkThreads;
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
 * One client of a port: its handshake, then its requests one after the other. It has a virtual thread, which costs next to nothing while the client is
 * silent or stops half-way; requests that have arrived are answered by the port's threads.
 */
final class HttpConnection implements Runnable, OpenConnections.Connection {

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** For a handshake, and for a request from its first byte to its last. */
    private static final Duration TO_ASK = Duration.ofSeconds(5);

    /** From the last byte of a request to that of the answer, waiting for others included. */
    private static final Duration TO_ANSWER = Duration.ofSeconds(20);

    /** Longer than the API server keeps an idle connection (90 s): only who sends may close it, or a call is lost that was on its way. */
    private static final Duration IDLE = Duration.ofMinutes(2);

    /** For a client that is still sending when it is answered; it would lose the answer if the port closed at once (RFC 9112 section 9.6). */
    private static final Duration TO_LEAVE = Duration.ofSeconds(2);

    /**
     * Bytes of a body that are there before a thread of the port deals with it: all of most reviews. So clients that stop half-way hold up none of them.
     */
    private static final int AHEAD = 32 << 10;

    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8);

    private static final ScheduledExecutorService LIMITS = WorkThreads.scheduledOnDemand("http-limits");

    /**
     * What the connections of a port have in common.
     *
     * @param tls present = HTTPS only
     * @param threads that call the handlers, as many as there are turns
     */
    record Port(
            Routes routes,
            Optional<ServerTls> tls,
            OpenConnections<HttpConnection> open,
            ClientTurns turns,
            ExecutorService threads) {}

    private final Port port;
    private final Socket socket;
    private final InetAddress client;
    private volatile Standing standing = Standing.NEW;
    private volatile long since = System.nanoTime();
    private Future<?> limit = CompletableFuture.completedFuture(null);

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
    public Standing standing() {
        return standing;
    }

    @Override
    public long since() {
        return since;
    }

    @Override
    public void cut() {
        try {
            socket.close();
        } catch (IOException gone) {
            LOG.atTrace().setCause(gone).log("a connection was closed already");
        }
    }

    @Override
    public void run() {
        limit(TO_ASK);
        try {
            // An answer must not wait for the client's delayed acknowledgement.
            socket.setTcpNoDelay(true);
            if (port.tls().isPresent()) {
                serveEncrypted(port.tls().get());
            } else {
                serve(socket);
            }
        } catch (IOException gone) {
            LOG.atTrace().setCause(gone).log("a client is gone, or was cut off");
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        } finally {
            cut();
            limit.cancel(false);
            port.open().remove(this);
        }
    }

    private void serveEncrypted(ServerTls tls) throws IOException, InterruptedException {
        // Who says nothing costs no state of TLS.
        int first = socket.getInputStream().read();
        if (first < 0) {
            return;
        }
        try (SSLSocket secure = tls.accept(socket, new ByteArrayInputStream(new byte[] {(byte) first}))) {
            secure.startHandshake();
            limit(IDLE);
            serve(secure);
        }
    }

    private void serve(Socket stream) throws IOException, InterruptedException {
        InputStream in = new BufferedInputStream(stream.getInputStream(), 2 << 10);
        OutputStream out = new BufferedOutputStream(stream.getOutputStream(), 4 << 10);
        boolean again = true;
        while (again) {
            int first = in.read();
            while (first == '\r' || first == '\n') {
                first = in.read(); // what some clients send after a body (RFC 9112 section 2.2)
            }
            if (first < 0) {
                return;
            }
            limit(TO_ASK);
            try {
                again = answer(first, in, out);
            } catch (HttpProblem problem) {
                refuse(problem, out);
                again = false;
            }
            out.flush();
            enter(Standing.KNOWN);
            limit(IDLE);
        }
        limit(TO_LEAVE);
        stream.shutdownOutput();
        byte[] dropped = new byte[4 << 10];
        while (in.read(dropped) >= 0) {
            // Until the client has read the answer and closes.
        }
    }

    /** Returns whether the connection can go on. */
    private boolean answer(int first, InputStream in, OutputStream out) throws IOException, InterruptedException {
        RequestHead head = RequestHead.read(first, in);
        if (head.length() == 0) {
            limit(TO_ANSWER);
        }
        if (head.waitsToContinue()) {
            out.write(CONTINUE);
            out.flush();
        }
        RequestBody body = new RequestBody(in, head.length(), () -> limit(TO_ANSWER));
        byte[] ahead = body.readNBytes(AHEAD);
        InputStream whole = new ByteArrayInputStream(ahead);
        Exchange exchange =
                new Exchange(socket, head, body, body.isEnded() ? whole : new SequenceInputStream(whole, body), out);
        enter(Standing.ANSWERED);
        port.turns().take(client);
        try {
            if (socket.isClosed()) {
                throw new SocketException("connection closed to make room for other clients");
            }
            handle(exchange);
        } finally {
            port.turns().giveBack(client);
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
        } catch (RejectedExecutionException closing) {
            throw new IOException("the port is closed", closing);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof HttpProblem problem && exchange.getResponseCode() < 0) {
                throw problem;
            }
            if (failed.getCause() instanceof IOException gone) {
                throw new IOException(gone);
            }
            LOG.atError()
                    .addKeyValue("path", exchange.path())
                    .setCause(failed.getCause())
                    .log("cannot respond to a request");
            throw new IOException(failed);
        }
    }

    private static void refuse(HttpProblem problem, OutputStream out) throws IOException {
        byte[] body = (problem.getMessage() + "\n").getBytes(UTF_8);
        out.write(ResponseHead.of(
                problem.status(),
                Map.of(
                        "Content-Type", List.of("text/plain; charset=utf-8"),
                        "Content-Length", List.of(Integer.toString(body.length)),
                        "Connection", List.of("close"))));
        out.write(body);
    }

    private void enter(Standing next) {
        since = System.nanoTime();
        standing = next;
    }

    /** Cuts the client off when it takes longer than this, counted from now. */
    private void limit(Duration time) {
        limit.cancel(false);
        limit = LIMITS.schedule(this::cut, time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
