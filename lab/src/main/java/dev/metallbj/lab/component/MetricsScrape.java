package dev.metallbj.lab.component;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The response to a metrics scrape, in the Prometheus text format 0.0.4.
 *
 * @param text the response body
 */
public record MetricsScrape(String text, String contentType) {
    /** Returns the value of each series, keyed by its name and labels as they appear in the response. */
    public Map<String, Double> series() {
        Map<String, Double> series = new LinkedHashMap<>();
        for (String line : text.split("\n")) {
            int space = line.lastIndexOf(' ');
            if (space > 0 && line.charAt(0) != '#') {
                series.put(line.substring(0, space), parse(line.substring(space + 1)));
            }
        }
        return series;
    }

    /**
     * Returns the value of one series, or empty if it does not exist.
     *
     * @param series exactly as in the response, such as {@code metallb_k8s_client_config_loaded_bool} or
     *     {@code name{a="b",c="d"}}
     */
    public OptionalDouble value(String series) {
        Double value = series().get(series);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    private static double parse(String number) {
        return switch (number) {
            case "+Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(number); // also parses NaN
        };
    }
}
