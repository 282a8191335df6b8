package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measurement;
import java.time.Duration;
import java.util.Optional;

/**
 * Describes one benchmark.
 *
 * @param name the name for {@code --only}
 * @param title a one-line description
 * @param quickTime the duration with {@link Effort#QUICK} on two idle cores, or empty if {@code make bench-quick} omits
 *     it
 * @param measurement runs the benchmark
 */
record BenchmarkDefinition(String name, String title, Optional<Duration> quickTime, Measurement measurement) {
    static BenchmarkDefinition of(String name, String title, Measurement measurement) {
        return new BenchmarkDefinition(name, title, Optional.empty(), measurement);
    }

    /** Describes a benchmark that is also part of {@code make bench-quick}, where it takes {@code seconds}. */
    static BenchmarkDefinition quick(String name, String title, int seconds, Measurement measurement) {
        return new BenchmarkDefinition(name, title, Optional.of(Duration.ofSeconds(seconds)), measurement);
    }
}
