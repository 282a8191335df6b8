package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Row;
import java.time.Instant;
import java.util.List;

/**
 * A benchmark result as stored in {@code lab/bench/bench.json}.
 *
 * @param name the name for {@code --only}
 * @param begin when the benchmark run began
 * @param load the machine's load average just before the benchmark
 */
record PublishedResult(String name, Instant begin, Machine machine, Effort effort, double load, List<Row> rows) {
    PublishedResult {
        rows = List.copyOf(rows);
    }
}
