package dev.metallbj.lab.demo;

import java.time.Duration;
import java.util.Locale;

/** Formats durations for display. */
public final class Durations {
    private Durations() {}

    /** Formats a duration like {@code 12.3 s}. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toNanos() / 1e9);
    }

    /** Formats a duration like {@code 0.4 ms}. */
    public static String millis(Duration duration) {
        return String.format(Locale.ROOT, "%.1f ms", duration.toNanos() / 1e6);
    }
}
