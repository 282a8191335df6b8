package dev.metallbj.lab.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A TCP connection that sends an HTTP request every second, after the previous response has arrived. Used by one
 * thread. Times are from {@link System#nanoTime}.
 */
final class HeldConnection {
    static final long REQUEST_INTERVAL_NANOS = 1_000_000_000;
    private static final long TIMEOUT_NANOS = HeldConnections.RESPONSE_TIMEOUT.toNanos();
    private static final int MAX_RESPONSE_BYTES = 4_096;
    private static final byte[] REQUEST = "GET / HTTP/1.1\r\nHost: held\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d{1,4})");

    private final InetSocketAddress target;
    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocate(MAX_RESPONSE_BYTES);

    private long nextRequest;
    private long deadline;
    private boolean waiting;
    private String answeredBy = "";
    private int answers;
    private String failure = "";

    /**
     * Starts to connect.
     *
     * @param first when to send the first request
     */
    HeldConnection(InetSocketAddress target, Selector selector, long first) throws IOException {
        this.target = target;
        this.nextRequest = first;
        this.deadline = first + TIMEOUT_NANOS;
        this.channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_CONNECT, this);
        try {
            channel.connect(target);
        } catch (IOException e) {
            end(e.toString()); // no route, or no ARP reply
        }
    }

    /** Handles a ready selection key. */
    void progress(SelectionKey key) {
        try {
            if (key.isConnectable()) {
                channel.finishConnect();
                key.interestOps(SelectionKey.OP_READ);
            } else if (channel.read(received) < 0) {
                end("closed by the server");
            } else {
                body(StandardCharsets.ISO_8859_1
                                .decode(received.duplicate().flip())
                                .toString())
                        .ifPresent(this::answered);
            }
        } catch (IOException e) {
            end(e.toString());
        }
    }

    private void answered(String text) {
        received.clear();
        waiting = false;
        answeredBy = text;
        answers++;
    }

    /** Returns the body of a response, or empty while the response is incomplete. */
    static Optional<String> body(String answer) {
        int end = answer.indexOf("\r\n\r\n");
        if (end < 0) {
            return Optional.empty();
        }
        Matcher length = LENGTH.matcher(answer.substring(0, end));
        String body = answer.substring(end + 4);
        return length.find() && body.length() < Integer.parseInt(length.group(1))
                ? Optional.empty()
                : Optional.of(body);
    }

    /** Sends a request if one is due, and fails the connection if a response is overdue. */
    void tick(long now) {
        if (!failure.isEmpty()) {
            return;
        }
        if (waiting || !channel.isConnected()) {
            if (now - deadline > 0) {
                end("no response for " + HeldConnections.RESPONSE_TIMEOUT.toSeconds() + " s");
            }
        } else if (now - nextRequest >= 0) {
            send(now);
        }
    }

    private void send(long now) {
        waiting = true;
        nextRequest = now + REQUEST_INTERVAL_NANOS;
        deadline = now + TIMEOUT_NANOS;
        try {
            channel.write(ByteBuffer.wrap(REQUEST)); // always fits into the send buffer
        } catch (IOException e) {
            end(e.toString());
        }
    }

    private void end(String why) {
        failure = why;
        close();
    }

    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // The channel is closed anyway.
        }
    }

    HeldReport.Held report() {
        return new HeldReport.Held(
                target.getAddress().getHostAddress(),
                answeredBy,
                answers,
                failure.isEmpty() ? Optional.empty() : Optional.of(failure));
    }
}
