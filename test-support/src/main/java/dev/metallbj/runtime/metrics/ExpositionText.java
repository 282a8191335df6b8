package dev.metallbj.runtime.metrics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A parsed scrape in text format 0.0.4, for the tests of several modules. Comments other than HELP and TYPE are
 * skipped, and a histogram is read as its individual series. Immutable.
 */
@NullMarked
public final class ExpositionText {

    private final Map<String, String> help = new LinkedHashMap<>();
    private final Map<String, String> types = new LinkedHashMap<>();
    private final Map<String, Double> series = new LinkedHashMap<>();

    private ExpositionText() {}

    /**
     * Parses a scrape.
     *
     * @throws IllegalArgumentException if a line is malformed, a series or comment is repeated, or the series of one
     *     name are not adjacent
     */
    public static ExpositionText parse(String text) {
        ExpositionText parsed = new ExpositionText();
        Set<String> closed = new HashSet<>();
        String open = "";
        for (String line : text.split("\n", -1)) {
            String name = parsed.familyName(parsed.line(line));
            if (!name.isEmpty() && !name.equals(open)) {
                require(closed.add(name), "its series are not in one block", line);
                open = name;
            }
        }
        return parsed;
    }

    /** Returns the distinct names of all series, in order. */
    public Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        series.keySet().forEach(sample -> names.add(name(sample)));
        return names;
    }

    /** Returns the number of series. */
    public int size() {
        return series.size();
    }

    /**
     * Returns the value of a series, or NaN if it does not exist.
     *
     * @param sample the name and labels as they appear in the scrape, for example {@code a{ip="198.51.100.1"}}
     */
    public double value(String sample) {
        return series.getOrDefault(sample, Double.NaN);
    }

    /** Returns the values of all series, keyed by name and labels. */
    public Map<String, Double> series() {
        return Map.copyOf(series);
    }

    /** Returns the families whose names start with a prefix. */
    public ExpositionText only(String prefix) {
        ExpositionText part = new ExpositionText();
        copy(help, part.help, prefix);
        copy(types, part.types, prefix);
        copy(series, part.series, prefix);
        return part;
    }

    /**
     * Lists the differences from {@code wanted}, first in the comments and then in the series. Line order is ignored.
     */
    public List<String> differencesFrom(ExpositionText wanted) {
        List<String> differences = new ArrayList<>();
        compare(differences, "HELP \"%s\"", "\"%s\"", wanted.help, help);
        compare(differences, "TYPE %s", "%s", wanted.types, types);
        compare(differences, "%s", "%s", wanted.series, series);
        return differences;
    }

    /** Returns the family name of a series, which differs from the series name for histograms. */
    private String familyName(String name) {
        for (String suffix : List.of("_bucket", "_sum", "_count")) {
            String declared = name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name;
            if ("histogram".equals(types.get(declared))) {
                return declared;
            }
        }
        return name;
    }

    /** Parses a line. Returns the series name, or an empty string if the line is not a sample. */
    private String line(String line) {
        if (line.startsWith("# HELP ") || line.startsWith("# TYPE ")) {
            comment(line);
            return "";
        }
        if (line.isEmpty() || line.startsWith("#")) {
            return "";
        }
        int labels = line.indexOf('{');
        int end = labels < 0 ? line.indexOf(' ') : line.indexOf("} ", labels) + 1;
        require(end > 0, "want name, labels and value", line);
        String sample = line.substring(0, end);
        require(series.put(sample, number(line, line.substring(end + 1))) == null, "a series twice", line);
        return name(sample);
    }

    private void comment(String line) {
        int end = line.indexOf(' ', 7);
        require(end > 0, "want a name and a text", line);
        Map<String, String> comments = line.startsWith("# HELP") ? help : types;
        require(comments.put(line.substring(7, end), line.substring(end + 1)) == null, "a comment twice", line);
    }

    private static double number(String line, String text) {
        try {
            return switch (text) {
                case "+Inf" -> Double.POSITIVE_INFINITY;
                case "-Inf" -> Double.NEGATIVE_INFINITY;
                default -> Double.parseDouble(text);
            };
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("want a number in: " + line, e);
        }
    }

    private static String name(String sample) {
        int labels = sample.indexOf('{');
        return labels < 0 ? sample : sample.substring(0, labels);
    }

    private static <V> void copy(Map<String, V> from, Map<String, V> to, String prefix) {
        from.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                to.put(key, value);
            }
        });
    }

    private static <V> void compare(
            List<String> differences, String wantForm, String gotForm, Map<String, V> wanted, Map<String, V> got) {
        Map<String, V> extra = new LinkedHashMap<>(got);
        wanted.forEach((key, want) -> {
            @Nullable V have = extra.remove(key);
            if (!want.equals(have)) {
                differences.add(key + ": want " + wantForm.formatted(want) + ", got "
                        + (have == null ? "none" : gotForm.formatted(have)));
            }
        });
        extra.forEach((key, have) -> differences.add(key + ": want none, got " + gotForm.formatted(have)));
    }

    private static void require(boolean holds, String what, String line) {
        if (!holds) {
            throw new IllegalArgumentException(what + ": " + line);
        }
    }
}
