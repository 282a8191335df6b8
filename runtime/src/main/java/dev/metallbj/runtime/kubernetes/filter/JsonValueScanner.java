package dev.metallbj.runtime.kubernetes.filter;

/** Finds the end of a JSON value (RFC 8259), one byte at a time. It does not validate the JSON. Not thread-safe. */
final class JsonValueScanner {

    /** The position of a byte relative to the value. */
    enum Position {
        INSIDE,
        /** The last byte of a string, an object or an array. */
        LAST,
        /** The delimiter after a number or a literal, which is not part of the value. */
        AFTER
    }

    private int depth;
    private boolean inString;

    /** The known number of remaining bytes in the current escape sequence. */
    private int escape;

    /** Resets the state for the next value. */
    void begin() {
        depth = 0;
        inString = false;
        escape = 0;
    }

    Position take(byte next) {
        if (inString) {
            if (escape > 0) {
                escape = next == 'u' ? 4 : escape - 1;
            } else if (next == '\\') {
                escape = 1;
            } else if (next == '"') {
                inString = false;
                return depth == 0 ? Position.LAST : Position.INSIDE;
            }
            return Position.INSIDE;
        }
        switch (next) {
            case '"' -> inString = true;
            case '{', '[' -> depth++;
            case '}', ']' -> {
                if (depth == 0) {
                    return Position.AFTER;
                }
                depth--;
                return depth == 0 ? Position.LAST : Position.INSIDE;
            }
            case ',' -> {
                return depth == 0 ? Position.AFTER : Position.INSIDE;
            }
            default -> {
                // Part of a number or a literal, a colon, or whitespace.
            }
        }
        return Position.INSIDE;
    }

    /** Returns whether the next byte continues an escape sequence. */
    boolean inEscape() {
        return escape > 0;
    }
}
