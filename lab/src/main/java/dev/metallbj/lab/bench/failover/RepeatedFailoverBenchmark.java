package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.run.Run;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures the outage when the announcing node loses power and then reboots, again and again, so that the node that
 * takes over may have only just started. Compares this build with the previous release.
 *
 * <p>Each build has its own cluster, and the clusters fail in turn. Background load therefore affects all builds alike,
 * and a restarted speaker has a few seconds to settle while the other cluster is measured.
 */
public final class RepeatedFailoverBenchmark implements Measurement {

    private static final List<Integer> CLUSTER_SIZES = List.of(3, 8);
    private static final double MEDIAN_LIMIT_MILLIS = 340;
    private static final double LONGEST_LIMIT_MILLIS = 450;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Run run = Run.begin()) {
            List<Build> builds = List.of(Build.current(), Build.release(Build.PREVIOUS_RELEASE, run));
            for (int nodes : CLUSTER_SIZES) {
                compare(builds, nodes, effort.of(40, 8), progress, rows);
            }
        }
    }

    private static void compare(List<Build> builds, int nodes, int runs, Progress progress, Consumer<Row> rows) {
        Map<Build, FailingCluster> clusters = new LinkedHashMap<>();
        try (Run run = Run.begin()) {
            builds.forEach(build -> {
                progress.step("starting " + build.name() + " on " + nodes + " nodes");
                Lab lab = BenchLab.startProbed(Lab.builder().nodes(nodes).dist(build.dist()), progress);
                run.onClose(lab);
                clusters.put(build, new FailingCluster(lab));
            });
            progress.step(runs + " failures in each cluster");
            for (int i = 0; i < runs; i++) {
                clusters.values().forEach(cluster -> cluster.failAndReboot(1));
            }
        }
        clusters.forEach((build, cluster) -> rows.accept(
                row(nodes + " nodes, " + build.name(), cluster.takeOutages(), build.equals(Build.current()))));
    }

    private static Row row(String subject, Samples outages, boolean hasLimits) {
        return Row.of(
                subject,
                Measure.of("shortest", outages.min(), "ms"),
                Measure.of("p50", outages.median(), "ms").below(hasLimits ? MEDIAN_LIMIT_MILLIS : Measure.NO_LIMIT),
                Measure.of("longest", outages.max(), "ms").below(hasLimits ? LONGEST_LIMIT_MILLIS : Measure.NO_LIMIT),
                Measure.of("runs", outages.count(), ""));
    }
}
