package dev.metallbj.speaker.link.rtnetlink;

import java.nio.ByteBuffer;

/** Iterates over the attributes ({@code struct rtattr}) of one message. */
final class Attributes {
    static final int HEADER_LENGTH = 4;

    /** Masks the upper two bits, which flag nested attributes and network byte order. */
    private static final int TYPE_MASK = 0x3fff;

    private final ByteBuffer bytes;
    private final int end;
    private int nextAt;
    private int valueAt;
    private int valueLength;
    private int type;
    private boolean malformed;

    /**
     * Creates a reader that is positioned before the first attribute.
     *
     * @param start the offset of the first attribute
     * @param end the end of the message, at most the limit of {@code bytes}
     */
    Attributes(ByteBuffer bytes, int start, int end) {
        this.bytes = bytes;
        this.end = end;
        this.nextAt = start;
    }

    /** Advances to the next attribute. Returns false after the last one, and at one with an invalid length. */
    boolean next() {
        if (malformed || end - nextAt < HEADER_LENGTH) {
            return false;
        }
        int length = bytes.getShort(nextAt) & 0xffff;
        if (length < HEADER_LENGTH || length > end - nextAt) {
            malformed = true;
            return false;
        }
        type = bytes.getShort(nextAt + 2) & TYPE_MASK;
        valueAt = nextAt + HEADER_LENGTH;
        valueLength = length - HEADER_LENGTH;
        nextAt += Math.min(RouteMessages.align(length), end - nextAt);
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
        return bytes.get(valueAt) & 0xff;
    }

    /** Returns a 32-bit value. For any other length, it returns 0 and marks the message as malformed. */
    int u32() {
        if (valueLength != Integer.BYTES) {
            malformed = true;
            return 0;
        }
        return bytes.getInt(valueAt);
    }

    /** Returns a copy of the value. */
    byte[] bytes() {
        byte[] copy = new byte[valueLength];
        bytes.get(valueAt, copy);
        return copy;
    }
}
