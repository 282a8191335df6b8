package dev.metallbj.lab.demo;

/** Thrown when a demo step fails. */
public final class StepFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String expected;
    private final String seen;

    public StepFailedException(String expected, String seen) {
        super("expected " + expected + ", saw " + seen);
        this.expected = expected;
        this.seen = seen;
    }

    String expected() {
        return expected;
    }

    String seen() {
        return seen;
    }
}
