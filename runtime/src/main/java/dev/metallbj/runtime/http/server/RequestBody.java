package dev.metallbj.runtime.http.server;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/**
 * Reads a request body with a fixed length or in chunks (RFC 9112 sections 6 and 7.1), and nothing beyond it. Not
 * thread-safe.
 */
final class RequestBody extends InputStream {

    private static final Pattern CHUNK_SIZE = Pattern.compile("[0-9A-Fa-f]{1,15}");

    /** The limit for a chunk's size line, together with the trailers after the last one. */
    private static final int MAX_LINE_BYTES = 4 << 10;

    private final InputStream in;
    private final boolean chunked;
    private final Runnable atEnd;

    /** The bytes that remain of the body or of the current chunk. */
    private long remaining;

    private boolean begun;
    private boolean ended;

    /**
     * Starts reading a body.
     *
     * @param length see {@link RequestHead#length}
     * @param atEnd called once when the body has been read, unless its length is 0
     */
    RequestBody(InputStream in, long length, Runnable atEnd) {
        this.in = in;
        this.chunked = length < 0;
        this.remaining = Math.max(length, 0);
        this.ended = length == 0;
        this.atEnd = atEnd;
    }

    boolean isEnded() {
        return ended;
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!ended && remaining == 0) {
            nextChunk();
        }
        if (ended) {
            return -1;
        }
        int count = in.read(target, offset, (int) Math.min(length, remaining));
        if (count < 0) {
            throw new EOFException("the client disconnected in the middle of a body");
        }
        remaining -= count;
        if (remaining == 0 && !chunked) {
            end();
        }
        return count;
    }

    private void nextChunk() throws IOException {
        LineBuffer lines = new LineBuffer();
        if (begun && !readLine(lines).isEmpty()) {
            throw new InvalidRequestException(400, "malformed chunk: it is longer than its size");
        }
        begun = true;
        String size = readLine(lines).split(";", 2)[0].strip();
        if (!CHUNK_SIZE.matcher(size).matches()) {
            throw new InvalidRequestException(400, "malformed chunk: expected its size in hexadecimal digits");
        }
        remaining = Long.parseLong(size, 16);
        if (remaining == 0) {
            while (!readLine(lines).isEmpty()) {
                // Trailers are ignored.
            }
            end();
        }
    }

    private String readLine(LineBuffer lines) throws IOException {
        String line = null;
        while (line == null) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the client disconnected in the middle of a body");
            }
            if (lines.total() >= MAX_LINE_BYTES) {
                throw new InvalidRequestException(
                        431,
                        "a chunk's size line and the trailers must be less than " + (MAX_LINE_BYTES >> 10) + " KiB");
            }
            line = lines.add((byte) next);
        }
        return line;
    }

    private void end() {
        ended = true;
        atEnd.run();
    }
}
