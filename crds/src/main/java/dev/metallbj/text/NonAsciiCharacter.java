package dev.metallbj.text;

import java.util.Optional;

/**
 * A non-ASCII character, which addresses and Kubernetes names cannot contain. It may resemble a valid one: word
 * processors replace hyphens with dashes, and some keyboards produce full-width digits. Error messages name the
 * character, because the text itself appears to be correct.
 *
 * @param before the text that precedes the character
 */
public record NonAsciiCharacter(int codePoint, String before) {
    private static final int LAST_ASCII = 0x7f;

    /** The maximum number of characters of {@code before} in a message. */
    private static final int MAX_CONTEXT_LENGTH = 40;

    /** Finds the first non-ASCII character that is not whitespace. */
    public static Optional<NonAsciiCharacter> findFirst(String text) {
        for (int i = 0; i < text.length(); i++) {
            int c = text.codePointAt(i);
            if (c > LAST_ASCII && !Whitespace.isSpace(c)) {
                return Optional.of(new NonAsciiCharacter(c, text.substring(0, i)));
            }
        }
        return Optional.empty();
    }

    /** Replaces lookalike characters with their ASCII equivalents, and removes invisible characters. */
    public static String replaceAll(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        text.codePoints().forEach(c -> plain.append(findAsciiEquivalent(c).orElseGet(() -> Character.toString(c))));
        return plain.toString();
    }

    /** Returns a description such as {@code U+2013 (EN DASH) after "192.0.2.1", instead of "-"}. */
    @Override
    public String toString() {
        String name = Character.getName(codePoint);
        String replacementHint = findAsciiEquivalent(codePoint)
                .map(ascii -> ascii.isEmpty() ? ", which is invisible" : ", instead of \"" + ascii + "\"")
                .orElse("");
        return String.format("U+%04X", codePoint)
                + (name == null ? "" : " (" + name + ")")
                + describePosition()
                + replacementHint;
    }

    private String describePosition() {
        if (before.isEmpty()) {
            return " at the beginning";
        }
        int start = Math.max(0, before.length() - MAX_CONTEXT_LENGTH);
        boolean splitsCharacter = Character.isLowSurrogate(before.charAt(start));
        return " after \"" + before.substring(splitsCharacter ? start + 1 : start) + "\"";
    }

    /** Returns the ASCII equivalent, which is the empty string for an invisible character. */
    private static Optional<String> findAsciiEquivalent(int c) {
        if (c <= LAST_ASCII) {
            return Optional.empty();
        }
        if (Whitespace.isInvisible(c)) {
            return Optional.of("");
        }
        if (c >= 0xff01 && c <= 0xff5e) {
            return Optional.of(Character.toString(c - 0xff01 + '!'));
        }
        if (Character.isDigit(c)) {
            return Optional.of(Integer.toString(Character.digit(c, 10)));
        }
        return switch (c) {
            case 0x02d7, 0x2043, 0x2212 -> Optional.of("-"); // not in Unicode's dash category
            case 0x2044, 0x2215 -> Optional.of("/");
            default -> Character.getType(c) == Character.DASH_PUNCTUATION ? Optional.of("-") : Optional.empty();
        };
    }
}
