package dev.metallbj.text;

/**
 * Handles the whitespace that browsers, word processors and chat tools leave around copied text. Addresses and
 * Kubernetes names never contain whitespace, so it is safe to trim.
 */
public final class Whitespace {
    private Whitespace() {}

    /** Removes leading and trailing invisible characters and Unicode whitespace (as in Go's {@code TrimSpace}). */
    public static String trim(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Returns whether the character is Unicode whitespace, including non-breaking spaces. */
    public static boolean isSpace(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
    }

    /** Matches format characters, such as the soft hyphen, zero-width spaces and the byte order mark. */
    static boolean isInvisible(int c) {
        return Character.getType(c) == Character.FORMAT;
    }

    private static boolean isBlank(char c) {
        return isSpace(c) || isInvisible(c);
    }
}
