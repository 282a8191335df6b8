package dev.metallbj.lab.bench;

import dev.metallbj.lab.probe.UdpProbe;
import java.util.function.Consumer;

/** Measures how much ownership probes delay a failover, by alternating between clusters with and without them. */
public final class WireCheckCost implements Measurement {
    private static final double LIMIT_MILLIS = 50;
    private static final double EPSILON = 0.001;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(30, 5);
        ProbedCluster.Settings without =
                ProbedCluster.Settings.NOTHING_ELSE.withSpeakerOptions("-Dmetallb.wireCheck=false");
        try (ProbedCluster checking = ProbedCluster.start(ProbedCluster.Settings.NOTHING_ELSE, progress);
                UdpProbe probe = checking.probe();
                ProbedCluster trusting = ProbedCluster.start(without, progress);
                UdpProbe other = trusting.probe()) {
            CablePulls on = new CablePulls(checking, probe);
            CablePulls off = new CablePulls(trusting, other);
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
