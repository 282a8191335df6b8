package dev.metallbj.runtime.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;

/** Writes a response body. Closing it leaves the connection's stream open. Not thread-safe. */
final class ResponseBody extends OutputStream {

    /** How the client finds the end of the body (RFC 9112 section 6). */
    enum Framing {
        LENGTH,
        CHUNKS,
        END_OF_CONNECTION
    }

    private static final byte[] END_OF_LINE = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(US_ASCII);

    private final OutputStream out;
    private final Framing framing;
    private long remaining;
    private boolean closed;

    /** @param length the length in bytes, which applies only to {@link Framing#LENGTH} */
    ResponseBody(OutputStream out, Framing framing, long length) {
        this.out = out;
        this.framing = framing;
        this.remaining = framing == Framing.LENGTH ? length : 0;
    }

    /** Returns whether the whole body has been written. */
    boolean isComplete() {
        return closed && remaining == 0;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (closed || framing == Framing.LENGTH && length > remaining) {
            throw new IOException("the response is longer than its declared length");
        }
        if (length == 0) {
            return;
        }
        if (framing == Framing.CHUNKS) {
            out.write(Integer.toHexString(length).getBytes(US_ASCII));
            out.write(END_OF_LINE);
        }
        out.write(source, offset, length);
        if (framing == Framing.CHUNKS) {
            out.write(END_OF_LINE);
        } else if (framing == Framing.LENGTH) {
            remaining -= length;
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            if (framing == Framing.CHUNKS) {
                out.write(LAST_CHUNK);
            }
        }
    }
}
