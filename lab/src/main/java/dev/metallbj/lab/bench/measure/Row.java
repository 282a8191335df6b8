package dev.metallbj.lab.bench.measure;

import java.util.List;

/**
 * The measurements of one scenario.
 *
 * @param subject the scenario's name
 * @param measures the values in column order
 */
public record Row(String subject, List<Measure> measures) {
    public Row {
        measures = List.copyOf(measures);
    }

    public static Row of(String subject, Measure... measures) {
        return new Row(subject, List.of(measures));
    }
}
