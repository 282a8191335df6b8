package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.probe.UdpProbe;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the shortest failover time and its CPU cost, and keepalived with its default and shortest intervals. */
public final class FailoverTimeBenchmark implements Measurement {
    static final String SHORTEST = "--failover-time=100ms";
    private static final double MEDIAN_LIMIT_MILLIS = 130;
    private static final double LONGEST_LIMIT_MILLIS = 200;
    private static final List<Integer> MILLI_CPU_LIMITS = List.of(500, 100);

    /** The first is the shortest that VRRP can express. */
    private static final List<Integer> KEEPALIVED_INTERVAL_MILLIS = List.of(10, 20, 50, 100);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Duration idle = Duration.ofSeconds(effort.of(30, 10));
        for (int nodes : RepeatedFailoverBenchmark.CLUSTER_SIZES) {
            try (Lab lab = BenchLab.startProbed(Lab.builder().nodes(nodes), progress)) {
                SpeakerDaemons speakers = new SpeakerDaemons(lab, SHORTEST);
                FailingCluster cluster = new FailingCluster(lab, speakers);
                rows.accept(Row.of(
                        "100ms, " + nodes + " nodes, idle", Measure.of("CPU", speakers.measureCpu(idle), "s/min")));
                IntStream.range(0, effort.of(20, 8)).forEach(_ -> cluster.failAndReboot(1));
                rows.accept(cluster.takeRow("100ms, " + nodes + " nodes", MEDIAN_LIMIT_MILLIS, LONGEST_LIMIT_MILLIS));
            }
        }
        measureWithLimits(effort, progress, rows);
        measureKeepalived(KeepalivedDaemons.DEFAULT_INTERVAL, Duration.ZERO, effort.of(5, 2), progress, rows);
        for (int millis : KEEPALIVED_INTERVAL_MILLIS) {
            if (measureKeepalived(Duration.ofMillis(millis), idle, effort.of(10, 5), progress, rows)) {
                return;
            }
        }
    }

    private static void measureWithLimits(Effort effort, Progress progress, Consumer<Row> rows) {
        // The speakers start without being throttled, which would only take longer.
        ProbedCluster.Settings settings = new ProbedCluster.Settings(0, 2_000).withSpeakerFlags(SHORTEST);
        try (ProbedCluster cluster = ProbedCluster.start(settings, progress);
                UdpProbe probe = cluster.probe()) {
            for (int milliCpu : MILLI_CPU_LIMITS) {
                cluster.limitCpu(milliCpu);
                UnplugRunner pulls = new UnplugRunner(cluster, probe);
                IntStream.range(0, effort.of(10, 4)).forEach(_ -> pulls.once());
                rows.accept(pulls.row("100ms, 3 nodes, " + milliCpu + "m", Measure.NO_LIMIT, Measure.NO_LIMIT));
            }
        }
    }

    /** Returns whether the interval is stable, which means that the IP stayed on its node while no node failed. */
    private static boolean measureKeepalived(
            Duration interval, Duration idle, int runs, Progress progress, Consumer<Row> rows) {
        String subject = "keepalived, " + interval.toMillis() + " ms interval, 3 nodes";
        progress.step(subject);
        try (Lab lab = BenchLab.startProbed(Lab.builder().nodes(3), progress)) {
            FailingCluster cluster = new FailingCluster(lab, new KeepalivedDaemons(lab, interval));
            int moves = cluster.countMoves(idle);
            if (moves > 0) {
                rows.accept(Row.of(subject + ", idle", Measure.of("moves", moves, "")));
                return false;
            }
            IntStream.range(0, runs).forEach(_ -> cluster.failAndReboot(1));
            rows.accept(cluster.takeRow(subject, Measure.NO_LIMIT, Measure.NO_LIMIT));
            return true;
        }
    }
}
