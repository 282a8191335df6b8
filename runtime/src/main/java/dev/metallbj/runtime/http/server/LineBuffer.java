package dev.metallbj.runtime.http.server;

import org.jspecify.annotations.Nullable;

/** Splits bytes into lines that end with LF or CRLF (RFC 9112 section 2.2). Not thread-safe. */
final class LineBuffer {

    private final StringBuilder line = new StringBuilder();
    private int total;

    /** Adds a byte, and returns the line that it completes, without its terminator. */
    @Nullable
    String add(byte next) {
        total++;
        if (next != '\n') {
            line.append((char) (next & 0xff));
            return null;
        }
        int end = line.length();
        String complete = line.substring(0, end > 0 && line.charAt(end - 1) == '\r' ? end - 1 : end);
        line.setLength(0);
        return complete;
    }

    /** Returns whether the current line has nothing but a part of its terminator. */
    boolean isEmpty() {
        return line.isEmpty() || "\r".contentEquals(line);
    }

    /** Returns the number of bytes in all lines so far. */
    int total() {
        return total;
    }
}
