package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.assignment.AssignmentLatencyBenchmark;
import dev.metallbj.lab.bench.assignment.BulkAssignmentBenchmark;
import dev.metallbj.lab.bench.bgp.BgpOutageBenchmark;
import dev.metallbj.lab.bench.failover.FailoverBenchmark;
import dev.metallbj.lab.bench.failover.FailoverTimeBenchmark;
import dev.metallbj.lab.bench.failover.FalseFailoverBenchmark;
import dev.metallbj.lab.bench.failover.FreezeBenchmark;
import dev.metallbj.lab.bench.failover.LargeGroupFailoverBenchmark;
import dev.metallbj.lab.bench.failover.LatencySpikeBenchmark;
import dev.metallbj.lab.bench.failover.LoadedFailoverBenchmark;
import dev.metallbj.lab.bench.failover.RepeatedFailoverBenchmark;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.reply.ArpLatencyBenchmark;
import dev.metallbj.lab.bench.reply.ArpNoiseBenchmark;
import dev.metallbj.lab.bench.resources.BurstBenchmark;
import dev.metallbj.lab.bench.resources.FootprintBenchmark;
import dev.metallbj.lab.bench.resources.IdleBenchmark;
import dev.metallbj.lab.bench.resources.JvmFlagsBenchmark;
import dev.metallbj.lab.bench.resources.ResourceLimitsBenchmark;
import dev.metallbj.lab.bench.resources.RetainedHeapBenchmark;
import dev.metallbj.lab.bench.resources.StartupBenchmark;
import dev.metallbj.lab.bench.resources.StatusPageBenchmark;
import dev.metallbj.lab.bench.scale.ApiRequestsBenchmark;
import dev.metallbj.lab.bench.scale.ScaleBenchmark;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Implements {@code make bench}: runs the benchmarks in sequence, prints tables and writes {@code target/bench.json}.
 *
 * <p>Exits with 0 if all benchmarks ran, even if they missed targets; with 1 if a benchmark failed; and with 2 for
 * invalid arguments. Results are meaningful only on an otherwise idle machine, so the load average is printed.
 */
public final class Bench {
    private static final List<BenchmarkDefinition> BENCHMARKS = List.of(
            BenchmarkDefinition.quick(
                    "service", "time from creating a Service until it has an IP", 25, new AssignmentLatencyBenchmark()),
            BenchmarkDefinition.quick(
                    "arp", "ARP reply latency, measured on the client's interface", 15, new ArpLatencyBenchmark()),
            BenchmarkDefinition.of(
                    "noise", "speaker CPU time for 10,000 ARP requests that need no reply", new ArpNoiseBenchmark()),
            BenchmarkDefinition.quick(
                    "footprint",
                    "startup time, CPU and memory with 0, 1,300 and 10,000 Services",
                    90,
                    new FootprintBenchmark()),
            BenchmarkDefinition.of(
                    "startup",
                    "restarts with 20 and 1,300 Services, with and without a 100m limit",
                    new StartupBenchmark()),
            BenchmarkDefinition.of(
                    "limits",
                    "startup in a typical and a ten times larger cluster, limited to 100m and 100Mi",
                    new ResourceLimitsBenchmark(1)),
            BenchmarkDefinition.of(
                    "limits-nodes",
                    "startup with 10,000 Services and 1,000 nodes, limited to 100m and 100Mi",
                    new ResourceLimitsBenchmark(10)),
            BenchmarkDefinition.of(
                    "rest", "idle CPU and memory of one controller and three speakers", new IdleBenchmark()),
            BenchmarkDefinition.of(
                    "status-page",
                    "controller load while the status page is open, with 10,000 Services",
                    new StatusPageBenchmark()),
            BenchmarkDefinition.of(
                    "burst",
                    "CPU time and memory with 10,000 announced Services within 100Mi, and after deleting them",
                    new BurstBenchmark()),
            BenchmarkDefinition.of("heap", "heap usage per Service", new RetainedHeapBenchmark()),
            BenchmarkDefinition.of(
                    "assignment",
                    "bulk IP assignment, compared with a plain write loop",
                    new BulkAssignmentBenchmark()),
            BenchmarkDefinition.quick(
                    "requests", "API requests per Service, by verb and resource", 35, new ApiRequestsBenchmark()),
            BenchmarkDefinition.of(
                    "scale",
                    "node failure and rolling restart with 100 speakers and 10,000 Services",
                    new ScaleBenchmark()),
            BenchmarkDefinition.of(
                    "flags", "effect of individual JVM flags, without Services", new JvmFlagsBenchmark()),
            BenchmarkDefinition.quick(
                    "failover", "outage after the announcing node's cable is pulled", 50, new FailoverBenchmark()),
            BenchmarkDefinition.of(
                    "failover-repeated",
                    "repeated node failures on 3 and 8 nodes",
                    new RepeatedFailoverBenchmark(false)),
            BenchmarkDefinition.of(
                    "failover-releases",
                    "repeated node failures on 3 and 8 nodes, compared with the previous release",
                    new RepeatedFailoverBenchmark(true)),
            BenchmarkDefinition.of(
                    "failover-time",
                    "failover and idle CPU with the shortest failover time, compared with keepalived",
                    new FailoverTimeBenchmark()),
            BenchmarkDefinition.of(
                    "failover-large",
                    "idle CPU and node failures with 16 speakers and 200 Services",
                    new LargeGroupFailoverBenchmark()),
            BenchmarkDefinition.of("freeze", "false failovers when a node freezes repeatedly", new FreezeBenchmark()),
            BenchmarkDefinition.of(
                    "latency", "false failovers caused by latency spikes on one node", new LatencySpikeBenchmark()),
            BenchmarkDefinition.of(
                    "failover-idle",
                    "false failovers in an idle cluster with the shortest failover time",
                    FalseFailoverBenchmark::measureIdle),
            BenchmarkDefinition.of(
                    "failover-loaded",
                    "failover with a 100m CPU limit, 1,300 Services and an ARP storm",
                    new LoadedFailoverBenchmark()),
            BenchmarkDefinition.of(
                    "false-failover",
                    "IPs that move because of packet loss or busy CPUs",
                    new FalseFailoverBenchmark()),
            BenchmarkDefinition.of(
                    "bgp-outage",
                    "packet loss behind a router, with 54 ECMP flows over three nodes",
                    BgpOutageBenchmark::measure));

    private final Options options;
    private final Progress progress = new Progress(System.out);
    private final List<BenchmarkResult> results = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private Bench(Options options) {
        this.options = options;
    }

    public static void main(String[] args) throws IOException {
        Options options;
        try {
            options = Options.parse(List.of(args), names());
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.exit(new Bench(options).run());
    }

    /** Returns the estimated duration of {@code make bench-quick}, in seconds. */
    static long quickSeconds() {
        return seconds(BENCHMARKS);
    }

    /** Returns the names of all benchmarks in execution order. */
    static List<String> names() {
        return BENCHMARKS.stream().map(BenchmarkDefinition::name).toList();
    }

    /** Returns the benchmarks to run, and reports the replacement of each removed one that the options name. */
    static List<BenchmarkDefinition> select(Options options, Consumer<String> notices) {
        RemovedBenchmarks.notices(options.only()).forEach(notices);
        return BENCHMARKS.stream().filter(options::wants).toList();
    }

    private int run() throws IOException {
        List<BenchmarkDefinition> chosen = select(options, System.out::println);
        if (chosen.isEmpty()) {
            return 0;
        }
        Instant begin = Instant.now();
        Machine machine = Machine.current();
        System.out.println(machine);
        progress.step(plan(chosen));
        Path json = ProjectFiles.root().resolve("target/bench.json");
        Files.deleteIfExists(json);
        for (int i = 0; i < chosen.size(); i++) {
            measure(chosen.get(i), (i + 1) + " of " + chosen.size());
            // Write after each benchmark, so that an interrupted run keeps its results.
            JsonReport.write(json, machine, options.effort(), begin, results);
        }
        System.out.println("written: " + json);
        if (options.docs()) {
            publish(machine, begin);
        }
        return summary();
    }

    /** Lists the selected benchmarks with, if it is known, their duration on an idle two-core machine. */
    private String plan(List<BenchmarkDefinition> chosen) {
        String names = chosen.stream().map(BenchmarkDefinition::name).collect(Collectors.joining(", "));
        if (options.effort() != Effort.QUICK
                || !chosen.stream().allMatch(benchmark -> benchmark.quickTime().isPresent())) {
            return chosen.size() + " benchmarks: " + names;
        }
        return chosen.size() + " benchmarks, about " + seconds(chosen) + " s: " + names;
    }

    private static long seconds(List<BenchmarkDefinition> benchmarks) {
        return benchmarks.stream()
                .mapToLong(
                        benchmark -> benchmark.quickTime().orElse(Duration.ZERO).toSeconds())
                .sum();
    }

    private void measure(BenchmarkDefinition benchmark, String place) {
        long begin = System.nanoTime();
        MachineState machineState = MachineState.measure();
        progress.step(place + ", " + benchmark.name() + ": " + benchmark.title() + " (load average "
                + MarkdownTable.number(machineState.load()) + ", calibration loop "
                + MarkdownTable.number(machineState.pureWorkMillis()) + " ms" + estimate(benchmark) + ")");
        List<Row> rows = new ArrayList<>();
        try {
            benchmark.measurement().measure(options.effort(), progress, rows::add);
        } catch (RuntimeException e) {
            failures.add(benchmark.name());
            progress.step(benchmark.name() + " failed: " + e.getMessage());
        }
        if (!rows.isEmpty()) {
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            results.add(new BenchmarkResult(benchmark.name(), benchmark.title(), rows, machineState, took));
            System.out.println("\n" + new MarkdownTable(rows).text());
        }
    }

    private String estimate(BenchmarkDefinition benchmark) {
        return options.effort() == Effort.QUICK
                ? benchmark
                        .quickTime()
                        .map(time -> ", about " + time.toSeconds() + " s")
                        .orElse("")
                : "";
    }

    private void publish(Machine machine, Instant begin) throws IOException {
        Path json = ProjectFiles.get("lab/bench/bench.json");
        List<BenchmarkResult> complete = results.stream()
                .filter(result -> PerformancePage.BENCHMARKS.contains(result.name()))
                .filter(result -> !failures.contains(result.name()))
                .toList();
        JsonReport.write(json, machine, options.effort(), begin, complete);
        for (String name : PerformancePage.PAGES) {
            Path page = ProjectFiles.get(name);
            Files.writeString(page, PerformancePage.update(Files.readString(page), JsonReport.read(json)));
        }
        List<String> names = complete.stream().map(BenchmarkResult::name).toList();
        System.out.println("published " + names + " in lab/bench/bench.json and " + PerformancePage.PAGES);
    }

    private int summary() {
        long missed = results.stream().mapToLong(BenchmarkResult::missed).sum();
        progress.step(results.size() + " benchmarks completed, " + missed + " targets missed"
                + (failures.isEmpty() ? "" : ", failed: " + String.join(", ", failures)));
        return failures.isEmpty() ? 0 : 1;
    }
}
