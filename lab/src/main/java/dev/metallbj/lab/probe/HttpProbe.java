package dev.metallbj.lab.probe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Sends {@code GET /} to a Service at a fixed interval, each time on a new connection, and records the response body,
 * which names the server. One thread in the client's namespace does all I/O until the probe is closed. Thread-safe.
 */
public final class HttpProbe implements AutoCloseable {
    /** A response that takes longer counts as lost. This is just below the second after which a lost SYN is resent. */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(900);

    /** The interval with which outages in the cluster tests are measured. */
    public static final Duration INTERVAL = Duration.ofMillis(10);

    private static final byte[] REQUEST = "GET / HTTP/1.0\r\nHost: probe\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_RESPONSE_BYTES = 4_096;

    private final InetSocketAddress target;
    private final ClientHost client;
    private final Thread thread;
    private final List<Request> requests = new ArrayList<>();
    private volatile boolean closed;

    /** One request. The probe's thread writes it while holding the probe's monitor. */
    private static final class Request {
        private final long at = System.nanoTime();
        private State state = State.CONNECTING;
        private String text = "";
        private String failure = "";
        private boolean refused;
    }

    private enum State {
        CONNECTING,
        CONNECTED,
        ANSWERED,
        LOST,
        CUT
    }

    private record Open(Request request, SocketChannel channel, ByteBuffer answer) {}

    private HttpProbe(ClientHost client, InetSocketAddress target) {
        this.client = client;
        this.target = target;
        this.thread = Thread.ofPlatform().daemon().name("http-probe").unstarted(this::run);
    }

    /** Starts a probe that sends a request every 10 ms. */
    public static HttpProbe start(ClientHost client, String ip, int port) {
        HttpProbe probe = new HttpProbe(client, new InetSocketAddress(ip, port));
        probe.thread.start();
        return probe;
    }

    private void run() {
        try {
            client.host().namespace().call(() -> {
                sendRequests();
                return true;
            });
        } catch (IOException e) {
            throw new UncheckedIOException("I/O error in the requests to " + target, e);
        }
    }

    private void sendRequests() throws IOException {
        Deque<Open> open = new ArrayDeque<>();
        try (Selector selector = Selector.open()) {
            long due = System.nanoTime();
            while (!closed) {
                long now = System.nanoTime();
                if (now - due >= 0) {
                    open.add(begin(selector));
                    due = FixedRateTimer.next(due, now, INTERVAL.toNanos());
                }
                selector.select(this::handle, Math.max(1, (due - System.nanoTime()) / 1_000_000));
                expire(open);
            }
            for (Open left : open) {
                left.channel.close();
            }
        }
    }

    private Open begin(Selector selector) throws IOException {
        Request request = new Request();
        synchronized (this) {
            requests.add(request);
        }
        SocketChannel channel = SocketChannel.open();
        channel.configureBlocking(false);
        // Skip TIME_WAIT, so that the port is free for its next turn.
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        Open open = new Open(request, channel, ByteBuffer.allocate(MAX_RESPONSE_BYTES));
        try {
            channel.bind(new InetSocketAddress(client.nextProbePort()));
            channel.connect(target);
            channel.register(selector, SelectionKey.OP_CONNECT, open);
        } catch (IOException e) {
            end(open, State.LOST, e.toString()); // no route, or no ARP reply
        }
        return open;
    }

    private void handle(SelectionKey key) {
        Open open = (Open) key.attachment();
        try {
            if (key.isConnectable()) {
                open.channel.finishConnect();
                setState(open.request, State.CONNECTED);
                open.channel.write(ByteBuffer.wrap(REQUEST)); // always fits into the send buffer
                key.interestOps(SelectionKey.OP_READ);
            } else if (open.channel.read(open.answer) < 0) {
                end(open, answered(open) ? State.ANSWERED : State.CUT);
            }
        } catch (IOException e) {
            open.request.refused = e instanceof ConnectException;
            end(
                    open,
                    open.request.state == State.CONNECTING && wasNeverEstablished(e) ? State.LOST : State.CUT,
                    e.toString());
        }
    }

    private void end(Open open, State state, String failure) {
        open.request.failure = failure;
        end(open, state);
    }

    /**
     * Returns whether a failed connection was never established. In that case the kernel reports "refused" or "no
     * route". It reports "reset" for a connection that was established and broke before this thread polled it (tcp(7),
     * connect(2)).
     */
    static boolean wasNeverEstablished(IOException cause) {
        return cause instanceof ConnectException || cause instanceof NoRouteToHostException;
    }

    private static boolean answered(Open open) {
        String answer = StandardCharsets.UTF_8.decode(open.answer.flip()).toString();
        int body = answer.indexOf("\r\n\r\n");
        open.request.text = body < 0 ? "" : answer.substring(body + 4).intern();
        return body > 0 && answer.startsWith("200", answer.indexOf(' ') + 1);
    }

    /** Fails the requests that have timed out. The queue has the oldest first. */
    private void expire(Deque<Open> open) {
        long now = System.nanoTime();
        while (!open.isEmpty()) {
            Open oldest = open.peek();
            State state = oldest.request.state;
            boolean over = now - oldest.request.at > RESPONSE_TIMEOUT.toNanos();
            if (state == State.CONNECTING && over) {
                end(oldest, State.LOST, "no connection within " + RESPONSE_TIMEOUT.toMillis() + " ms");
            } else if (state == State.CONNECTED && over) {
                end(oldest, State.CUT);
            } else if (state == State.CONNECTING || state == State.CONNECTED) {
                return;
            }
            open.remove();
        }
    }

    private void end(Open open, State state) {
        setState(open.request, state);
        try {
            open.channel.close();
        } catch (IOException e) {
            // The channel is closed anyway.
        }
    }

    private synchronized void setState(Request request, State state) {
        request.state = state;
    }

    /** Returns the results so far, except for requests that may still get a response. */
    public synchronized HttpReport report() {
        List<UdpReport.Probe> answers = new ArrayList<>();
        List<Long> cut = new ArrayList<>();
        List<Long> refused = new ArrayList<>();
        TreeSet<String> failures = new TreeSet<>();
        for (Request request : requests) {
            switch (request.state) {
                case ANSWERED -> answers.add(new UdpReport.Probe(request.at, Optional.of(request.text)));
                case LOST -> {
                    answers.add(new UdpReport.Probe(request.at, Optional.empty()));
                    failures.add(request.failure);
                    if (request.refused) {
                        refused.add(request.at);
                    }
                }
                case CUT -> cut.add(request.at);
                default -> {
                    // The request is still in flight.
                }
            }
        }
        return new HttpReport(new UdpReport(answers), cut, refused, failures);
    }

    /** Stops the probe. Reports remain available. Idempotent. */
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
