package dev.metallbj.runtime.http.server;

import dev.metallbj.runtime.tls.ServerTls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tlschannel.HeapBufferAllocator;
import tlschannel.NeedsWriteException;
import tlschannel.ServerTlsChannel;
import tlschannel.TlsChannel;
import tlschannel.WouldBlockException;

/** Reads from and writes to one client without blocking, with or without TLS. One thread uses it at a time. */
final class ClientChannel {

    private final SocketChannel socket;
    private final ByteChannel stream;
    private int awaitedOperation = SelectionKey.OP_READ;

    /**
     * Wraps a socket. TLS state is created only when the client sends data.
     *
     * @param onHandshake is called when the TLS handshake is complete
     */
    ClientChannel(SocketChannel socket, Optional<ServerTls> tls, Runnable onHandshake) {
        this.socket = socket;
        this.stream = tls.isEmpty()
                ? socket
                : ServerTlsChannel.newBuilder(socket, tls.get().context())
                        .withEngineFactory(_ -> tls.get().newEngine())
                        .withSessionInitCallback(_ -> onHandshake.run())
                        .withEncryptedBufferAllocator(new HeapBufferAllocator())
                        .build();
    }

    /** Returns the {@link SelectionKey} operation that an incomplete read or write is waiting for. */
    int awaitedOperation() {
        return awaitedOperation;
    }

    /** Returns whether a complete ClientHello has been read, and the handshake has not finished yet. */
    boolean isHandshaking() {
        SSLEngine engine = engine();
        return engine != null && engine.getHandshakeSession() != null;
    }

    private @Nullable SSLEngine engine() {
        return stream instanceof TlsChannel tls ? tls.getSslEngine() : null;
    }

    /** Returns the number of bytes read, which is 0 if none are available and -1 at the end of the stream. */
    int read(ByteBuffer target) throws IOException {
        try {
            awaitedOperation = SelectionKey.OP_READ;
            return stream.read(target);
        } catch (WouldBlockException e) {
            awaitedOperation = operationOf(e);
            return 0;
        } catch (SSLException e) {
            sendAlert();
            throw e;
        }
    }

    /** Returns whether everything has been sent. If not, call it again with the same buffer, even if that is empty. */
    boolean write(ByteBuffer source) throws IOException {
        try {
            awaitedOperation = SelectionKey.OP_WRITE;
            stream.write(source);
            return !source.hasRemaining();
        } catch (WouldBlockException e) {
            awaitedOperation = operationOf(e);
            return false;
        }
    }

    /** Signals the end of the output. The client can still send. */
    void shutdownOutput() throws IOException {
        try {
            if (stream instanceof TlsChannel tls) {
                tls.shutdown();
            }
        } catch (WouldBlockException e) {
            // All data has been sent, so the client misses only the close_notify alert.
        }
        socket.shutdownOutput();
    }

    /** Sends the reason for a failed handshake, such as an unsupported version. The library would only disconnect. */
    private void sendAlert() throws IOException {
        SSLEngine engine = engine();
        if (engine != null) {
            ByteBuffer alert = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), alert);
            socket.write(alert.flip());
        }
    }

    private static int operationOf(WouldBlockException e) {
        return e instanceof NeedsWriteException ? SelectionKey.OP_WRITE : SelectionKey.OP_READ;
    }
}
