package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Starts both components of each image as after a reboot, with a CPU limit of 100m and a tight memory limit:
 * in a small cluster, in a large typical one, and in one with ten times its Services, endpoints and pools. CPU time must
 * grow at most linearly.
 */
public final class ResourceLimitsBenchmark implements Measurement {
    /** A cluster, and the memory limit of each image in it. */
    private record Scenario(ClusterSize size, int jvmMiB, int nativeMiB) {}

    static final ClusterSize TYPICAL_SIZE = new ClusterSize(1_000, 10, 100, 100);
    private static final ClusterSize SMALL_SIZE = new ClusterSize(20, 10, 10, 2);
    private static final int SCALE_FACTOR = 10;
    private static final String CPU = "CPU time";
    private static final Set<String> COLUMNS =
            Set.of("ready", "settled", "anonymous", "cgroup peak", "major faults", "OOM kills");

    /** The API server's webhook timeout. */
    private static final int WEBHOOK_SECONDS = 10;

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The pause after startup and after each new pool, during which the controller writes pool statuses. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private final int nodeFactor;

    /** @param nodeFactor how many times as many nodes the largest cluster has */
    public ResourceLimitsBenchmark(int nodeFactor) {
        this.nodeFactor = nodeFactor;
    }

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        BenchLab.requireLimits();
        try (Lab lab = BenchLab.startWithoutPools(1, progress)) {
            SizedCluster cluster = new SizedCluster(lab, progress);
            Map<String, Double> previousCpu = new HashMap<>();
            for (Scenario scenario : List.of(
                    new Scenario(SMALL_SIZE, 90, 64),
                    new Scenario(TYPICAL_SIZE, 100, 100),
                    new Scenario(TYPICAL_SIZE.times(SCALE_FACTOR).timesNodes(nodeFactor), 150, 100))) {
                ClusterSize size = scenario.size();
                cluster.grow(size);
                for (Build build : Build.images(effort)) {
                    int memoryMiB = build.isJvmImage() ? scenario.jvmMiB() : scenario.nativeMiB();
                    FootprintRuns runs = new FootprintRuns(lab, cluster.nodes(), build, memoryMiB, progress);
                    Row controller = runs.controller(size.toString(), size.services());
                    rows.accept(compared("controller " + build.name(), controller, previousCpu));
                    rows.accept(compared("speaker " + build.name(), runs.speaker(size.toString()), previousCpu));
                }
                if (size.equals(TYPICAL_SIZE)) {
                    progress.step("applying one more pool");
                    rows.accept(measureAdmission(lab, cluster, size, effort));
                }
            }
        }
    }

    /** Selects the columns to show, and limits CPU time to a multiple of that in the previous cluster. */
    private static Row compared(String component, Row row, Map<String, Double> previousCpu) {
        List<Measure> measures = new ArrayList<>();
        for (Measure measure : row.measures()) {
            if (measure.name().equals(CPU)) {
                Double before = previousCpu.put(component, measure.value());
                measures.add(before == null ? measure : measure.below(SCALE_FACTOR * before));
            } else if (COLUMNS.contains(measure.name())) {
                measures.add(measure);
            }
        }
        return new Row(row.subject(), measures);
    }

    /** Measures the admission of a new pool, which the webhook must compare with all other pools within its timeout. */
    private static Row measureAdmission(Lab lab, SizedCluster cluster, ClusterSize size, Effort effort) {
        Cgroup limits = BenchLab.typicalLimits(lab, "webhook-" + size.pools());
        ComponentProcess controller = lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.of(limits));
        controller.awaitReady(TIMEOUT);
        List<Duration> times = new ArrayList<>();
        for (int i = effort.of(5, 3); i > 0; i--) {
            Await.pause(SETTLE_TIME);
            times.add(cluster.applyOneMore());
        }
        controller.stop();
        Samples samples = new Samples(times);
        return Row.of(
                "new pool, " + size + ", 100m + 100Mi",
                Measure.of("admission, median", samples.median() / 1_000, "s"),
                Measure.of("admission, longest", samples.max() / 1_000, "s").below(WEBHOOK_SECONDS));
    }
}
