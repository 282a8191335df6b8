package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What both programs take of the machine, with and without Services, unlimited and within the limits that users set: 100m of CPU and 100 MiB.
 * One program runs at a time. There are three nodes and one speaker, so that it announces about a third.
 */
final class Footprint implements Measurement {
    private static final int SERVICES = 1_300;
    private static final int MANY = 10_000;
    private static final int NODES = 3;

    /**
     * What a row's numbers should stay below; {@link #ANY} for no limit.
     *
     * @param residentMiB RSS
     * @param anonymousMiB anonymous memory
     * @param peakMiB the cgroup's peak
     * @param cpuSeconds until settled
     * @param readySeconds until ready
     * @param firstSeconds until the first address
     */
    private record Wanted(
            double residentMiB,
            double anonymousMiB,
            double peakMiB,
            double cpuSeconds,
            double readySeconds,
            double firstSeconds) {
        static final double ANY = Measure.NO_LIMIT;
        static final Wanted NOTHING = new Wanted(ANY, ANY, ANY, ANY, ANY, ANY);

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

    private static final Wanted CONTROLLER = new Wanted(85, 45, 80, 2, 18, 22);
    private static final Wanted SPEAKER = new Wanted(92, 50, 85, 2, Wanted.ANY, 15);
    private static final Wanted WITH_MANY = new Wanted(110, 65, Wanted.ANY, 5.5, Wanted.ANY, Wanted.ANY);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = BenchLab.start(NODES, BenchLab.LARGE_POOL, progress)) {
            progress.step("making the webhook's certificate");
            LoopbackWebhook.withCertificate(lab);
            FootprintRuns runs = new FootprintRuns(lab, lab.nodes(), effort, progress);
            rows.accept(runs.controller("no Services", false, 0, Wanted.NOTHING::limit));
            rows.accept(runs.speaker("no Services", false, Wanted.NOTHING::limit));
            progress.step("creating " + SERVICES + " Services");
            ManyServices services = ManyServices.create(lab, SERVICES);
            rows.accept(runs.controller("1,300 pending", false, SERVICES, Wanted.NOTHING::limit));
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
        // The one without an address tells when the controller gives the first one.
        services.grow(SERVICES + 1);
        rows.accept(runs.controller("1,300 assigned, 1 pending", true, SERVICES + 1, CONTROLLER::limit));
        rows.accept(runs.speaker("1,300 assigned", true, SPEAKER::limit));
        progress.step("taking all addresses away");
        services.clearAddresses();
        rows.accept(runs.controller("1,300 pending", true, SERVICES + 1, Wanted.NOTHING::limit));
    }

    private static void many(FootprintRuns runs, ManyServices services, Consumer<Row> rows, Progress progress) {
        progress.step("creating Services up to " + MANY);
        services.grow(MANY);
        rows.accept(runs.controller("1,300 assigned, 8,700 pending", false, MANY, Wanted.NOTHING::limit));
        rows.accept(runs.controller("10,000 assigned", false, MANY, WITH_MANY::limit));
        rows.accept(runs.speaker("10,000 assigned", false, WITH_MANY::limit));
        if (canLimit(progress)) {
            rows.accept(runs.controller("10,000 assigned", true, MANY, WITH_MANY::limit));
            rows.accept(runs.speaker("10,000 assigned", true, WITH_MANY::limit));
        }
    }

    private static boolean canLimit(Progress progress) {
        Optional<String> reason = Cgroup.unavailable();
        reason.ifPresent(text -> progress.step("not measured within limits: " + text));
        return reason.isEmpty();
    }
}
