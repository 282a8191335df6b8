package dev.metallbj.config;

import java.util.Optional;

/**
 * A character that no address and no name in Kubernetes has, though it may look like one that they have: word processors make a dash of a hyphen, and
 * some keyboards write digits of double width. Messages name it, because the text alone shows what seems to be right.
 *
 * @param codePoint of the character
 * @param before what stands before it
 */
public record ForeignCharacter(int codePoint, String before) {
    private static final int LAST_ASCII = 0x7f;

    /** Characters of {@code before} that are shown. */
    private static final int SHOWN = 40;

    /** The first one in a text; white space is not meant. */
    public static Optional<ForeignCharacter> in(String text) {
        for (int i = 0; i < text.length(); i++) {
            int c = text.codePointAt(i);
            if (c > LAST_ASCII && !Blanks.isSpace(c)) {
                return Optional.of(new ForeignCharacter(c, text.substring(0, i)));
            }
        }
        return Optional.empty();
    }

    /** The text with a keyboard's characters in place of those that look like them, and without those that nobody sees. */
    public static String replaceAll(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        text.codePoints().forEach(c -> plain.append(lookalike(c).orElseGet(() -> Character.toString(c))));
        return plain.toString();
    }

    /** For example {@code U+2013 (EN DASH) after "192.0.2.1", where "-" belongs}. */
    @Override
    public String toString() {
        String name = Character.getName(codePoint);
        String belongs = lookalike(codePoint)
                .map(right -> right.isEmpty() ? ", which is invisible" : ", instead of \"" + right + "\"")
                .orElse("");
        return String.format("U+%04X", codePoint) + (name == null ? "" : " (" + name + ")") + place() + belongs;
    }

    private String place() {
        if (before.isEmpty()) {
            return " at the beginning";
        }
        int start = Math.max(0, before.length() - SHOWN);
        boolean splitsCharacter = Character.isLowSurrogate(before.charAt(start));
        return " after \"" + before.substring(splitsCharacter ? start + 1 : start) + "\"";
    }

    /** What a keyboard has for it; empty text = nothing, as the character is not seen. */
    private static Optional<String> lookalike(int c) {
        if (c <= LAST_ASCII) {
            return Optional.empty();
        }
        if (Blanks.isInvisible(c)) {
            return Optional.of("");
        }
        if (c >= 0xff01 && c <= 0xff5e) {
            return Optional.of(Character.toString(c - 0xff01 + '!'));
        }
        if (Character.isDigit(c)) {
            return Optional.of(Integer.toString(Character.digit(c, 10)));
        }
        return switch (c) {
            case 0x02d7, 0x2043, 0x2212 -> Optional.of("-"); // minus signs and a bullet, which Unicode calls no dashes
            case 0x2044, 0x2215 -> Optional.of("/");
            default -> Character.getType(c) == Character.DASH_PUNCTUATION ? Optional.of("-") : Optional.empty();
        };
    }
}
