package dev.metallbj.controller.allocator;

import dev.metallbj.text.Unseen;

/**
 * Truncates user-supplied strings for messages. An annotation can have 256 KiB, but a message only about 1,000
 * characters.
 */
public final class CutText {
    /** Most names have up to 63 characters. */
    private static final int LONG = 100;

    private static final String DOTS = "...";

    private CutText() {}

    /** In quotes; when it is longer than 100 characters, the first ones and how many there are. */
    public static String quoted(String text) {
        return text.length() <= LONG
                ? '"' + text + '"'
                : '"' + start(text, LONG) + DOTS + "\" (" + text.length() + " characters)";
    }

    /** Returns at most {@code max} characters, with invisible ones escaped and an ellipsis if truncated. */
    public static String bounded(String text, int max) {
        String shown = Unseen.escaped(text);
        return shown.length() <= max ? shown : start(shown, max - DOTS.length()) + DOTS;
    }

    // The API server would reject half of a surrogate pair.
    private static String start(String text, int length) {
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }
}
