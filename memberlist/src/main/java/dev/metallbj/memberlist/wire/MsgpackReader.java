package dev.metallbj.memberlist.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads msgpack values from a range of an array. Like hashicorp/memberlist, it accepts the old and new specifications,
 * wider integers than needed, nil for any value, and arrays instead of maps.
 *
 * <p>Every length is checked against the remaining bytes before allocation. There is no recursion, so deep nesting
 * cannot overflow the stack.
 */
final class MsgpackReader {
    private static final int NIL = 0xc0;

    private final byte[] buffer;
    private final int end;
    private int start;
    private int position;

    /**
     * @param end the exclusive end of the range
     */
    MsgpackReader(byte[] buffer, int start, int end) {
        this.buffer = buffer;
        this.start = start;
        this.position = start;
        this.end = end;
    }

    int position() {
        return position;
    }

    /** Continues reading at {@code newStart}. */
    void seek(int newStart) {
        start = newStart;
        position = newStart;
    }

    /** Returns the bytes read since the start or the last seek, excluding incomplete byte strings. */
    int scanned() {
        return position - start;
    }

    /** Starts reading a message, which is a map, an array in the order of {@code names}, or nil for all zeros. */
    Fields fields(FieldNames names) throws MalformedMessageException {
        int head = next();
        if (head == NIL) {
            return new Fields(names, 0, true);
        }
        long count = mapCount(head);
        if (count >= 0) {
            return new Fields(names, count, true);
        }
        count = arrayCount(head);
        if (count < 0) {
            throw new MalformedMessageException(DropReason.WRONG_TYPE);
        }
        return new Fields(names, count, false);
    }

    /** Iterates over a message's fields in wire order. */
    final class Fields {
        static final int END = -1;

        private final FieldNames names;
        private final long count;
        private final boolean keyed;
        private long done;

        private Fields(FieldNames names, long count, boolean keyed) {
            this.names = names;
            this.count = count;
            this.keyed = keyed;
        }

        /** Returns the next field's index in the {@link FieldNames}, or {@link #END}. Unknown fields are skipped. */
        int next() throws MalformedMessageException {
            while (done < count) {
                int field = keyed ? key() : (int) Math.min(done, Integer.MAX_VALUE);
                done++;
                if (field >= 0 && field < names.count()) {
                    return field;
                }
                skip();
            }
            return END;
        }

        private int key() throws MalformedMessageException {
            int length = rawLength(MsgpackReader.this.next());
            int index = names.indexOf(buffer, position, length);
            position += length;
            return index;
        }
    }

    /** Reads an integer from 0 to {@code max}. */
    long unsigned(long max) throws MalformedMessageException {
        long value = integer();
        if (value < 0 || value > max) {
            throw new MalformedMessageException(DropReason.OUT_OF_RANGE);
        }
        return value;
    }

    boolean bool() throws MalformedMessageException {
        return switch (next()) {
            case NIL, 0xc2 -> false;
            case 0xc3 -> true;
            default -> throw new MalformedMessageException(DropReason.WRONG_TYPE);
        };
    }

    Bytes bytes() throws MalformedMessageException {
        int start = skipBytes();
        return Bytes.of(buffer, start, position - start);
    }

    /** Reads an identifier, which must be valid UTF-8. */
    String name() throws MalformedMessageException {
        int start = skipBytes();
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(buffer, start, position - start))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new MalformedMessageException(DropReason.NOT_TEXT);
        }
    }

    /** Reads text for display, replacing invalid UTF-8. */
    String text() throws MalformedMessageException {
        int start = skipBytes();
        return new String(buffer, start, position - start, StandardCharsets.UTF_8);
    }

    /** Reads the next {@code length} raw bytes. */
    Bytes take(int length) throws MalformedMessageException {
        advance(length);
        return Bytes.of(buffer, position - length, length);
    }

    /** Skips a byte string and returns its offset, for reading in place. It ends at {@link #position()}. */
    int skipBytes() throws MalformedMessageException {
        int head = next();
        int length = head == NIL ? 0 : rawLength(head);
        int start = position;
        position += length;
        return start;
    }

    /** Skips one value. Each element takes at least one byte, so a false count fails at the end of the input. */
    private void skip() throws MalformedMessageException {
        for (long pending = 1; pending > 0; pending--) {
            int head = next();
            long entries = mapCount(head);
            long children = entries >= 0 ? 2 * entries : arrayCount(head);
            if (children >= 0) {
                pending += children;
            } else {
                advance(scalarLength(head));
            }
        }
    }

    /** Returns the size of a scalar's content, after its first byte and any length field. */
    private long scalarLength(int head) throws MalformedMessageException {
        if (isRaw(head)) {
            return rawLength(head);
        }
        if (head <= 0x7f || head >= 0xe0) {
            return 0;
        }
        return switch (head) {
            case NIL, 0xc2, 0xc3 -> 0;
            case 0xcc, 0xd0 -> 1;
            case 0xcd, 0xd1 -> 2;
            case 0xca, 0xce, 0xd2 -> 4;
            case 0xcb, 0xcf, 0xd3 -> 8;
            case 0xd4, 0xd5, 0xd6, 0xd7, 0xd8 -> 1 + (1L << (head - 0xd4));
            case 0xc7 -> 1 + number(1);
            case 0xc8 -> 1 + number(2);
            case 0xc9 -> 1 + number(4);
            default -> throw new MalformedMessageException(DropReason.WRONG_TYPE);
        };
    }

    /**
     * Reads an integer of any width and sign; nil is 0. A value that overflows a long is out of every field's range.
     */
    private long integer() throws MalformedMessageException {
        int head = next();
        if (head <= 0x7f) {
            return head;
        }
        if (head >= 0xe0) {
            return (byte) head;
        }
        return switch (head) {
            case NIL -> 0;
            case 0xcc -> number(1);
            case 0xcd -> number(2);
            case 0xce -> number(4);
            case 0xcf, 0xd3 -> number(8);
            case 0xd0 -> (byte) number(1);
            case 0xd1 -> (short) number(2);
            case 0xd2 -> (int) number(4);
            default -> throw new MalformedMessageException(DropReason.WRONG_TYPE);
        };
    }

    private static boolean isRaw(int head) {
        return (head & 0xe0) == 0xa0 || head >= 0xc4 && head <= 0xc6 || head >= 0xd9 && head <= 0xdb;
    }

    /** Reads the length of a string, and checks that the whole string is present. */
    private int rawLength(int head) throws MalformedMessageException {
        long length = switch (head) {
            case 0xc4, 0xd9 -> number(1);
            case 0xc5, 0xda -> number(2);
            case 0xc6, 0xdb -> number(4);
            default -> {
                if (!isRaw(head)) {
                    throw new MalformedMessageException(DropReason.WRONG_TYPE);
                }
                yield head & 0x1f;
            }
        };
        if (length > end - position) {
            throw new MalformedMessageException(DropReason.TRUNCATED);
        }
        return (int) length;
    }

    /** Returns the number of entries, or -1 if {@code head} does not start a map. */
    private long mapCount(int head) throws MalformedMessageException {
        if ((head & 0xf0) == 0x80) {
            return head & 0x0f;
        }
        return switch (head) {
            case 0xde -> number(2);
            case 0xdf -> number(4);
            default -> -1;
        };
    }

    /** Returns the number of elements, or -1 if {@code head} does not start an array. */
    private long arrayCount(int head) throws MalformedMessageException {
        if ((head & 0xf0) == 0x90) {
            return head & 0x0f;
        }
        return switch (head) {
            case 0xdc -> number(2);
            case 0xdd -> number(4);
            default -> -1;
        };
    }

    private int next() throws MalformedMessageException {
        if (position >= end) {
            throw new MalformedMessageException(DropReason.TRUNCATED);
        }
        return buffer[position++] & 0xff;
    }

    private long number(int width) throws MalformedMessageException {
        long value = 0;
        for (int i = 0; i < width; i++) {
            value = value << 8 | next();
        }
        return value;
    }

    private void advance(long count) throws MalformedMessageException {
        if (count > end - position) {
            throw new MalformedMessageException(DropReason.TRUNCATED);
        }
        position += (int) count;
    }
}
