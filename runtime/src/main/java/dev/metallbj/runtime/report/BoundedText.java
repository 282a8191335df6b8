package dev.metallbj.runtime.report;

import dev.metallbj.text.ControlCharacters;
import dev.metallbj.text.Truncation;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Shortens messages and names to the lengths that API objects allow. Pure. */
public final class BoundedText {

    /** The maximum message length. It fits ten typical problems, and is a quarter of a condition's limit. */
    public static final int LIMIT = 8192;

    private BoundedText() {}

    /** Escapes invisible characters, and truncates the result to {@link #LIMIT} with a note of the omitted length. */
    public static String message(String message) {
        String text = ControlCharacters.escape(message);
        if (text.length() <= LIMIT) {
            return text;
        }
        String start = Truncation.prefix(text, LIMIT - 40); // Leaves room for the suffix.
        return start + "... and " + (text.length() - start.length()) + " more characters";
    }

    /** The maximum length of a label value. */
    public static final int MAX_LABEL = 63;

    /** The maximum length of an object name. */
    public static final int MAX_NAME = 253;

    private static final int HASH_DIGITS = 12;

    /**
     * Shortens an object name. A truncated name ends with a hash of the full name, so that names stay distinct.
     *
     * @param maxLength the maximum length, which must exceed {@value #HASH_DIGITS} by a few characters
     */
    public static String name(String name, int maxLength) {
        if (name.length() <= maxLength) {
            return name;
        }
        String start = name.substring(0, maxLength - HASH_DIGITS - 1);
        while (start.endsWith(".") || start.endsWith("-")) {
            start = start.substring(0, start.length() - 1);
        }
        return start + "-" + hash(name, HASH_DIGITS);
    }

    /** Returns the first 1 to 64 hexadecimal digits of a string's SHA-256 hash. */
    public static String hash(String text, int digits) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash).substring(0, digits);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
