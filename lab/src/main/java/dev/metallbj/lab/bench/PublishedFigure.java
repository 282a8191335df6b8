package dev.metallbj.lab.bench;

import java.time.Instant;
import java.util.List;

/**
 * A figure as {@code lab/bench/bench.json} has it.
 *
 * @param name as {@code --only} takes it
 * @param begin when the benchmark run began
 * @param machine where it was measured
 * @param effort how thoroughly
 * @param load the machine's load average just before
 * @param rows as measured
 */
record PublishedFigure(String name, Instant begin, Machine machine, Effort effort, double load, List<Row> rows) {
    PublishedFigure {
        rows = List.copyOf(rows);
    }
}
