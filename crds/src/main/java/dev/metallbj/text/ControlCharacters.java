package dev.metallbj.text;

/**
 * Escapes characters that a terminal or browser interprets instead of displaying: control characters (Unicode category
 * Cc, which start terminal commands) and bidirectional marks (Unicode Standard Annex 9). Users' names and annotations
 * appear in logs, Events and conditions, where these characters must be escaped. Pure.
 */
public final class ControlCharacters {
    private ControlCharacters() {}

    /** Returns whether the character must be escaped. Line breaks and tabs must be. */
    public static boolean needsEscaping(char c) {
        return c < ' '
                || c >= 0x7f && c <= 0x9f
                || c == 0x061c // Arabic letter mark
                || c == 0x200e // left-to-right mark
                || c == 0x200f // right-to-left mark
                || c >= 0x2028 && c <= 0x202e // line and paragraph separators, embeddings, overrides
                || c >= 0x2066 && c <= 0x2069; // isolates
    }

    /** Replaces each such character with <code>&#92;uXXXX</code>. Returns the same string if there is none. */
    public static String escape(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (needsEscaping(text.charAt(i))) {
                return escape(text, i);
            }
        }
        return text;
    }

    private static String escape(String text, int from) {
        StringBuilder shown = new StringBuilder(text.length() + 16).append(text, 0, from);
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (needsEscaping(c)) {
                shown.append("\\u%04x".formatted((int) c));
            } else {
                shown.append(c);
            }
        }
        return shown.toString();
    }
}
