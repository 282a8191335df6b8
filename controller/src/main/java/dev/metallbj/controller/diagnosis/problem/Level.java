package dev.metallbj.controller.diagnosis.problem;

import java.util.Locale;

/** The health of an object or the severity of a problem, from best to worst. */
public enum Level {
    OK,
    /** The situation is probably intended, but good to know. It is not a problem. */
    NOTE,
    /** The facts are not available. */
    UNKNOWN,
    /** Redundancy is reduced, or the configuration is probably a mistake. */
    WARNING,
    /** A Service is down, or may go down at any moment. */
    ERROR;

    public Level worse(Level other) {
        return compareTo(other) >= 0 ? this : other;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
