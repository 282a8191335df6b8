package dev.metallbj.config;

import java.io.Serial;

/**
 * Reports an invalid string in a custom resource. The message gives the error and the suggested fix, but does not
 * repeat the string.
 */
public final class InvalidTextException extends Exception {
    @Serial
    private static final long serialVersionUID = 1;

    private final ConfigProblem.Rule rule;

    public InvalidTextException(ConfigProblem.Rule rule, String message) {
        // A stack trace is useless for a user's typo, and there may be thousands of these exceptions.
        super(message, null, false, false);
        this.rule = rule;
    }

    public ConfigProblem.Rule rule() {
        return rule;
    }

    /** Returns the message, which is never null. */
    public String explanation() {
        return String.valueOf(getMessage());
    }
}
