package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Row;
import java.time.Duration;
import java.util.List;

/**
 * The result of one benchmark.
 *
 * @param name the name for {@code --only}
 * @param load the load average just before the benchmark
 * @param took the total duration, including setup
 */
record BenchmarkResult(String name, String title, List<Row> rows, double load, Duration took) {
    /** Counts the missed targets. */
    long missed() {
        return rows.stream()
                .flatMap(row -> row.measures().stream())
                .filter(Measure::missed)
                .count();
    }
}
