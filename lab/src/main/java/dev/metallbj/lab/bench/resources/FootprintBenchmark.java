package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures the startup time, CPU and memory usage of both components, with and without Services, and with and without
 * limits of 100m and 100Mi. One component runs at a time. The speaker is on one of three nodes, so it announces about a
 * third of the Services.
 */
public final class FootprintBenchmark implements Measurement {
    private static final int SERVICES = 1_300;
    private static final int MAX_SERVICES = 10_000;
    private static final int NODES = 3;

    /**
     * The upper targets for a row. {@link #ANY} means no target.
     *
     * @param peakMiB the cgroup's peak memory usage
     * @param cpuSeconds the CPU time until the component has settled
     * @param firstSeconds the time until the first IP is assigned or announced
     */
    private record Targets(
            double residentMiB,
            double anonymousMiB,
            double peakMiB,
            double cpuSeconds,
            double readySeconds,
            double firstSeconds) {
        static final double ANY = Measure.NO_LIMIT;
        static final Targets NOTHING = new Targets(ANY, ANY, ANY, ANY, ANY, ANY);

        Measure limit(Measure measure) {
            return measure.below(
                    switch (measure.name()) {
                        case "RSS" -> residentMiB;
                        case "anonymous" -> anonymousMiB;
                        case "cgroup peak" -> peakMiB;
                        case "CPU time" -> cpuSeconds;
                        case "ready" -> readySeconds;
                        case "first address" -> firstSeconds;
                        default -> ANY;
                    });
        }
    }

    private static final Targets CONTROLLER = new Targets(85, 45, 80, 2, 18, 22);
    private static final Targets SPEAKER = new Targets(92, 50, 85, 2, Targets.ANY, 15);
    private static final Targets LARGE_CLUSTER = new Targets(110, 65, Targets.ANY, 5.5, Targets.ANY, Targets.ANY);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = BenchLab.start(NODES, BenchLab.LARGE_POOL, progress)) {
            progress.step("creating the webhook certificate");
            LoopbackWebhook.withCertificate(lab);
            FootprintRuns runs = new FootprintRuns(lab, lab.nodes(), effort, progress);
            rows.accept(runs.controller("no Services", false, 0, Targets.NOTHING::limit));
            rows.accept(runs.speaker("no Services", false, Targets.NOTHING::limit));
            progress.step("creating " + SERVICES + " Services");
            ManyServices services = ManyServices.create(lab, SERVICES);
            rows.accept(runs.controller("1,300 pending", false, SERVICES, Targets.NOTHING::limit));
            rows.accept(runs.controller("1,300 assigned", false, SERVICES, CONTROLLER::limit));
            rows.accept(runs.speaker("1,300 assigned", false, SPEAKER::limit));
            if (effort == Effort.FULL) {
                limited(runs, services, rows, progress);
                many(runs, services, rows, progress);
            }
        }
    }

    private static void limited(FootprintRuns runs, ManyServices services, Consumer<Row> rows, Progress progress) {
        if (!canLimit(progress)) {
            return;
        }
        // One pending Service shows when the controller assigns its first IP.
        services.grow(SERVICES + 1);
        rows.accept(runs.controller("1,300 assigned, 1 pending", true, SERVICES + 1, CONTROLLER::limit));
        rows.accept(runs.speaker("1,300 assigned", true, SPEAKER::limit));
        progress.step("clearing all assigned IPs");
        services.clearAddresses();
        rows.accept(runs.controller("1,300 pending", true, SERVICES + 1, Targets.NOTHING::limit));
    }

    private static void many(FootprintRuns runs, ManyServices services, Consumer<Row> rows, Progress progress) {
        progress.step("creating Services up to " + MAX_SERVICES);
        services.grow(MAX_SERVICES);
        rows.accept(runs.controller("1,300 assigned, 8,700 pending", false, MAX_SERVICES, Targets.NOTHING::limit));
        rows.accept(runs.controller("10,000 assigned", false, MAX_SERVICES, LARGE_CLUSTER::limit));
        rows.accept(runs.speaker("10,000 assigned", false, LARGE_CLUSTER::limit));
        if (canLimit(progress)) {
            rows.accept(runs.controller("10,000 assigned", true, MAX_SERVICES, LARGE_CLUSTER::limit));
            rows.accept(runs.speaker("10,000 assigned", true, LARGE_CLUSTER::limit));
        }
    }

    private static boolean canLimit(Progress progress) {
        Optional<String> reason = Cgroup.unavailable();
        reason.ifPresent(text -> progress.step("cannot apply resource limits: " + text));
        return reason.isEmpty();
    }
}
