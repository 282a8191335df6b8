package dev.metallbj.controller.operator;

import java.io.Serial;

/** An expected condition that makes JOSDK retry a reconciliation. The message is written for the user. */
public final class RetryException extends Exception {
    @Serial
    private static final long serialVersionUID = 1;

    /** Creates an exception without a stack trace. */
    public RetryException(String message) {
        super(message, null, false, false);
    }
}
