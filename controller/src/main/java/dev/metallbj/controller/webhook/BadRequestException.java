package dev.metallbj.controller.webhook;

import dev.metallbj.text.Truncation;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** The HTTP request is malformed. The message names the problem and the expected value. */
public final class BadRequestException extends Exception {
    @Serial
    private static final long serialVersionUID = 1;

    private static final int MAX_VALUE_LENGTH = 100;

    private final int code;

    /** Creates an exception for an HTTP status code from 400 to 499. */
    public BadRequestException(int code, String message) {
        // A stack trace is of no use for a client's mistake.
        super(message, null, false, false);
        this.code = code;
    }

    int code() {
        return code;
    }

    /** Returns the message, which is never null. */
    String explanation() {
        return String.valueOf(getMessage());
    }

    /** Returns the error for an invalid field. A null {@code value} means that the field is missing. */
    public static BadRequestException invalidField(String field, @Nullable String value, String wanted) {
        return new BadRequestException(
                400, field + (value == null ? " is missing" : " is \"" + truncate(value) + "\"") + "; " + wanted);
    }

    /** Truncates a client's value for use in a message. */
    public static String truncate(String value) {
        return Truncation.truncate(value, MAX_VALUE_LENGTH);
    }
}
