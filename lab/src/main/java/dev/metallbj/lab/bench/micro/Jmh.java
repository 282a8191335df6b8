package dev.metallbj.lab.bench.micro;

import dev.metallbj.lab.bench.measure.Effort;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs a JMH benchmark. Each case gets its own JVMs, so that code compiled for one cannot affect another. They use the
 * controller's compiler and garbage collector: C1 only, and the serial collector.
 */
final class Jmh {
    private static final String[] JVM = {
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-XX:+UseCompactObjectHeaders",
        // More than the controller's heap, because 100,000 IPs are in use here.
        "-Xmx512m",
        // JMH uses sun.misc.Unsafe, which the JVM would warn about.
        "--sun-misc-unsafe-memory-access=allow"
    };

    private Jmh() {}

    /**
     * Runs all cases of a benchmark, for a few seconds each.
     *
     * @throws IllegalStateException if the benchmark fails
     */
    static List<RunResult> run(Class<?> benchmark, Effort effort) {
        var options = new OptionsBuilder()
                .include("^" + benchmark.getName() + "\\.")
                .forks(effort.of(2, 1))
                .warmupIterations(effort.of(3, 2))
                .warmupTime(TimeValue.milliseconds(effort.of(1_000, 300)))
                .measurementIterations(effort.of(5, 3))
                .measurementTime(TimeValue.milliseconds(effort.of(1_000, 300)))
                .jvmArgs(JVM)
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build();
        try {
            return List.copyOf(new Runner(options).run());
        } catch (RunnerException e) {
            throw new IllegalStateException("JMH could not run " + benchmark.getSimpleName(), e);
        }
    }

    /** Finds the result of the case with this parameter value. */
    static RunResult find(Collection<RunResult> results, String parameter, Enum<?> value) {
        return results.stream()
                .filter(result -> result.getParams().getParam(parameter).equals(value.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("JMH did not measure " + value));
    }

    /** Returns the score in the benchmark's unit. */
    static double score(RunResult result) {
        return result.getPrimaryResult().getScore();
    }

    /** Returns the half-width of the 99.9% confidence interval. */
    static double error(RunResult result) {
        return result.getPrimaryResult().getScoreError();
    }
}
