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
 * Measures anonymous memory with a limit of 100Mi, after one speaker has announced many new Services and written their
 * statuses, and again after they are deleted. The benchmark fails if a component exits.
 */
public final class BurstBenchmark implements Measurement {
    private static final int MILLI_CPU = 2_000;
    private static final double MIB = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(30);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int count = effort.of(10_000, 500);
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            progress.step("creating " + count + " Services");
            ManyServices services = ManyServices.create(lab, count);
            List<ComponentProcess> components = List.of(
                    lab.startController(List.of(), Map.of(), limits(lab, "controller")),
                    lab.startSpeaker(lab.nodes().getFirst(), List.of(), Map.of(), limits(lab, "speaker")));
            Await.require(
                    POLL_INTERVAL,
                    TIMEOUT,
                    () -> {
                        components.forEach(BurstBenchmark::requireAlive);
                        return lab.apiServer().requests().writes("servicel2statuses", "status") >= count;
                    },
                    () -> "the speaker has not written all statuses");
            rows.accept(row(MarkdownTable.number(count) + " Services with statuses", components));

            progress.step("deleting the Services");
            services.deleteAll();
            Await.pause(SETTLE_TIME);
            rows.accept(row("after deleting them", components));
        }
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

    private static Row row(String subject, List<ComponentProcess> components) {
        components.forEach(BurstBenchmark::requireAlive);
        return Row.of(subject, memory("controller", components.getFirst()), memory("speaker", components.getLast()));
    }

    private static Measure memory(String name, ComponentProcess component) {
        return Measure.of(name, ProcessUsage.of(component.process().pid()).anonymousBytes() / MIB, "MiB");
    }
}
