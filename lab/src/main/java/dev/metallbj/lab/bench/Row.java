package dev.metallbj.lab.bench;

import java.util.List;

/**
 * The measurements of one scenario.
 *
 * @param subject the scenario's name
 * @param measures the values in column order
 */
record Row(String subject, List<Measure> measures) {
    Row {
        measures = List.copyOf(measures);
    }

    static Row of(String subject, Measure... measures) {
        return new Row(subject, List.of(measures));
    }
}
