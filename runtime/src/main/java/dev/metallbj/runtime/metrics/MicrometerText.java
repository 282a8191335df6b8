package dev.metallbj.runtime.metrics;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Adapts Micrometer's scrape to the released format of the {@code metallb_*} metrics. Thread-safe.
 *
 * <p>Micrometer writes {@code le="10.0"} for {@code le="10"}, which is a different series to Prometheus 2. It also
 * writes values as {@code 1.0}, and adds a {@code _max} gauge to each histogram.
 */
final class MicrometerText {

    private static final Pattern MAX_GAUGE = Pattern.compile("(# HELP |# TYPE )?\\w+_seconds_max[ {]");
    private static final String BOUND_LABEL = "le=\"";

    private MicrometerText() {}

    static void write(String scrape, Writer text) throws IOException {
        for (String line : scrape.split("\n", -1)) {
            if (!line.isEmpty()
                    && !(line.contains("_max") && MAX_GAUGE.matcher(line).lookingAt())) {
                text.write(line.startsWith(MetricDescriptor.PREFIX) ? withPlainNumbers(line) : line);
                text.write('\n');
            }
        }
    }

    private static String withPlainNumbers(String sample) {
        int space = sample.lastIndexOf(' ');
        String series = sample.substring(0, space);
        // The bound is always the last label.
        int boundEnd = series.length() - "\"}".length();
        int boundStart = series.lastIndexOf('"', boundEnd - 1) + 1;
        if (series.contains("_seconds_bucket{") && series.startsWith(BOUND_LABEL, boundStart - BOUND_LABEL.length())) {
            series = series.substring(0, boundStart) + plain(series.substring(boundStart, boundEnd)) + "\"}";
        }
        return series + " " + plain(sample.substring(space + 1));
    }

    private static String plain(String number) {
        boolean finite = Character.isDigit(number.charAt(number.length() - 1));
        return finite ? new BigDecimal(number).stripTrailingZeros().toPlainString() : number;
    }
}
