package dev.metallbj.runtime.kubernetes.filter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Decompresses one gzip body (RFC 1952) incrementally, and passes any other body through. The first byte identifies
 * gzip, because JSON never starts with it. Not thread-safe.
 */
final class GzipDecoder {

    private static final byte MAGIC = 0x1f;
    private static final byte[] HEADER = {MAGIC, (byte) 0x8b, 8};
    private static final int FLAGS_OFFSET = 3;
    private static final int HEADER_LENGTH = 10;
    private static final int TRAILER_LENGTH = 8;
    private static final int CHUNK_BYTES = 16 * 1024;

    private enum State {
        UNKNOWN,
        PLAIN,
        HEADER,
        DATA,
        TRAILER,
        END
    }

    private State state = State.UNKNOWN;
    // Collects the header, and later the trailer.
    private final ByteBuffer frame = ByteBuffer.allocate(HEADER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32 crc = new CRC32();
    private final Inflater inflater = new Inflater(true);
    private byte[] chunk = new byte[0];

    /**
     * Returns the decompressed content of the next buffers.
     *
     * @throws IOException if the data is corrupt, or has header fields that Go's encoder does not write
     */
    List<ByteBuffer> decode(List<ByteBuffer> buffers) throws IOException {
        List<ByteBuffer> inflated = new ArrayList<>();
        for (ByteBuffer buffer : buffers) {
            if (state == State.UNKNOWN && buffer.hasRemaining()) {
                state = buffer.get(buffer.position()) == MAGIC ? State.HEADER : State.PLAIN;
            }
            if (state == State.PLAIN) {
                inflated.add(buffer);
            } else {
                process(buffer, inflated);
            }
        }
        return inflated;
    }

    /** Returns whether a gzip stream has been read to its end. */
    boolean hasEnded() {
        return state == State.END;
    }

    private void process(ByteBuffer buffer, List<ByteBuffer> inflated) throws IOException {
        while (buffer.hasRemaining()) {
            switch (state) {
                case HEADER -> {
                    if (frameIsFilled(buffer, HEADER_LENGTH)) {
                        checkHeader();
                        state = State.DATA;
                    }
                }
                case DATA -> inflate(buffer, inflated);
                case TRAILER -> {
                    if (frameIsFilled(buffer, TRAILER_LENGTH)) {
                        checkTrailer();
                        state = State.END;
                    }
                }
                default -> throw new IOException("gzip: unexpected data after the end of the stream");
            }
        }
    }

    private boolean frameIsFilled(ByteBuffer buffer, int length) {
        while (frame.position() < length && buffer.hasRemaining()) {
            frame.put(buffer.get());
        }
        return frame.position() == length;
    }

    private void checkHeader() throws IOException {
        for (int i = 0; i < HEADER.length; i++) {
            if (frame.get(i) != HEADER[i]) {
                throw new IOException("gzip: byte " + i + " is " + frame.get(i) + ", expected " + HEADER[i]);
            }
        }
        if (frame.get(FLAGS_OFFSET) != 0) {
            throw new IOException("gzip: flags " + frame.get(FLAGS_OFFSET) + ", expected none");
        }
        frame.clear();
    }

    private void inflate(ByteBuffer buffer, List<ByteBuffer> inflated) throws IOException {
        inflater.setInput(buffer);
        try {
            int length;
            do {
                chunk = chunk.length == 0 ? new byte[CHUNK_BYTES] : chunk;
                length = inflater.inflate(chunk);
                if (length > 0) {
                    crc.update(chunk, 0, length);
                    inflated.add(ByteBuffer.wrap(chunk, 0, length));
                    chunk = new byte[0];
                }
            } while (length > 0);
        } catch (DataFormatException e) {
            throw new IOException("gzip: " + e.getMessage(), e);
        }
        if (inflater.needsDictionary()) {
            throw new IOException("gzip: preset dictionaries are not supported");
        }
        if (inflater.finished()) {
            state = State.TRAILER;
        }
    }

    private void checkTrailer() throws IOException {
        long length = inflater.getBytesWritten();
        inflater.end();
        if (frame.getInt(0) != (int) crc.getValue() || frame.getInt(Integer.BYTES) != (int) length) {
            throw new IOException("gzip: checksum mismatch");
        }
    }
}
