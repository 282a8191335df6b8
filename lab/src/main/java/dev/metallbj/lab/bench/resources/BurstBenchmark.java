package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures both components with a limit of 100Mi, while one speaker announces many new Services and writes their
 * statuses, and then while they are deleted. The benchmark fails if a component exits.
 */
public final class BurstBenchmark implements Measurement {
    private static final int MILLI_CPU = 2_000;
    private static final double MIB = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final Duration SETTLE_TIME = Duration.ofMinutes(2);
    private static final String STATUSES = "servicel2statuses";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int count = effort.of(10_000, 500);
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            progress.step("creating " + count + " Services");
            ManyServices services = ManyServices.create(lab, count);
            List<ComponentProcess> components = List.of(
                    lab.startController(List.of(), Map.of(), limits(lab, "controller")),
                    lab.startSpeaker(lab.nodes().getFirst(), List.of(), Map.of(), limits(lab, "speaker")));
            awaitWrites(lab, components, "status", count);
            components.forEach(
                    component -> rows.accept(row(component, MarkdownTable.number(count) + " statuses written")));

            progress.step("deleting the Services");
            long creations = lab.apiServer().requests().writes(STATUSES, "");
            services.deleteAll();
            Await.pause(SETTLE_TIME);
            components.forEach(component -> rows.accept(row(component, "Services deleted")));

            progress.step("waiting until the statuses are deleted");
            awaitWrites(lab, components, "", creations + count);
            components.forEach(component -> rows.accept(row(component, "statuses deleted")));
        }
    }

    private static void awaitWrites(Lab lab, List<ComponentProcess> components, String subresource, long count) {
        Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                () -> {
                    components.forEach(BurstBenchmark::requireAlive);
                    return lab.apiServer().requests().writes(STATUSES, subresource) >= count;
                },
                () -> "the speaker has not updated all statuses");
    }

    private static Optional<Cgroup> limits(Lab lab, String name) {
        return Optional.of(Cgroup.create(lab.run(), name, MILLI_CPU, BenchLab.USERS_MEMORY));
    }

    private static void requireAlive(ComponentProcess component) {
        if (!component.process().isAlive()) {
            throw new IllegalStateException(
                    component + " has exited:\n" + component.process().logTail(5));
        }
    }

    /** Both times count from the start of the process. The garbage collection time is the sum of its pauses. */
    private static Row row(ComponentProcess component, String phase) {
        requireAlive(component);
        ProcessUsage usage = ProcessUsage.of(component.process().pid());
        double pauses = component.metrics().series().entrySet().stream()
                .filter(series -> series.getKey().startsWith("jvm_gc_collection_seconds_total"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
        return Row.of(
                component.process().name() + ", " + phase,
                Measure.of("CPU", usage.cpu().toNanos() / 1e9, "s"),
                Measure.of("garbage collection", pauses, "s"),
                Measure.of("anonymous", usage.anonymousBytes() / MIB, "MiB"));
    }
}
