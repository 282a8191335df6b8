package dev.metallbj.runtime.http.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Buffers the input of a {@link ClientChannel}, and presents the channel to handlers as blocking streams. One thread
 * uses it at a time.
 */
final class ClientStreams {

    /** Waits until the channel can continue. */
    interface Waiter {
        void await() throws IOException;
    }

    private static final int MIN_BUFFER_BYTES = 2 << 10;

    /** The JDK copies each write to a native buffer of the same size, and keeps that buffer. */
    private static final int MAX_WRITE_BYTES = 16 << 10;

    private final ClientChannel channel;
    private final Waiter waiter;
    private ByteBuffer received = ByteBuffer.allocate(0);

    ClientStreams(ClientChannel channel, Waiter waiter) {
        this.channel = channel;
        this.waiter = waiter;
    }

    /** Returns the bytes that have been received and not consumed. The buffer is valid until the next {@link #fill}. */
    ByteBuffer received() {
        return received;
    }

    /**
     * Adds to {@link #received} without blocking, and returns the result of {@link ClientChannel#read}.
     *
     * @param wanted the number of bytes that the buffer must be able to hold, which must be more than it has now
     */
    int fill(int wanted) throws IOException {
        int capacity = Math.max(wanted, MIN_BUFFER_BYTES);
        received = received.capacity() == capacity
                ? received.compact()
                : ByteBuffer.allocate(capacity).put(received);
        try {
            return channel.read(received);
        } finally {
            received.flip();
        }
    }

    /** Returns a stream that starts with the bytes in {@link #received}. */
    InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return awaitInput() ? received.get() & 0xff : -1;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (!awaitInput()) {
                    return -1;
                }
                int count = Math.min(length, received.remaining());
                received.get(target, offset, count);
                return count;
            }
        };
    }

    /** Returns false at the end of the stream. */
    private boolean awaitInput() throws IOException {
        while (!received.hasRemaining()) {
            int count = fill(1);
            if (count < 0) {
                return false;
            }
            if (count == 0) {
                waiter.await();
            }
        }
        return true;
    }

    /** Returns an unbuffered stream. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                for (int sent = 0; sent < length; sent += MAX_WRITE_BYTES) {
                    ByteBuffer part = ByteBuffer.wrap(source, offset + sent, Math.min(length - sent, MAX_WRITE_BYTES));
                    while (!channel.write(part)) {
                        waiter.await();
                    }
                }
            }
        };
    }
}
