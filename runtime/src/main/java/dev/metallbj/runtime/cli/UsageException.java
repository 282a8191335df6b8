package dev.metallbj.runtime.cli;

/** Reports an invalid flag or environment variable. The exit code is 2. */
public final class UsageException extends Exception {

    /**
     * Creates the exception.
     *
     * @param line a one-line message that names the flag, its value and the expected value
     */
    public UsageException(String line) {
        super(line);
    }
}
