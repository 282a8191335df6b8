package dev.metallbj.lab.bench;

import java.time.Duration;
import java.util.List;

/**
 * The result of one benchmark.
 *
 * @param name the name for {@code --only}
 * @param surroundings the state of the machine just before the benchmark
 * @param took the total duration, including setup
 */
record FigureResult(String name, String title, List<Row> rows, Surroundings surroundings, Duration took) {
    /** Counts the missed targets. */
    long missed() {
        return rows.stream()
                .flatMap(row -> row.measures().stream())
                .filter(Measure::missed)
                .count();
    }
}
