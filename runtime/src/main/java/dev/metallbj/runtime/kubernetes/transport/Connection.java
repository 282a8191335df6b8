package dev.metallbj.runtime.kubernetes.transport;

import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to the API server, with one call at a time. For the loop's thread. */
final class Connection {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** Less than API servers and the load balancers before them allow, so that it is not closed under a request. */
    private static final long IDLE = Duration.ofSeconds(30).toNanos();

    private record Exchange(Call call, ResponseParser parser) {}

    private final Origin origin;
    private final SocketChannel socket;
    private final SelectionKey key;
    private final TlsChannel tls;
    private final Consumer<Call> retry;
    private final boolean offeredAllGroups;

    private @Nullable Exchange exchange;
    private boolean reused;

    /** When it was opened, or its last call ended. */
    private long since = System.nanoTime();

    /**
     * Begins to connect.
     *
     * @param retry takes a call that failed here and may be made again without harm
     */
    Connection(Origin origin, Selector selector, TlsChannel.Buffers buffers, Consumer<Call> retry) throws IOException {
        this.origin = origin;
        this.retry = retry;
        this.offeredAllGroups = origin.offersAllGroups();
        this.socket = SocketChannel.open();
        try {
            this.tls = new TlsChannel(socket, origin.newEngine(), buffers);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            socket.connect(origin.resolve());
            this.key = socket.register(selector, 0, this);
        } catch (IOException | RuntimeException failed) {
            socket.close();
            throw failed;
        }
    }

    boolean isOpen() {
        return socket.isOpen();
    }

    boolean isIdle(long now) {
        return exchange == null && isOpen() && timeLeft(now) > 0;
    }

    void begin(Call call) {
        exchange = new Exchange(call, new ResponseParser(call.method(), call));
        tls.enqueue(call.encoded());
        advance(false);
    }

    /** Does what the socket allows now. */
    void advance(boolean readable) {
        try {
            if (!socket.finishConnect()) {
                return;
            }
            if (readable) {
                read();
            }
            // A write must not leave after its time: the Lease may be another's by then.
            if (isOpen() && timeLeft(System.nanoTime()) > 0) {
                tls.flush();
            }
        } catch (IOException failed) {
            broken(failed);
        } catch (RuntimeException defect) {
            fail(new IOException(defect));
        }
    }

    /**
     * Before the loop waits: closes if its time is over or its call was cancelled, and says what to wait for.
     *
     * @return nanoseconds until this is due again
     */
    long prepare(long now) {
        long left = timeLeft(now);
        if (left <= 0) {
            fail(new SocketTimeoutException(
                    (tls.isEstablished() ? "request to " : "connecting to ") + origin + " timed out"));
        } else if (exchange != null && exchange.call().done().isDone()) {
            close();
        } else if (isOpen()) {
            key.interestOps(interest());
        }
        return isOpen() ? left : Long.MAX_VALUE;
    }

    /** Closes, and tells its call why. */
    void fail(IOException cause) {
        Exchange failed = exchange;
        close();
        if (failed != null) {
            failed.call().fail(cause);
        }
    }

    private long timeLeft(long now) {
        if (exchange == null) {
            return since + IDLE - now;
        }
        long left = exchange.call().timeLeft(now);
        return tls.isEstablished()
                ? left
                : Math.min(left, since + origin.connectTimeout().toNanos() - now);
    }

    private int interest() {
        if (!socket.isConnected()) {
            return SelectionKey.OP_CONNECT;
        }
        // What a slow consumer has not asked for waits in the kernel, not in the heap.
        int read = exchange == null || exchange.call().isDrained() ? SelectionKey.OP_READ : 0;
        return tls.isCongested() ? read | SelectionKey.OP_WRITE : read;
    }

    private void read() throws IOException {
        Exchange current = exchange;
        if (current == null) {
            if (!tls.read(Connection::refuse)) {
                close();
            }
            return;
        }
        ResponseParser parser = current.parser();
        if (!tls.read(parser::parse)) {
            parser.endOfInput();
        }
        if (!parser.isComplete()) {
            current.call().deliver();
            return;
        }
        exchange = null;
        reused = true;
        since = System.nanoTime();
        if (!parser.isPersistent() || !tls.isFlushed()) {
            close();
        }
        current.call().complete();
    }

    private static void refuse(ByteBuffer unasked) throws ProtocolException {
        throw new ProtocolException("received " + unasked.remaining() + " unexpected bytes with no request pending");
    }

    private void broken(IOException cause) {
        Exchange failed = exchange;
        boolean mayLackGroup = !offeredAllGroups && socket.isConnected() && !tls.isEstablished();
        if (mayLackGroup) {
            origin.offerAllGroups();
        }
        if (failed != null && (mayLackGroup || isRepeatable(failed))) {
            close();
            retry.accept(failed.call());
        } else {
            fail(cause);
        }
    }

    /** The server may close an idle connection just when it is used. A write may have been done all the same (RFC 9110 section 9.2.2). */
    private boolean isRepeatable(Exchange failed) {
        return reused && !failed.parser().hasBegun() && failed.call().method().equals("GET");
    }

    private void close() {
        exchange = null;
        try {
            socket.close();
        } catch (IOException failed) {
            LOG.atDebug().setCause(failed).log("closing a connection to the API server");
        }
    }
}
