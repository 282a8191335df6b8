package dev.metallbj.lab.bench.micro;

import dev.metallbj.lab.bench.decisions.AllocatorPairs;
import dev.metallbj.lab.bench.decisions.AllocatorScenario;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import java.util.List;
import java.util.function.Consumer;
import org.openjdk.jmh.results.RunResult;

/** Measures with JMH how many times per second the allocator can allocate and release an IP. */
public final class AllocatorBenchmark implements Measurement {
    private static final double TARGET_PER_SECOND = 300_000;
    /** The maximum slowdown between pools of different sizes that have the same number of IPs in use. */
    private static final double MAX_SLOWDOWN = 2;

    private static final double NANOS_PER_SECOND = 1e9;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        List<RunResult> results = Jmh.run(AllocatorPairs.class, effort);
        double reference = Jmh.score(Jmh.find(results, "circumstances", AllocatorScenario.SMALL));
        for (AllocatorScenario scenario : AllocatorScenario.values()) {
            rows.accept(row(scenario, Jmh.find(results, "circumstances", scenario), reference));
        }
    }

    private static Row row(AllocatorScenario scenario, RunResult measured, double reference) {
        double pairs = Jmh.score(measured);
        Measure times = Measure.of("times a /28's", reference / pairs, "");
        return Row.of(
                scenario.text(),
                Measure.of("pairs", pairs, "1/s"),
                Measure.of("±", Jmh.error(measured), "1/s"),
                Measure.of("one pair", NANOS_PER_SECOND / pairs, "ns").below(NANOS_PER_SECOND / TARGET_PER_SECOND),
                scenario.comparable() ? times.below(MAX_SLOWDOWN) : times);
    }
}
