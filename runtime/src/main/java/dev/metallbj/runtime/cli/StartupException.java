package dev.metallbj.runtime.cli;

/** Reports that the environment prevents a start, for example because a port is in use. The exit code is 1. */
public final class StartupException extends Exception {

    /**
     * Creates the exception.
     *
     * @param line a one-line message that names the flag and its value
     */
    public StartupException(String line) {
        super(line);
    }

    /** Creates the exception with a cause, which is only for debugging and is never printed. */
    public StartupException(String line, Throwable cause) {
        super(line, cause);
    }
}
