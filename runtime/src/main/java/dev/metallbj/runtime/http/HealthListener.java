package dev.metallbj.runtime.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.http.OpenConnections.Phase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the health port. The kubelet restarts a container that does not respond in time, so no client may delay it.
 *
 * <p>One non-blocking platform thread sends one response per connection, as soon as the request line has arrived. It
 * does not use {@link HttpListener}, whose virtual threads would queue behind TLS handshakes on other ports
 * (docs/development/adr/0019).
 */
final class HealthListener implements HttpPort.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(HealthListener.class);

    private static final int MAX_CONNECTIONS = 256;

    /** How long a client may take to send its request, and then to disconnect. */
    private static final long CLIENT_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long TIMEOUT_CHECK_INTERVAL_MILLIS = 1000;
    private static final long ACCEPT_RETRY_DELAY_NANOS = Duration.ofMillis(10).toNanos();

    private static final int MAX_REQUEST_LINE_BYTES = 1 << 10;

    /** After this many new connections, the open ones are served, so that a new client is read before it is evicted. */
    private static final int ACCEPT_BATCH_SIZE = 64;

    private final Map<String, Supplier<List<String>>> reasons;
    private final ServerSocketChannel listener;
    private final Selector selector;
    private final OpenConnections<Client> open = new OpenConnections<>(MAX_CONNECTIONS);
    private final ByteBuffer received = ByteBuffer.allocate(4 << 10);
    private final Thread thread;

    /**
     * Opens the port and starts serving.
     *
     * @param reasons for each path, the reasons for a 503 response; the suppliers run on the port's thread and must not
     *     block
     */
    HealthListener(InetSocketAddress address, Map<String, Supplier<List<String>>> reasons) throws IOException {
        this.reasons = reasons;
        this.listener = ServerSocketChannel.open();
        this.selector = Selector.open();
        try {
            listener.bind(address, HttpListener.BACKLOG);
            listener.configureBlocking(false);
            listener.register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException e) {
            listener.close();
            selector.close();
            throw e;
        }
        this.thread = Thread.ofPlatform().daemon().name("health").start(this::run);
    }

    private void run() {
        try (selector;
                listener) {
            while (listener.isOpen()) {
                selector.select(this::serve, open.size() == 0 ? 0 : TIMEOUT_CHECK_INTERVAL_MILLIS);
                long now = System.nanoTime();
                for (SelectionKey key : selector.keys()) {
                    if (key.attachment() instanceof Client client && now - client.since > CLIENT_TIMEOUT_NANOS) {
                        client.close();
                    }
                }
            }
        } catch (IOException e) {
            // The liveness probe now fails, and the kubelet restarts the container.
            LOG.atError().setCause(e).log("the health port has stopped responding");
        } finally {
            open.closeAll();
        }
    }

    private void serve(SelectionKey key) {
        if (key.attachment() instanceof Client client) {
            client.serve();
            return;
        }
        try {
            for (int i = 0; i < ACCEPT_BATCH_SIZE; i++) {
                SocketChannel channel = listener.accept();
                if (channel == null) {
                    return;
                }
                Client client = new Client(channel);
                open.add(client);
                client.begin();
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("a connection could not be accepted");
            // Without a pause, a process that has run out of file descriptors would spin.
            LockSupport.parkNanos(ACCEPT_RETRY_DELAY_NANOS);
        }
    }

    @Override
    public int port() {
        return listener.socket().getLocalPort();
    }

    @Override
    public void close() {
        try {
            listener.close();
            selector.wakeup();
            thread.join();
        } catch (IOException e) {
            LOG.atTrace().setCause(e).log("the health port was closed already");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One connection, which is closed after one response. */
    private final class Client implements OpenConnections.Connection {

        private final SocketChannel channel;
        private final InetAddress address;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream(64);
        private ByteBuffer reply = ByteBuffer.allocate(0);
        private boolean hasRequest;
        private long since = System.nanoTime();

        Client(SocketChannel channel) {
            this.channel = channel;
            this.address = channel.socket().getInetAddress();
        }

        void begin() {
            try {
                channel.configureBlocking(false);
                channel.register(selector, SelectionKey.OP_READ, this);
                serve();
            } catch (IOException e) {
                close();
            }
        }

        void serve() {
            try {
                if (!reply.hasRemaining()) {
                    read();
                }
                write();
            } catch (IOException e) {
                close();
            } catch (RuntimeException e) {
                LOG.atError().setCause(e).log("cannot respond to a health probe");
                close();
            }
        }

        private void read() throws IOException {
            int count = channel.read(received.clear());
            if (count < 0) {
                close();
            }
            received.flip();
            while (!hasRequest && received.hasRemaining()) {
                byte next = received.get();
                if (next == '\n' || line.size() == MAX_REQUEST_LINE_BYTES) {
                    hasRequest = true;
                    since = System.nanoTime();
                    reply = ByteBuffer.wrap(respondTo(line.toString(ISO_8859_1).stripTrailing()));
                }
                line.write(next);
            }
        }

        /**
         * Anything after the request line is read and discarded. Unread data would cause a reset and lose the response.
         */
        private void write() throws IOException {
            if (reply.hasRemaining()) {
                channel.write(reply);
                boolean isDone = !reply.hasRemaining();
                channel.keyFor(selector).interestOps(isDone ? SelectionKey.OP_READ : SelectionKey.OP_WRITE);
                if (isDone) {
                    channel.shutdownOutput();
                }
            }
        }

        @Override
        public InetAddress client() {
            return address;
        }

        @Override
        public Phase phase() {
            return hasRequest ? Phase.IDLE : Phase.NEW;
        }

        @Override
        public long since() {
            return since;
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                LOG.atTrace().setCause(e).log("a connection was closed already");
            }
            open.remove(this);
        }
    }

    private byte[] respondTo(String request) {
        try {
            RequestLine line = RequestLine.parse(request);
            Supplier<List<String>> check = reasons.get(line.path());
            boolean head = line.method().equals("HEAD");
            if (check == null) {
                return response(404, "", head);
            }
            if (!head && !line.method().equals("GET")) {
                return response(405, "", false);
            }
            List<String> failures = check.get();
            return response(
                    failures.isEmpty() ? 200 : 503,
                    failures.isEmpty() ? "ok\n" : String.join("\n", failures) + "\n",
                    head);
        } catch (InvalidRequestException e) {
            return response(e.status(), e.getMessage() + "\n", false);
        }
    }

    private static byte[] response(int status, String text, boolean head) {
        byte[] body = text.getBytes(UTF_8);
        Map<String, List<String>> headers = new LinkedHashMap<>();
        if (status == 405) {
            headers.put("Allow", List.of("GET, HEAD"));
        }
        headers.put("Content-Type", List.of("text/plain; charset=utf-8"));
        headers.put("Content-Length", List.of(Integer.toString(body.length)));
        headers.put("Connection", List.of("close"));
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.writeBytes(ResponseHead.of(status, headers));
        if (!head) {
            whole.writeBytes(body);
        }
        return whole.toByteArray();
    }
}
