package dev.metallbj.controller.diagnosis.model;

import java.util.Comparator;
import java.util.regex.Pattern;

/** Sorts versions for display. Pure and thread-safe. */
public final class VersionOrder {
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int NUMBER_WIDTH = 9;

    /** Compares numbers by value, so that 0.9.0 precedes 0.10.0. Accepts any string, such as an image tag. */
    public static final Comparator<String> OLDEST_FIRST =
            Comparator.comparing(VersionOrder::padNumbers).thenComparing(Comparator.naturalOrder());

    private VersionOrder() {}

    private static String padNumbers(String version) {
        return NUMBER.matcher(version)
                .replaceAll(number ->
                        "0".repeat(Math.max(0, NUMBER_WIDTH - number.group().length())) + number.group());
    }
}
