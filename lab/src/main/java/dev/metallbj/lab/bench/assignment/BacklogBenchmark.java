package dev.metallbj.lab.bench.assignment;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.RequestCounts;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures how a {@link Backlog} of a tenth of all Services affects unrelated Services, and how many writes it costs
 * after a crash of the controller. The {@link Build#compared} builds run one after another in the same lab.
 */
public final class BacklogBenchmark implements Measurement {
    private static final String UNRELATED = "unrelated";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The controller has finished once it writes nothing for this long, which exceeds the wait for a new pool. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);

    /** Keeps the controller from handling two changes in one pass. */
    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(1);

    private static final int CHANGES_PER_ROUND = 4;
    private static final double LATENCY_LIMIT_MILLIS = 1_000;

    /** The new leader gives each pending Service one new revision, to exclude late writes of the previous one. */
    private static final double WRITES_LIMIT = 1.05;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int size = effort.of(1_000, 100);
        try (Lab lab = BenchLab.start(0, BenchLab.LARGE_POOL, progress)) {
            progress.step("creating " + 9 * size + " Services");
            ManyServices.create(lab, 9 * size);
            lab.apiServer().manifests().createNamespace(UNRELATED);
            try (AddressWatch unrelated = new AddressWatch(lab.kubernetes(), UNRELATED)) {
                for (Build build : Build.compared(effort)) {
                    new Session(lab, build, unrelated, size, effort.of(10, 2), row -> {
                                progress.step("measured " + row.subject());
                                rows.accept(row);
                            })
                            .run();
                }
            }
        }
    }

    /** Runs all scenarios with one build. Not thread-safe. */
    private static final class Session {
        private final Lab lab;
        private final Build build;
        private final AddressWatch unrelated;
        private final int size;
        private final int rounds;
        private final Consumer<Row> rows;
        private final List<Duration> latencies = new ArrayList<>();
        private final List<Duration> afterDeletion = new ArrayList<>();
        private ComponentProcess controller;
        private int created;

        Session(Lab lab, Build build, AddressWatch unrelated, int size, int rounds, Consumer<Row> rows) {
            this.lab = lab;
            this.build = build;
            this.unrelated = unrelated;
            this.size = size;
            this.rounds = rounds;
            this.rows = rows;
            this.controller = startLeader();
        }

        void run() {
            try (Backlog backlog = Backlog.satisfied(lab, size)) {
                measureChanges("satisfied");
                measureChain(backlog);
            }
            try (var _ = Backlog.inFullPool(lab, size)) {
                measureChanges("pending");
                measureCrash();
            }
            try (var _ = Backlog.inInvalidPool(lab, size)) {
                measureChanges("waiting for an invalid pool");
            }
            try (var _ = Backlog.withOneFamily(lab, size)) {
                measureChanges("PreferDualStack with one IP");
            }
            controller.stop();
        }

        private void measureChanges(String state) {
            awaitQuiet();
            Duration before = cpu();
            for (int i = 0; i < rounds; i++) {
                runRound();
            }
            double millis = cpu().minus(before).toNanos() / 1e6;
            reportLatencies(state, Measure.of("CPU per change", millis / (rounds * CHANGES_PER_ROUND), "ms"));
        }

        /** The chain resolves without intervention, so the rounds last as long as it does. */
        private void measureChain(Backlog backlog) {
            try (AddressWatch watch = backlog.watch()) {
                Duration before = cpu();
                long begin = System.nanoTime();
                backlog.requestNextIps();
                Await.require(
                        Duration.ZERO,
                        TIMEOUT,
                        () -> {
                            runRound();
                            return backlog.hasNextIps(watch);
                        },
                        () -> "the chain of requests has not ended");
                long end = watch.addresses().values().stream()
                        .mapToLong(AddressWatch.AssignedIp::nanoTime)
                        .max()
                        .orElseThrow();
                reportLatencies(
                        "in a chain of requests",
                        Measure.of("whole chain", (end - begin) / 1e9, "s"),
                        Measure.of("CPU for the chain", cpu().minus(before).toMillis() / 1e3, "s"));
            }
        }

        private void measureCrash() {
            RequestCounts before = awaitQuiet();
            controller.kill();
            controller = startLeader();
            Duration latency = createUnrelated();
            deleteUnrelated();
            RequestCounts writes = awaitQuiet().since(before);
            report(
                    "pending, after a crash",
                    List.of(
                            Measure.of("new Service, max", latency.toNanos() / 1e6, "ms"),
                            Measure.of("status writes each", AssignmentTimer.statusWrites(writes) / (double) size, "")
                                    .below(WRITES_LIMIT),
                            Measure.of("Events each", AssignmentTimer.events(writes) / (double) size, "")));
        }

        /** Creates and deletes two Services. The second one follows the first one's deletion at once. */
        private void runRound() {
            latencies.add(createUnrelated());
            Await.pause(BETWEEN_CHANGES);
            deleteUnrelated();
            afterDeletion.add(createUnrelated());
            Await.pause(BETWEEN_CHANGES);
            deleteUnrelated();
            Await.pause(BETWEEN_CHANGES);
        }

        /** Returns the time from the request until the watch shows the Service's IP. */
        private Duration createUnrelated() {
            String name = UNRELATED + ++created;
            long begin = System.nanoTime();
            Backlog.applyPlainService(lab, UNRELATED, name);
            return Duration.ofNanos(unrelated.awaitAddress(name, TIMEOUT).nanoTime() - begin);
        }

        private void deleteUnrelated() {
            lab.kubernetes()
                    .services()
                    .inNamespace(UNRELATED)
                    .withName(UNRELATED + created)
                    .delete();
        }

        private void reportLatencies(String state, Measure... costs) {
            Samples plain = new Samples(latencies);
            List<Measure> measures = new ArrayList<>(List.of(
                    Measure.of("new Service, median", plain.median(), "ms"),
                    Measure.of("new Service, max", plain.max(), "ms").below(LATENCY_LIMIT_MILLIS),
                    Measure.of("after a deletion, max", new Samples(afterDeletion).max(), "ms")
                            .below(LATENCY_LIMIT_MILLIS)));
            measures.addAll(List.of(costs));
            report(state, measures);
            latencies.clear();
            afterDeletion.clear();
        }

        private void report(String state, List<Measure> measures) {
            rows.accept(new Row(MarkdownTable.number(size) + " " + state + ", " + build.name(), measures));
        }

        private ComponentProcess startLeader() {
            ComponentProcess started = lab.startControllerOf(build.dist());
            started.awaitReady(TIMEOUT);
            started.awaitLog(line -> line.event().equals("leaderAcquired"), TIMEOUT);
            return started;
        }

        private RequestCounts awaitQuiet() {
            Await.settled(QUIET_PERIOD, TIMEOUT, () -> {
                RequestCounts counts = lab.apiServer().requests();
                return AssignmentTimer.statusWrites(counts) + AssignmentTimer.events(counts);
            });
            return lab.apiServer().requests();
        }

        private Duration cpu() {
            return ProcessUsage.cpu(controller.process().pid());
        }
    }
}
