package dev.metallbj.lab.bench.aging;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * Runs the {@link ChurnWorkload} until the memory of each component has been flat for a third of the run, for each of the
 * {@link Build#compared} builds. It fails if a component of one of our images exits or leaks a resource.
 */
public final class AgingBenchmark implements Measurement {
    private static final int MIN_CYCLES = 600;
    private static final int MAX_CYCLES = 6_000;
    private static final int SAMPLE_PERIOD = 5;
    private static final int SCRAPE_PERIOD = 20;
    private static final int RESTART_PERIOD = 150;

    /** A start with uncached files takes up to a thousand. */
    private static final int MAX_MAJOR_FAULTS = 2_000;

    private final List<AgingScenario> scenarios;

    private AgingBenchmark(AgingScenario... scenarios) {
        this.scenarios = List.of(scenarios);
    }

    /** Returns the benchmark of a small and a large cluster, each with the smallest memory limit for the JVM image. */
    public static AgingBenchmark withoutCpuLimit() {
        return new AgingBenchmark(
                new AgingScenario(40, false, 100, false),
                new AgingScenario(40, true, 100, false),
                new AgingScenario(1_000, false, 128, false),
                new AgingScenario(1_000, true, 128, false));
    }

    /** Returns the benchmark with a CPU limit of 100m, which makes each pause ten times as long. */
    public static AgingBenchmark withCpuLimit() {
        return new AgingBenchmark(new AgingScenario(40, true, 100, true), new AgingScenario(1_000, true, 128, true));
    }

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        BenchLab.requireLimits();
        List<String> problems = new ArrayList<>();
        for (AgingScenario scenario : scenarios.subList(0, effort.of(scenarios.size(), 1))) {
            for (Build build : Build.compared(effort)) {
                List<String> found = measure(scenario, build, progress, rows);
                if (Build.images(effort).contains(build)) {
                    problems.addAll(found);
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalStateException(String.join("\n", problems));
        }
    }

    /** Measures one build in a new lab, and returns its problems. */
    private static List<String> measure(AgingScenario scenario, Build build, Progress progress, Consumer<Row> rows) {
        String subject = scenario.describe(build);
        progress.step(subject);
        try (Lab lab = BenchLab.startGossiping(Lab.builder(), progress)) {
            AgingCluster cluster = new AgingCluster(lab, build, scenario);
            int cycles = age(cluster, new ChurnWorkload(lab), scenario, build, progress);
            List<AgingComponent> all = cluster.components();
            rows.accept(new Row("controller, " + subject, usage(all.subList(0, 1), cycles)));
            List<Measure> speakers = usage(all.subList(1, all.size()), cycles);
            speakers.add(Measure.of("moved IPs", cluster.moves(), "").below(1));
            if (scenario.hasBgp()) {
                speakers.add(Measure.of("dropped sessions", cluster.droppedSessions(), "")
                        .below(1));
            }
            rows.accept(new Row("speaker, " + subject, speakers));
            List<String> problems = all.stream()
                    .flatMap(component -> component.problems().stream())
                    .map(problem -> subject + ": " + problem)
                    .toList();
            problems.forEach(progress::step);
            return problems;
        }
    }

    /** Returns the number of cycles. */
    private static int age(
            AgingCluster cluster, ChurnWorkload workload, AgingScenario scenario, Build build, Progress progress) {
        List<AgingComponent> all = cluster.components();
        int cycle = 0;
        while (cycle < MAX_CYCLES
                && all.stream().allMatch(AgingComponent::isAlive)
                && (cycle < MIN_CYCLES
                        || cycle % SCRAPE_PERIOD != 0
                        || !all.stream().allMatch(AgingComponent::isFlat))) {
            long end = System.nanoTime() + scenario.cycleTime().toNanos();
            workload.run(cycle++);
            if (cycle % SAMPLE_PERIOD == 0) {
                cluster.sample();
            }
            // MetalLB serves its metrics only to a client that the API server authorizes.
            if (cycle % SCRAPE_PERIOD == 0 && !build.isMetalLb()) {
                all.forEach(AgingComponent::scrape);
            }
            if (cycle % RESTART_PERIOD == 0) {
                progress.step("cycle " + cycle + ", moved IPs: " + cluster.moves() + ", highest anonymous MiB: "
                        + all.stream()
                                .map(component -> MarkdownTable.number(component.peakAnonymousMiB()))
                                .toList());
                cluster.restartSpeaker();
            }
            Await.pause(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
        }
        return cycle;
    }

    /** Returns the highest value of each measure among the components. */
    private static List<Measure> usage(List<AgingComponent> components, int cycles) {
        List<Measure> measures = new ArrayList<>(List.of(
                Measure.of("cycles", cycles, ""),
                Measure.of("anonymous", max(components, AgingComponent::peakAnonymousMiB), "MiB"),
                Measure.of("major faults", max(components, AgingComponent::majorFaults), "")
                        .below(MAX_MAJOR_FAULTS),
                Measure.of("CPU", max(components, one -> (double) one.cpuTime().toMillis()) / cycles, "ms/cycle")));
        double longest = max(components, one -> max(one.pauses(), GcPause::millis));
        if (longest > 0) {
            measures.add(Measure.of("longest pause", longest, "ms"));
            measures.add(Measure.of(
                    "full collections",
                    max(
                            components,
                            one -> one.pauses().stream().filter(GcPause::isFull).count()),
                    ""));
        }
        return measures;
    }

    private static <T> double max(List<T> items, ToDoubleFunction<T> value) {
        return items.stream().mapToDouble(value).max().orElse(0);
    }
}
