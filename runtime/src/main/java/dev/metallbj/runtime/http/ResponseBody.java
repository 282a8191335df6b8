package dev.metallbj.runtime.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;

/** The body of one response; the stream below stays open. One thread at a time. */
final class ResponseBody extends OutputStream {

    /** How its end is known (RFC 9112 section 6). */
    enum Framing {
        LENGTH,
        CHUNKS,
        END_OF_CONNECTION
    }

    private static final byte[] END_OF_LINE = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(US_ASCII);

    private final OutputStream out;
    private final Framing framing;
    private long left;
    private boolean closed;

    /** @param length in bytes; counts only where it is the framing */
    ResponseBody(OutputStream out, Framing framing, long length) {
        this.out = out;
        this.framing = framing;
        this.left = framing == Framing.LENGTH ? length : 0;
    }

    /** Whether the client has got all that it was told of. */
    boolean isComplete() {
        return closed && left == 0;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (closed || framing == Framing.LENGTH && length > left) {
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
            left -= length;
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
