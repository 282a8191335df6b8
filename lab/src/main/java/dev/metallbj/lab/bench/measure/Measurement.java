package dev.metallbj.lab.bench.measure;

import java.util.function.Consumer;

/** Takes the measurements of one benchmark. */
public interface Measurement {
    /**
     * Runs the benchmark, which takes seconds to minutes.
     *
     * @param rows receives each row as soon as it is measured, so that a later failure does not lose it
     * @throws RuntimeException if the machine cannot run the benchmark, or the product misbehaves
     */
    void measure(Effort effort, Progress progress, Consumer<Row> rows);
}
