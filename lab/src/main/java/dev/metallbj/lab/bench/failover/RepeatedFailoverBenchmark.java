package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.project.Release;
import dev.metallbj.lab.run.Run;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures the outage when the announcing node loses power and then reboots, again and again, so that the node that
 * takes over may have only just started.
 *
 * <p>Each build has its own cluster, and the clusters fail in turn. Background load therefore affects all builds alike.
 */
public final class RepeatedFailoverBenchmark implements Measurement {

    static final List<Integer> CLUSTER_SIZES = List.of(3, 8);
    private static final double MEDIAN_LIMIT_MILLIS = 330;
    private static final double LONGEST_LIMIT_MILLIS = 400;

    private final boolean comparesReleases;

    /** @param comparesReleases whether to compare with the previous release, instead of comparing the images */
    public RepeatedFailoverBenchmark(boolean comparesReleases) {
        this.comparesReleases = comparesReleases;
    }

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Run run = Run.begin()) {
            List<Build> builds = comparesReleases
                    ? List.of(Build.current(), Build.release(Release.previous(), run))
                    : Build.compared(effort);
            for (int nodes : CLUSTER_SIZES) {
                compare(builds, nodes, effort.of(20, 8), progress, rows);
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
                clusters.put(build, new FailingCluster(lab, new SpeakerDaemons(lab)));
            });
            progress.step(runs + " failures in each cluster");
            for (int i = 0; i < runs; i++) {
                clusters.values().forEach(cluster -> cluster.failAndReboot(1));
            }
        }
        clusters.forEach((build, cluster) -> rows.accept(
                cluster.takeRow(nodes + " nodes, " + build.name(), MEDIAN_LIMIT_MILLIS, LONGEST_LIMIT_MILLIS)));
    }
}
