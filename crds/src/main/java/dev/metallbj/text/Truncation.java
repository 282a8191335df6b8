package dev.metallbj.text;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Shortens strings and lists for messages. An annotation can have 256 KiB, but an Event only about 1,000 characters.
 * No method splits a surrogate pair, because the API server would reject half of one.
 */
public final class Truncation {
    /** Most names have up to 63 characters. */
    private static final int MAX_QUOTED_LENGTH = 100;

    private static final String ELLIPSIS = "...";

    private Truncation() {}

    /** Returns at most the first {@code length} characters. */
    public static String prefix(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }

    /** Returns at most the first {@code length} characters, followed by an ellipsis if the text is longer. */
    public static String truncate(String text, int length) {
        return text.length() <= length ? text : prefix(text, length) + ELLIPSIS;
    }

    /** Escapes invisible characters and truncates the result. {@code maxLength} includes the ellipsis. */
    public static String escapeAndTruncate(String text, int maxLength) {
        return fit(ControlCharacters.escape(text), maxLength);
    }

    /** Truncates the text so that it has at most {@code maxLength} characters, including the ellipsis. */
    public static String fit(String text, int maxLength) {
        return text.length() <= maxLength ? text : truncate(text, maxLength - ELLIPSIS.length());
    }

    /** Quotes a value. A value of more than 100 characters is truncated and followed by its length. */
    public static String quote(String text) {
        String quoted = '"' + truncate(text, MAX_QUOTED_LENGTH) + '"';
        return text.length() <= MAX_QUOTED_LENGTH ? quoted : quoted + " (" + text.length() + " characters)";
    }

    /** Quotes short values as MetalLB does, for example {@code ["192.0.2.1" "2001:db8::1"]}. */
    public static String quoteAll(List<?> values) {
        return values.stream().map(value -> "\"" + value + '"').collect(Collectors.joining(" ", "[", "]"));
    }

    /** Returns {@code a, b and 3 more}, with at most {@code limit} items. */
    public static String list(List<String> items, int limit) {
        return list(items.subList(0, Math.min(limit, items.size())), items.size(), ", ");
    }

    /** Joins the first items of a list that has {@code total} items, and adds the number of the others. */
    public static String list(List<String> first, int total, String separator) {
        String joined = String.join(separator, first);
        return total > first.size() ? joined + " and " + (total - first.size()) + " more" : joined;
    }
}
