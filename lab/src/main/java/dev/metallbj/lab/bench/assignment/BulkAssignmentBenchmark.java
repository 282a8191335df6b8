package dev.metallbj.lab.bench.assignment;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.project.ProjectFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Measures how long the controller takes to assign IPs to Services that exist when it starts, compared with
 * {@link PlainLoop}. The loop and the {@link Build#compared} builds run alternately in the same lab, and are timed from process start.
 */
public final class BulkAssignmentBenchmark implements Measurement {
    private static final List<Integer> SIZES = List.of(1_000, 5_000, 10_000);
    private static final int ROUNDS = 3;
    private static final double LIMIT = 1.3;
    private static final double WRITES_LIMIT = 1.05;
    private static final String FIRST_ADDRESS = "198.19.0.0";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        List<Integer> sizes = SIZES.subList(0, effort.of(SIZES.size(), 1));
        try (Lab lab = BenchLab.start(0, BenchLab.LARGE_POOL, progress)) {
            ManyServices services = ManyServices.empty(lab);
            for (int size : sizes) {
                progress.step("creating Services up to " + size);
                services.grow(size);
                new Size(lab, services, Build.compared(effort), progress).measure(rows);
            }
        }
    }

    /** Compares the loop and the builds at one number of Services. */
    private record Size(Lab lab, ManyServices services, List<Build> builds, Progress progress) {
        void measure(Consumer<Row> rows) {
            List<AssignmentTimer.Result> loops = new ArrayList<>();
            Map<Build, List<AssignmentTimer.Result>> controllers = new LinkedHashMap<>();
            for (int i = 0; i < ROUNDS; i++) {
                loops.add(race("plain loop", this::startLoop));
                for (Build build : builds) {
                    controllers
                            .computeIfAbsent(build, _ -> new ArrayList<>())
                            .add(race(build.name(), () -> startController(build)));
                }
            }
            String subject = MarkdownTable.number(services.count()) + " Services, ";
            rows.accept(new Row(subject + "plain loop", measures(loops)));
            controllers.forEach((build, results) -> {
                List<Measure> measures = new ArrayList<>(measures(results));
                measures.add(ratio("ratio to plain loop", AssignmentTimer.Result::everything, results, loops));
                measures.add(ratio("without start", r -> r.everything() - r.firstWrite(), results, loops));
                rows.accept(new Row(subject + build.name(), measures));
            });
        }

        private AssignmentTimer.Result race(String name, Supplier<Child> program) {
            services.clearAddresses();
            AssignmentTimer.Result result = new AssignmentTimer(lab, services.count(), program).run();
            progress.step(String.format(
                    "%s: first %.2f s, addresses %.2f s, everything %.2f s, CPU %.2f s, server's %.2f s, %.0f MiB, %d and %d writes",
                    name,
                    result.firstWrite(),
                    result.addresses(),
                    result.everything(),
                    result.cpu(),
                    result.serverCpu(),
                    result.peakMiB(),
                    AssignmentTimer.statusWrites(result.writes()),
                    AssignmentTimer.events(result.writes())));
            return result;
        }

        private Child startController(Build build) {
            return lab.startControllerOf(build.dist()).process();
        }

        /** Runs the loop with the controller's JVM flags: the main class in JAVA_OPTS precedes the script's own. */
        private Child startLoop() {
            Command command = Command.of(
                            "plain-loop",
                            List.of(ProjectFiles.get("target/dist/controller/bin/metallb-controller")
                                    .toString()))
                    .in(lab.segment().namespace())
                    .withEnvironment(Map.of(
                            "JAVA_HOME",
                            System.getProperty("java.home"),
                            "CLASSPATH",
                            System.getProperty("java.class.path"),
                            "JAVA_OPTS",
                            String.join(" ", PlainLoop.class.getName(), ManyServices.NAMESPACE, FIRST_ADDRESS),
                            "KUBECONFIG",
                            lab.apiServer().kubeconfig("controller").toString()));
            return lab.processes().start(command);
        }

        private List<Measure> measures(List<AssignmentTimer.Result> results) {
            double size = services.count();
            return List.of(
                    Measure.of("first address", mean(results, AssignmentTimer.Result::firstWrite), "s"),
                    Measure.of("all addresses", mean(results, AssignmentTimer.Result::addresses), "s"),
                    Measure.of("all Events too", mean(results, AssignmentTimer.Result::everything), "s"),
                    Measure.of("CPU", mean(results, AssignmentTimer.Result::cpu), "s"),
                    Measure.of("API server's CPU", mean(results, AssignmentTimer.Result::serverCpu), "s"),
                    Measure.of("peak RSS", mean(results, AssignmentTimer.Result::peakMiB), "MiB"),
                    Measure.of(
                                    "status writes per Service",
                                    mean(results, r -> AssignmentTimer.statusWrites(r.writes()) / size),
                                    "")
                            .below(WRITES_LIMIT),
                    Measure.of(
                            "Events per Service", mean(results, r -> AssignmentTimer.events(r.writes()) / size), ""));
        }

        private static Measure ratio(
                String name,
                ToDoubleFunction<AssignmentTimer.Result> time,
                List<AssignmentTimer.Result> controllers,
                List<AssignmentTimer.Result> baseline) {
            return Measure.of(name, mean(controllers, time) / mean(baseline, time), "")
                    .below(LIMIT);
        }
    }

    private static double mean(List<AssignmentTimer.Result> results, ToDoubleFunction<AssignmentTimer.Result> value) {
        return results.stream().mapToDouble(value).average().orElseThrow();
    }
}
