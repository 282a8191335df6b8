package dev.metallbj.lab.bench;

import dev.metallbj.lab.probe.UdpProbe;
import java.util.function.Consumer;

/** Measures the outage after the announcing node is unplugged, from the last answered probe to the next one. */
public final class Failover implements Measurement {
    private static final double MEDIAN_LIMIT_MILLIS = 400;
    private static final double LIMIT_MILLIS = 600;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (ProbedCluster cluster = ProbedCluster.start(ProbedCluster.Settings.NOTHING_ELSE, progress);
                UdpProbe probe = cluster.probe()) {
            rows.accept(pull(cluster, probe, effort.of(50, 10), progress)
                    .row("cable pulled", MEDIAN_LIMIT_MILLIS, LIMIT_MILLIS));
            progress.step("stopping the API server");
            cluster.lab().apiServer().stop();
            rows.accept(pull(cluster, probe, effort.of(20, 5), progress)
                    .row("cable pulled, API server down", MEDIAN_LIMIT_MILLIS, LIMIT_MILLIS));
        }
    }

    private static CablePulls pull(ProbedCluster cluster, UdpProbe probe, int runs, Progress progress) {
        progress.step(runs + " times");
        CablePulls pulls = new CablePulls(cluster, probe);
        for (int i = 0; i < runs; i++) {
            pulls.once();
        }
        return pulls;
    }
}
