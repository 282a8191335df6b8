package dev.metallbj.controller.webhook;

import java.io.Serial;

/** The HTTP request is malformed. The message names the problem and the expected value. */
final class BadRequestException extends Exception {
    @Serial
    private static final long serialVersionUID = 1;

    private final int code;

    /** Creates an exception for an HTTP status code from 400 to 499. */
    BadRequestException(int code, String message) {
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
}
