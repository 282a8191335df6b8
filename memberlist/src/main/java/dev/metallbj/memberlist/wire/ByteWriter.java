package dev.metallbj.memberlist.wire;

import java.util.Arrays;

/** A byte buffer that grows up to a limit. Numbers are big-endian. */
final class ByteWriter {
    private static final int INITIAL_CAPACITY = 256;

    private final int limit;
    private byte[] buffer;
    private int length;

    /** Creates an unlimited buffer, for output of a trusted size. */
    ByteWriter() {
        this(Integer.MAX_VALUE - 8);
    }

    /** Creates a buffer of at most {@code limit} bytes; see {@link #hasRoomFor}. */
    ByteWriter(int limit) {
        this.limit = limit;
        this.buffer = new byte[Math.min(INITIAL_CAPACITY, limit)];
    }

    int length() {
        return length;
    }

    boolean hasRoomFor(int count) {
        return count <= limit - length;
    }

    /** Returns the backing array, which is valid up to {@link #length()} and until the next write. */
    byte[] array() {
        return buffer;
    }

    byte[] toArray() {
        return Arrays.copyOf(buffer, length);
    }

    ByteWriter u8(int value) {
        reserve(1);
        buffer[length++] = (byte) value;
        return this;
    }

    ByteWriter u16(int value) {
        return u8(value >>> 8).u8(value);
    }

    ByteWriter u32(int value) {
        return u16(value >>> 16).u16(value);
    }

    ByteWriter bytes(byte[] source) {
        return bytes(source, 0, source.length);
    }

    ByteWriter bytes(byte[] source, int offset, int count) {
        reserve(count);
        System.arraycopy(source, offset, buffer, length, count);
        length += count;
        return this;
    }

    ByteWriter bytes(Bytes source) {
        reserve(source.length());
        source.writeTo(buffer, length);
        length += source.length();
        return this;
    }

    /** Appends {@code count} bytes for the caller to fill through {@link #array()}, and returns their offset. */
    int extend(int count) {
        reserve(count);
        int start = length;
        length += count;
        return start;
    }

    private void reserve(int count) {
        if (!hasRoomFor(count)) {
            throw new IllegalStateException("more than " + limit + " bytes");
        }
        if (length + count > buffer.length) {
            long doubled = Math.min(limit, 2L * buffer.length);
            buffer = Arrays.copyOf(buffer, (int) Math.max(doubled, length + count));
        }
    }
}
