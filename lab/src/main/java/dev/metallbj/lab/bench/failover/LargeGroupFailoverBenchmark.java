package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.function.Consumer;

/** Measures idle CPU time and failover with 16 real speakers and 200 Services. */
public final class LargeGroupFailoverBenchmark implements Measurement {
    private static final int NODES = 16;
    private static final int SERVICES = 200;

    private static final Duration LOAD_PERIOD = Duration.ofSeconds(2);

    /** The speakers count as idle while together they use less than this part of a core. */
    private static final double IDLE_LOAD = 0.4;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = BenchLab.startProbed(Lab.builder().nodes(NODES), progress)) {
            progress.step("starting " + NODES + " speakers");
            FailingCluster cluster = new FailingCluster(lab);
            AnnouncementCounter.await(1, ProbedCluster.RECOVERY_TIMEOUT, cluster.speakers());
            ManyServices.create(lab, SERVICES - 1);
            AnnouncementCounter.await(SERVICES, ProbedCluster.RECOVERY_TIMEOUT, cluster.speakers());
            progress.step("idle");
            rows.accept(idle(cluster, Duration.ofSeconds(effort.of(60, 20))));
            progress.step("failures");
            rows.accept(row("one node fails", fail(cluster, 1, effort.of(20, 5)), 400, Measure.NO_LIMIT));
            rows.accept(row("four nodes fail", fail(cluster, 4, effort.of(5, 2)), Measure.NO_LIMIT, 1_500));
        }
    }

    /** Waits for one period, and measures during the next. */
    private static Row idle(FailingCluster cluster, Duration period) {
        Await.pause(period);
        return Row.of(
                "idle speaker, mean",
                Measure.of("CPU", 60 * load(cluster, period) / NODES, "s/min").below(0.6));
    }

    /** Returns how many cores the speakers use together during the next period. */
    private static double load(FailingCluster cluster, Duration period) {
        long before = cpuNanos(cluster);
        Await.pause(period);
        return (double) (cpuNanos(cluster) - before) / period.toNanos();
    }

    private static long cpuNanos(FailingCluster cluster) {
        return cluster.speakers().stream()
                .mapToLong(speaker -> ProcessUsage.cpu(speaker.process().pid()).toNanos())
                .sum();
    }

    private static Samples fail(FailingCluster cluster, int nodes, int runs) {
        for (int i = 0; i < runs; i++) {
            cluster.failAndReboot(nodes);
            Await.require(
                    Duration.ZERO,
                    ProbedCluster.RECOVERY_TIMEOUT,
                    () -> load(cluster, LOAD_PERIOD) < IDLE_LOAD,
                    () -> "the speakers stay busy after a restart");
        }
        return cluster.takeOutages();
    }

    private static Row row(String subject, Samples outages, double medianLimit, double longestLimit) {
        return Row.of(
                subject,
                Measure.of("p50", outages.median(), "ms").below(medianLimit),
                Measure.of("longest", outages.max(), "ms").below(longestLimit),
                Measure.of("runs", outages.count(), ""));
    }
}
