package dev.metallbj.runtime.http;

import dev.metallbj.runtime.http.RequestHead.Lines;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/** The body of one request, by its length or in chunks (RFC 9112 sections 6 and 7.1); nothing of what follows is read. One thread at a time. */
final class RequestBody extends InputStream {

    private static final Pattern CHUNK_SIZE = Pattern.compile("[0-9A-Fa-f]{1,15}");

    /** Bytes, of the lines around the chunks. */
    private static final int LINE_LIMIT = 4 << 10;

    private final InputStream in;
    private final boolean chunked;
    private final Runnable atEnd;

    /** Of the body or of the chunk. */
    private long left;

    private boolean begun;
    private boolean ended;

    /**
     * The body that begins now.
     *
     * @param length as in {@link RequestHead}
     * @param atEnd called once, when all of it has been read; not for one without a byte
     */
    RequestBody(InputStream in, long length, Runnable atEnd) {
        this.in = in;
        this.chunked = length < 0;
        this.left = Math.max(length, 0);
        this.ended = length == 0;
        this.atEnd = atEnd;
    }

    boolean isEnded() {
        return ended;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!ended && left == 0) {
            nextChunk();
        }
        if (ended) {
            return -1;
        }
        int count = in.read(target, offset, (int) Math.min(length, left));
        if (count < 0) {
            throw new EOFException("the client disconnected in the middle of a body");
        }
        left -= count;
        if (left == 0 && !chunked) {
            end();
        }
        return count;
    }

    private void nextChunk() throws IOException {
        Lines lines = new Lines(in, LINE_LIMIT);
        if (begun && !lines.next().isEmpty()) {
            throw new HttpProblem(400, "malformed chunk: it is longer than its size");
        }
        begun = true;
        String size = lines.next().split(";", 2)[0].strip();
        if (!CHUNK_SIZE.matcher(size).matches()) {
            throw new HttpProblem(400, "malformed chunk: expected its size in hexadecimal digits");
        }
        left = Long.parseLong(size, 16);
        if (left == 0) {
            while (!lines.next().isEmpty()) {
                // Trailers mean nothing here.
            }
            end();
        }
    }

    private void end() {
        ended = true;
        atEnd.run();
    }
}
