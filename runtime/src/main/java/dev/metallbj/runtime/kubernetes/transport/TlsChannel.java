package dev.metallbj.runtime.kubernetes.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/** TLS on a socket that never blocks. While nothing is under way it holds no buffer. For the loop's thread. */
final class TlsChannel {

    /** Room for two records (RFC 8446 section 5.2). */
    private static final int BUFFER = 34 << 10;

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    /** What all channels of one thread work in. */
    static final class Buffers {
        private final ByteBuffer received = ByteBuffer.allocate(BUFFER);
        private final ByteBuffer decrypted = ByteBuffer.allocate(BUFFER);
        private final ByteBuffer encrypted = ByteBuffer.allocate(BUFFER);
    }

    /** Takes decrypted bytes, which are valid until the call returns. */
    interface Receiver {
        void receive(ByteBuffer plain) throws IOException;
    }

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final Buffers buffers;

    private ByteBuffer partialRecord = EMPTY;
    private ByteBuffer unencrypted = EMPTY;
    private ByteBuffer unsent = EMPTY;
    private boolean established;

    /** @param engine of a client; the first {@link #flush} with something to send begins the handshake */
    TlsChannel(SocketChannel socket, SSLEngine engine, Buffers buffers) {
        this.socket = socket;
        this.engine = engine;
        this.buffers = buffers;
    }

    /** Whether the handshake is over. Before that, no byte of {@link #enqueue} has left. */
    boolean isEstablished() {
        return established;
    }

    /** Whether the socket has not taken all that is encrypted. */
    boolean isCongested() {
        return unsent.hasRemaining();
    }

    boolean isFlushed() {
        return !isCongested() && !unencrypted.hasRemaining();
    }

    /** Sets what {@link #flush} sends; only while it {@link #isFlushed}. */
    void enqueue(byte[] plain) {
        unencrypted = ByteBuffer.wrap(plain);
    }

    /** Sends as much as the socket and the handshake allow. */
    void flush() throws IOException {
        if (isCongested()) {
            socket.write(unsent);
        }
        while (!isCongested()
                && unencrypted.hasRemaining()
                && engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
            wrap(unencrypted);
            handshake();
        }
        if (isFlushed()) {
            unencrypted = EMPTY;
            unsent = EMPTY;
        }
    }

    /**
     * Reads from the socket once, and hands on all whole records.
     *
     * @return false if the peer has closed
     */
    boolean read(Receiver receiver) throws IOException {
        ByteBuffer records = buffers.received.clear().put(partialRecord);
        if (socket.read(records) < 0) {
            return false;
        }
        records.flip();
        while (records.hasRemaining()) {
            SSLEngineResult result = engine.unwrap(records, buffers.decrypted.clear());
            if (result.getStatus() == Status.CLOSED) {
                return false;
            }
            if (result.getStatus() == Status.BUFFER_UNDERFLOW) {
                break;
            }
            check(result);
            if (result.bytesProduced() > 0) {
                receiver.receive(buffers.decrypted.flip());
            }
            handshake();
        }
        partialRecord = concat(EMPTY, records);
        return true;
    }

    /** Does what the engine asks for, also later: session tickets and new keys come at any time. */
    private void handshake() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> wrap(EMPTY);
                default -> {
                    return;
                }
            }
        }
    }

    private void wrap(ByteBuffer plain) throws IOException {
        check(engine.wrap(plain, buffers.encrypted.clear()));
        ByteBuffer record = buffers.encrypted.flip();
        if (!isCongested()) {
            socket.write(record);
        }
        unsent = concat(unsent, record);
    }

    private void check(SSLEngineResult result) throws SSLException {
        if (result.getStatus() != Status.OK) {
            throw new SSLException("TLS cannot continue: " + result.getStatus());
        }
        established |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
    }

    private static ByteBuffer concat(ByteBuffer kept, ByteBuffer shared) {
        return shared.hasRemaining()
                ? ByteBuffer.allocate(kept.remaining() + shared.remaining())
                        .put(kept)
                        .put(shared)
                        .flip()
                : kept;
    }
}
