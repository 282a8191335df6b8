package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.program.Program;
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
import java.util.function.UnaryOperator;

/**
 * Starts of both programs within 100m of CPU and 100 MiB: in a cluster as large as most are at most, with ten times the Services, endpoints and pools, and with
 * ten times the nodes besides. CPU must not grow faster than the cluster.
 */
final class Limits implements Measurement {
    static final ClusterSize USUAL = new ClusterSize(1_000, 10, 100, 100);
    private static final int TIMES = 10;
    private static final String CPU = "CPU time";
    private static final Set<String> SHOWN = Set.of("ready", "settled", "anonymous", "cgroup peak", "OOM kills");

    /** So long the API server waits for a webhook. */
    private static final int WEBHOOK_SECONDS = 10;

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** After a start and after each pool, of which the controller writes the status. */
    private static final Duration SETTLED = Duration.ofSeconds(5);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Cgroup.unavailable().ifPresent(reason -> {
            throw new IllegalStateException("not measured within limits: " + reason);
        });
        try (Lab lab = BenchLab.startWithoutPools(1, progress)) {
            LoopbackWebhook.withCertificate(lab);
            SizedCluster cluster = new SizedCluster(lab, progress);
            Map<String, Double> usual = new HashMap<>();
            ClusterSize many = USUAL.times(TIMES);
            for (ClusterSize size : List.of(USUAL, many, many.onTimes(TIMES))) {
                cluster.grow(size);
                // Its CPU at rest is another figure.
                FootprintRuns runs = new FootprintRuns(lab, cluster.nodes(), Effort.QUICK, progress);
                Row controller = runs.controller(size.toString(), true, size.services(), UnaryOperator.identity());
                rows.accept(compared("controller", controller, usual));
                Row speaker = runs.speaker(size.toString(), true, UnaryOperator.identity());
                rows.accept(compared("speaker", speaker, usual));
                if (size.equals(USUAL)) {
                    progress.step("applying one pool more");
                    rows.accept(onePoolMore(lab, cluster, size, effort));
                }
            }
        }
    }

    /** What is shown of a row; CPU may be so many times what it was in the usual cluster. */
    private static Row compared(String program, Row row, Map<String, Double> usual) {
        List<Measure> measures = new ArrayList<>();
        for (Measure measure : row.measures()) {
            if (measure.name().equals(CPU)) {
                Double before = usual.putIfAbsent(program, measure.value());
                measures.add(before == null ? measure : measure.below(TIMES * before));
            } else if (SHOWN.contains(measure.name())) {
                measures.add(measure);
            }
        }
        return new Row(row.subject(), measures);
    }

    /** The webhook compares it with all others, and the API server waits ten seconds for it. */
    private static Row onePoolMore(Lab lab, SizedCluster cluster, ClusterSize size, Effort effort) {
        Cgroup limits = BenchLab.usersLimits(lab, "webhook-" + size.pools());
        Program controller = lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.of(limits));
        controller.awaitReady(PATIENCE);
        List<Duration> times = new ArrayList<>();
        for (int i = effort.of(10, 3); i > 0; i--) {
            Await.pause(SETTLED);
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
