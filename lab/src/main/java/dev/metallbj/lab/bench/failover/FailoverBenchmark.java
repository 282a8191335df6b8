package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.probe.UdpProbe;
import java.util.function.Consumer;

/** Measures the outage after the announcing node is unplugged, from the last answered probe to the next one. */
public final class FailoverBenchmark implements Measurement {
    private static final double MEDIAN_LIMIT_MILLIS = 400;
    private static final double LIMIT_MILLIS = 600;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (ProbedCluster cluster = ProbedCluster.start(ProbedCluster.Settings.DEFAULT, progress);
                UdpProbe probe = cluster.probe()) {
            rows.accept(pull(cluster, probe, effort.of(50, 10), progress)
                    .row("cable pulled", MEDIAN_LIMIT_MILLIS, LIMIT_MILLIS));
            progress.step("stopping the API server");
            cluster.lab().apiServer().stop();
            rows.accept(pull(cluster, probe, effort.of(20, 5), progress)
                    .row("cable pulled, API server down", MEDIAN_LIMIT_MILLIS, LIMIT_MILLIS));
        }
    }

    private static UnplugRunner pull(ProbedCluster cluster, UdpProbe probe, int runs, Progress progress) {
        progress.step(runs + " times");
        UnplugRunner pulls = new UnplugRunner(cluster, probe);
        for (int i = 0; i < runs; i++) {
            pulls.once();
        }
        return pulls;
    }
}
