package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.probe.UdpProbe;
import java.util.function.Consumer;

/** Measures how much ownership probes delay a failover, by alternating between clusters with and without them. */
public final class OwnershipProbeBenchmark implements Measurement {
    private static final double LIMIT_MILLIS = 50;
    private static final double EPSILON = 0.001;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(30, 5);
        ProbedCluster.Settings without = ProbedCluster.Settings.DEFAULT.withSpeakerFlags("--layer2-probes=false");
        try (ProbedCluster checking = ProbedCluster.start(ProbedCluster.Settings.DEFAULT, progress);
                UdpProbe probe = checking.probe();
                ProbedCluster trusting = ProbedCluster.start(without, progress);
                UdpProbe other = trusting.probe()) {
            UnplugRunner on = new UnplugRunner(checking, probe);
            UnplugRunner off = new UnplugRunner(trusting, other);
            progress.step(runs + " times each");
            for (int i = 0; i < runs; i++) {
                on.once();
                off.once();
            }
            rows.accept(on.row("with the check", Measure.NO_LIMIT, Measure.NO_LIMIT));
            rows.accept(off.row("without", Measure.NO_LIMIT, Measure.NO_LIMIT));
            rows.accept(Row.of(
                    "difference",
                    Measure.of("p50", on.outages().median() - off.outages().median(), "ms")
                            .below(LIMIT_MILLIS + EPSILON)));
        }
    }
}
