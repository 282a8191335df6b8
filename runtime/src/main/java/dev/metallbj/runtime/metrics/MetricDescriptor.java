package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.io.Writer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What all series of a family have in common.
 *
 * @param name letters, digits, {@code _} and {@code :}, not starting with a digit
 * @param type {@code gauge}, {@code counter} or {@code histogram}
 * @param labels the label names in alphabetical order, which is how MetalLB writes them
 */
record MetricDescriptor(String name, String help, String type, List<String> labels) {

    static final String PREFIX = "metallb_";

    private static final Pattern NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");

    /** Micrometer removes these from the name of a gauge, and before the {@code _total} of a counter. */
    private static final Pattern RESERVED_SUFFIX = Pattern.compile("_(total|info|created|bucket)$");

    /** Families with these labels can have thousands of series. Micrometer would copy all of them for each scrape. */
    private static final Set<String> HIGH_CARDINALITY_LABELS = Set.of("ip", "pool", "peer", "service");

    /** Omitted when it is empty, as in MetalLB. Prometheus treats both forms as the same series. */
    private static final String OPTIONAL_LABEL = "vrf";

    /** Lets the families with the same labels share one string per IP. A race only loses that saving. */
    private static String lastLabelText = "";

    MetricDescriptor {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("metric name \"" + name + "\": use only letters, digits and _");
        }
        for (int i = 1; i < labels.size(); i++) {
            if (labels.get(i - 1).compareTo(labels.get(i)) >= 0) {
                throw new IllegalArgumentException("metric " + name + ": labels " + labels + " are not in order");
            }
        }
        labels = List.copyOf(labels);
    }

    /** Returns whether Micrometer can export this gauge or counter under its exact name, and cheaply. */
    boolean suitsMicrometer() {
        boolean counter = type.equals("counter");
        String base = counter ? name.replaceFirst("_total$", "") : name;
        return name.startsWith(PREFIX)
                && (!counter || name.endsWith("_total"))
                && !RESERVED_SUFFIX.matcher(base).find()
                && Collections.disjoint(labels, HIGH_CARDINALITY_LABELS);
    }

    Tags tags(String... values) {
        checkCount(values);
        Tags tags = Tags.empty();
        for (int i = 0; i < values.length; i++) {
            tags = tags.and(labels.get(i), values[i]);
        }
        return tags;
    }

    /** Returns the labels as they appear in a scrape, with braces. The result is empty if there are no labels. */
    String labelText(String... values) {
        checkCount(values);
        if (labels.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("{");
        for (int i = 0; i < values.length; i++) {
            if (i > 0 && values[i].isEmpty() && labels.get(i).equals(OPTIONAL_LABEL)) {
                continue;
            }
            text.append(i == 0 ? "" : ",")
                    .append(labels.get(i))
                    .append("=\"")
                    .append(escape(values[i]).replace("\"", "\\\""))
                    .append('"');
        }
        String result = text.append('}').toString();
        String last = lastLabelText;
        if (result.equals(last)) {
            return last;
        }
        lastLabelText = result;
        return result;
    }

    /** Returns the HELP and TYPE lines. */
    String header() {
        return "# HELP " + name + " " + escape(help) + "\n# TYPE " + name + " " + type + "\n";
    }

    /** Writes the line of one series, given the result of {@link #labelText}. */
    void writeSample(Writer text, String labelText, long value) throws IOException {
        text.append(name)
                .append(labelText)
                .append(' ')
                .append(Long.toString(value))
                .append('\n');
    }

    private void checkCount(String... values) {
        if (values.length != labels.size()) {
            throw new IllegalArgumentException(
                    "metric " + name + " has the labels " + labels + ", but got the values " + List.of(values));
        }
    }

    private static String escape(String raw) {
        return raw.replace("\\", "\\\\").replace("\n", "\\n");
    }
}
