package dev.metallbj.lab.bench.decisions;

/** The state of the Services in the controller's first pass. */
public enum PassKind {
    NEW("10,000 new Services"),
    PRESENT("10,000 Services with their addresses"),
    EXHAUSTED("10,000 Services, none free"),
    HALF("10,000 Services, 5,000 with their addresses");

    static final int SERVICES = 10_000;

    private final String text;

    PassKind(String text) {
        this.text = text;
    }

    /** Returns the row name. */
    public String text() {
        return text;
    }

    /** Returns the number of Services that already have an IP. */
    int assigned() {
        return switch (this) {
            case PRESENT -> SERVICES;
            case HALF -> SERVICES / 2;
            case NEW, EXHAUSTED -> 0;
        };
    }

    /** Returns the pool's {@code spec.addresses} entry. */
    String pool() {
        return this == EXHAUSTED ? "192.0.2.0/32" : "198.19.0.0/16";
    }

    /** Returns the expected number of status writes. */
    int writes() {
        return SERVICES - assigned();
    }
}
