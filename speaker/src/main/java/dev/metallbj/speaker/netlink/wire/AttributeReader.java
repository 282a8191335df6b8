package dev.metallbj.speaker.netlink.wire;

import java.nio.ByteBuffer;

/** Iterates over the attributes ({@code struct rtattr}) of one message. */
final class AttributeReader {
    static final int HEADER_LENGTH = 4;

    /** Masks the upper two bits, which flag nested attributes and network byte order. */
    private static final int TYPE_MASK = 0x3fff;

    private final ByteBuffer bytes;
    private final int end;
    private int nextOffset;
    private int valueOffset;
    private int valueLength;
    private int type;
    private boolean malformed;

    /**
     * Creates a reader that is positioned before the first attribute.
     *
     * @param start the offset of the first attribute
     * @param end the end of the message, at most the limit of {@code bytes}
     */
    AttributeReader(ByteBuffer bytes, int start, int end) {
        this.bytes = bytes;
        this.end = end;
        this.nextOffset = start;
    }

    /** Advances to the next attribute. Returns false after the last one, and at one with an invalid length. */
    boolean next() {
        if (malformed || end - nextOffset < HEADER_LENGTH) {
            return false;
        }
        int length = bytes.getShort(nextOffset) & 0xffff;
        if (length < HEADER_LENGTH || length > end - nextOffset) {
            malformed = true;
            return false;
        }
        type = bytes.getShort(nextOffset + 2) & TYPE_MASK;
        valueOffset = nextOffset + HEADER_LENGTH;
        valueLength = length - HEADER_LENGTH;
        nextOffset += Math.min(RouteMessageDecoder.align(length), end - nextOffset);
        return true;
    }

    /** Returns whether an attribute or a value had an invalid length. */
    boolean isMalformed() {
        return malformed;
    }

    int type() {
        return type;
    }

    /** Returns the length of the value in bytes. */
    int length() {
        return valueLength;
    }

    /** Returns a one-byte value. For any other length, it returns 0 and marks the message as malformed. */
    int u8() {
        if (valueLength != Byte.BYTES) {
            malformed = true;
            return 0;
        }
        return bytes.get(valueOffset) & 0xff;
    }

    /** Returns a 32-bit value. For any other length, it returns 0 and marks the message as malformed. */
    int u32() {
        if (valueLength != Integer.BYTES) {
            malformed = true;
            return 0;
        }
        return bytes.getInt(valueOffset);
    }

    /** Returns a reader for the attributes in the value. */
    AttributeReader nested() {
        return new AttributeReader(bytes, valueOffset, valueOffset + valueLength);
    }

    /** Returns a copy of the value. */
    byte[] bytes() {
        byte[] copy = new byte[valueLength];
        bytes.get(valueOffset, copy);
        return copy;
    }
}
