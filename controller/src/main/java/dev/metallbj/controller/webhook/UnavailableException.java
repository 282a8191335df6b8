package dev.metallbj.controller.webhook;

import java.io.Serial;

/** Stored objects could not be read from the API server in time. The message names the objects and the cause. */
public final class UnavailableException extends Exception {
    @Serial
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message is shown to the user. */
    public UnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the message, which is never null. */
    public String explanation() {
        return String.valueOf(getMessage());
    }
}
