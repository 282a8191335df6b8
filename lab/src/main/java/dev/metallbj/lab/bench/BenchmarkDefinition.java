package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Measurement;

/**
 * Describes one benchmark.
 *
 * @param name the name for {@code --only}
 * @param title a one-line description
 * @param measurement runs the benchmark
 */
record BenchmarkDefinition(String name, String title, Measurement measurement) {}
