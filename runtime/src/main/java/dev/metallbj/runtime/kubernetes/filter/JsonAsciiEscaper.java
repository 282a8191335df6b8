package dev.metallbj.runtime.kubernetes.filter;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Converts UTF-8 JSON to ASCII incrementally, by writing non-ASCII characters as <code>\\uXXXX</code> escapes (RFC 8259
 * section 7). Invalid UTF-8 becomes U+FFFD. Not thread-safe.
 */
final class JsonAsciiEscaper {

    private static final int CONTINUATION_MASK = 0xC0;
    private static final int CONTINUATION = 0x80;

    // The first bytes of a character that is not complete yet.
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream(4);

    /**
     * Converts the next buffer, or returns it unchanged if it is ASCII. An incomplete character at its end is held
     * back.
     */
    ByteBuffer of(ByteBuffer buffer) {
        if (pending.size() == 0 && isAscii(buffer)) {
            return buffer;
        }
        ByteArrayOutputStream ascii = new ByteArrayOutputStream(buffer.remaining() + 64);
        for (int i = buffer.position(); i < buffer.limit(); i++) {
            byte next = buffer.get(i);
            if ((next & CONTINUATION_MASK) != CONTINUATION) {
                flushPending(ascii); // any pending character is truncated
            }
            if (next >= 0) {
                ascii.write(next);
            } else {
                pending.write(next);
                if (isComplete()) {
                    flushPending(ascii);
                }
            }
        }
        return ByteBuffer.wrap(ascii.toByteArray());
    }

    private static boolean isAscii(ByteBuffer buffer) {
        for (int i = buffer.position(); i < buffer.limit(); i++) {
            if (buffer.get(i) < 0) {
                return false;
            }
        }
        return true;
    }

    /** The first byte of a UTF-8 character encodes its length. */
    private boolean isComplete() {
        int ones = Integer.numberOfLeadingZeros(~(pending.toByteArray()[0] << 24));
        return pending.size() >= Math.min(ones, 4);
    }

    private void flushPending(ByteArrayOutputStream ascii) {
        String text = pending.toString(StandardCharsets.UTF_8);
        pending.reset();
        for (int i = 0; i < text.length(); i++) {
            String escape = "\\u" + HexFormat.of().toHexDigits(text.charAt(i));
            ascii.writeBytes(escape.getBytes(StandardCharsets.US_ASCII));
        }
    }
}
