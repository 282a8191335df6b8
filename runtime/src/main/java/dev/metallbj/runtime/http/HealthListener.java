package dev.metallbj.runtime.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.runtime.http.OpenConnections.Standing;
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
 * The port of the probes. The kubelet restarts a program that does not answer here in time, so nobody may hold it up: one thread that never waits for
 * a client, one answer a connection, and an answer as soon as the first line of a request is there.
 */
final class HealthListener implements HttpPort.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(HealthListener.class);

    private static final int CONNECTIONS = 256;

    /** For a client to ask, and to leave after the answer. */
    private static final long LIMIT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long LOOK_MILLIS = 1000;
    private static final long AFTER_FAILURE_NANOS = Duration.ofMillis(10).toNanos();

    /** Bytes of the first line of a request. */
    private static final int LINE_LIMIT = 1 << 10;

    /** After those, others get their turn, so that who has just come can ask before too many others come. */
    private static final int ACCEPTED_AT_ONCE = 64;

    private final Map<String, Supplier<List<String>>> reasons;
    private final ServerSocketChannel listener;
    private final Selector selector;
    private final OpenConnections<Client> open = new OpenConnections<>(CONNECTIONS);
    private final ByteBuffer received = ByteBuffer.allocate(4 << 10);
    private final Thread thread;

    /**
     * Opens it and starts answering.
     *
     * @param reasons by path: why the answer is 503 and not 200; asked on the port's thread, and given at once
     */
    HealthListener(InetSocketAddress address, Map<String, Supplier<List<String>>> reasons) throws IOException {
        this.reasons = reasons;
        this.listener = ServerSocketChannel.open();
        this.selector = Selector.open();
        try {
            listener.bind(address, HttpListener.BACKLOG);
            listener.configureBlocking(false);
            listener.register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException failed) {
            listener.close();
            selector.close();
            throw failed;
        }
        this.thread = Thread.ofPlatform().daemon().name("health").start(this::run);
    }

    private void run() {
        try (selector;
                listener) {
            while (listener.isOpen()) {
                selector.select(this::turn, open.size() == 0 ? 0 : LOOK_MILLIS);
                long now = System.nanoTime();
                for (SelectionKey key : selector.keys()) {
                    if (key.attachment() instanceof Client client && now - client.since > LIMIT_NANOS) {
                        client.cut();
                    }
                }
            }
        } catch (IOException failed) {
            // Then the kubelet gets no answer and starts the program anew.
            LOG.atError().setCause(failed).log("the health port has stopped responding");
        } finally {
            open.cutAll();
        }
    }

    private void turn(SelectionKey key) {
        if (key.attachment() instanceof Client client) {
            client.turn();
            return;
        }
        try {
            for (int i = 0; i < ACCEPTED_AT_ONCE; i++) {
                SocketChannel channel = listener.accept();
                if (channel == null) {
                    return;
                }
                Client client = new Client(channel);
                open.add(client);
                client.begin();
            }
        } catch (IOException failed) {
            LOG.atDebug().setCause(failed).log("a connection could not be accepted");
            // As when the process has no file left to open; it would be tried again all the time.
            LockSupport.parkNanos(AFTER_FAILURE_NANOS);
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
        } catch (IOException already) {
            LOG.atTrace().setCause(already).log("the health port was closed already");
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** One connection: a question, the answer, the end. */
    private final class Client implements OpenConnections.Connection {

        private final SocketChannel channel;
        private final InetAddress address;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream(64);
        private ByteBuffer answer = ByteBuffer.allocate(0);
        private boolean isAsked;
        private long since = System.nanoTime();

        Client(SocketChannel channel) {
            this.channel = channel;
            this.address = channel.socket().getInetAddress();
        }

        void begin() {
            try {
                channel.configureBlocking(false);
                channel.register(selector, SelectionKey.OP_READ, this);
                turn();
            } catch (IOException gone) {
                cut();
            }
        }

        void turn() {
            try {
                if (!answer.hasRemaining()) {
                    read();
                }
                write();
            } catch (IOException gone) {
                cut();
            } catch (RuntimeException unexpected) {
                LOG.atError().setCause(unexpected).log("cannot respond to a health probe");
                cut();
            }
        }

        private void read() throws IOException {
            int count = channel.read(received.clear());
            if (count < 0) {
                cut();
            }
            received.flip();
            while (!isAsked && received.hasRemaining()) {
                byte next = received.get();
                if (next == '\n' || line.size() == LINE_LIMIT) {
                    isAsked = true;
                    since = System.nanoTime();
                    answer = ByteBuffer.wrap(answer(line.toString(ISO_8859_1).stripTrailing()));
                }
                line.write(next);
            }
        }

        /** What the client sends after its first line is read and dropped, or it would lose the answer. */
        private void write() throws IOException {
            if (answer.hasRemaining()) {
                channel.write(answer);
                boolean isDone = !answer.hasRemaining();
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
        public Standing standing() {
            return isAsked ? Standing.KNOWN : Standing.NEW;
        }

        @Override
        public long since() {
            return since;
        }

        @Override
        public void cut() {
            try {
                channel.close();
            } catch (IOException already) {
                LOG.atTrace().setCause(already).log("a connection was closed already");
            }
            open.remove(this);
        }
    }

    private byte[] answer(String request) {
        try {
            RequestLine line = RequestLine.parse(request);
            Supplier<List<String>> asked = reasons.get(line.path());
            boolean head = line.method().equals("HEAD");
            if (asked == null) {
                return response(404, "", head);
            }
            if (!head && !line.method().equals("GET")) {
                return response(405, "", false);
            }
            List<String> why = asked.get();
            return response(why.isEmpty() ? 200 : 503, why.isEmpty() ? "ok\n" : String.join("\n", why) + "\n", head);
        } catch (HttpProblem problem) {
            return response(problem.status(), problem.getMessage() + "\n", false);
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
