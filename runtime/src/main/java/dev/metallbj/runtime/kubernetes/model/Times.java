package dev.metallbj.runtime.kubernetes.model;

import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Parses the API server's timestamps. */
public final class Times {
    private Times() {}

    /** Returns {@link Instant#EPOCH} for a missing or invalid timestamp. */
    public static Instant parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return Instant.EPOCH;
        }
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }
}
