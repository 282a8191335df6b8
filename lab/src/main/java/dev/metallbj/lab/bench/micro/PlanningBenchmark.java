package dev.metallbj.lab.bench.micro;

import dev.metallbj.lab.bench.decisions.FullPass;
import dev.metallbj.lab.bench.decisions.PassKind;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import java.util.List;
import java.util.function.Consumer;
import org.openjdk.jmh.results.RunResult;

/** Measures with JMH how long the controller takes to plan 10,000 Services, excluding the API writes. */
public final class PlanningBenchmark implements Measurement {
    private static final String PARAMETER = "kind";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        List<RunResult> results = Jmh.run(FullPass.class, effort);
        for (PassKind kind : PassKind.values()) {
            RunResult measured = Jmh.find(results, PARAMETER, kind);
            rows.accept(Row.of(
                    kind.text(),
                    Measure.of("one pass", Jmh.score(measured), "ms"),
                    Measure.of("±", Jmh.error(measured), "ms")));
        }
    }
}
