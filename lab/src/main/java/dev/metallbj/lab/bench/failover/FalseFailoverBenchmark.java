package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.function.Consumer;

/** Checks that neither packet loss nor busy CPUs move an IP while all nodes are running. */
public final class FalseFailoverBenchmark implements Measurement {
    /** Enough for every node to announce several IPs. */
    private static final int SERVICES = 30;

    private static final int LOSS_PERCENT = 20;
    private static final int BUSY_PROCESSES_PER_CORE = 4;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Duration time = Duration.ofMinutes(effort.of(10, 2));
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(SERVICES, 0), progress)) {
            NetworkSegment segment = cluster.lab().segment();
            for (var from : cluster.lab().nodes()) {
                cluster.lab().nodes().stream()
                        .filter(to -> !to.equals(from))
                        .forEach(to -> segment.loseOneWay(from.host(), to.host(), LOSS_PERCENT));
            }
            rows.accept(observe(cluster, LOSS_PERCENT + "% loss between all nodes", time, progress));
            segment.heal();

            BenchLab.keepCpusBusy(cluster.lab(), BUSY_PROCESSES_PER_CORE);
            rows.accept(observe(cluster, BUSY_PROCESSES_PER_CORE + " busy processes per core", time, progress));
        }
    }

    /** Checks the same for an idle cluster with the shortest failover time. */
    public static void measureIdle(Effort effort, Progress progress, Consumer<Row> rows) {
        ProbedCluster.Settings settings =
                new ProbedCluster.Settings(SERVICES, 0).withSpeakerFlags(FailoverTimeBenchmark.SHORTEST);
        try (ProbedCluster cluster = ProbedCluster.start(settings, progress)) {
            rows.accept(observe(cluster, "100ms, idle", Duration.ofMinutes(effort.of(30, 2)), progress));
        }
    }

    private static Row observe(ProbedCluster cluster, String condition, Duration time, Progress progress) {
        String subject = condition + ", " + time.toMinutes() + " min";
        progress.step(subject);
        int failovers = cluster.logged("failover");
        int announcements = cluster.logged("serviceAnnounced");
        Await.pause(time);
        return Row.of(
                subject,
                Measure.of("failovers", cluster.logged("failover") - failovers, "")
                        .below(1),
                Measure.of("new announcements", cluster.logged("serviceAnnounced") - announcements, "")
                        .below(1));
    }
}
