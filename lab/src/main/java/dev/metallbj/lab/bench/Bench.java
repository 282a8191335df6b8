package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.aging.AgingBenchmark;
import dev.metallbj.lab.bench.assignment.BacklogBenchmark;
import dev.metallbj.lab.bench.assignment.BulkAssignmentBenchmark;
import dev.metallbj.lab.bench.bgp.BgpOutageBenchmark;
import dev.metallbj.lab.bench.failover.FailoverTimeBenchmark;
import dev.metallbj.lab.bench.failover.FalseFailoverBenchmark;
import dev.metallbj.lab.bench.failover.FreezeBenchmark;
import dev.metallbj.lab.bench.failover.LargeGroupFailoverBenchmark;
import dev.metallbj.lab.bench.failover.LatencySpikeBenchmark;
import dev.metallbj.lab.bench.failover.LoadedFailoverBenchmark;
import dev.metallbj.lab.bench.failover.RepeatedFailoverBenchmark;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.reply.ArpLatencyBenchmark;
import dev.metallbj.lab.bench.resources.BurstBenchmark;
import dev.metallbj.lab.bench.resources.ClusterStartupBenchmark;
import dev.metallbj.lab.bench.resources.IdleBenchmark;
import dev.metallbj.lab.bench.resources.ResourceLimitsBenchmark;
import dev.metallbj.lab.bench.resources.RetainedHeapBenchmark;
import dev.metallbj.lab.bench.resources.StartupBenchmark;
import dev.metallbj.lab.bench.scale.ApiRequestsBenchmark;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Implements {@code make bench}: runs the benchmarks in sequence, prints tables and writes {@code target/bench.json}.
 *
 * <p>Exits with 0 if all benchmarks ran, even if they missed targets; with 1 if a benchmark failed; and with 2 for
 * invalid arguments. Results are meaningful only on an otherwise idle machine, so the load average is printed.
 */
public final class Bench {
    private static final List<BenchmarkDefinition> BENCHMARKS = List.of(
            new BenchmarkDefinition(
                    "arp", "ARP reply latency, measured on the client's interface", new ArpLatencyBenchmark()),
            new BenchmarkDefinition(
                    "startup",
                    "restarts with 20 and 1,300 Services, with and without a 100m limit",
                    new StartupBenchmark()),
            new BenchmarkDefinition(
                    "startup-cluster",
                    "a start of three speakers at once, with 1,000 Services and a 100m limit",
                    new ClusterStartupBenchmark()),
            new BenchmarkDefinition(
                    "limits",
                    "startup with uncached files, 100m and tight memory limits, with up to 10,000 Services",
                    new ResourceLimitsBenchmark(1)),
            new BenchmarkDefinition(
                    "limits-nodes",
                    "the same as limits, but with 1,000 nodes in the largest cluster",
                    new ResourceLimitsBenchmark(10)),
            new BenchmarkDefinition(
                    "rest", "idle CPU and memory of one controller and three speakers", new IdleBenchmark()),
            new BenchmarkDefinition(
                    "aged",
                    "memory, CPU time and pauses after long use, with 40 and 1,000 Services",
                    AgingBenchmark.withoutCpuLimit()),
            new BenchmarkDefinition(
                    "aged-throttled", "the same as aged, with BGP and a 100m limit", AgingBenchmark.withCpuLimit()),
            new BenchmarkDefinition(
                    "burst",
                    "CPU time and memory with 10,000 announced Services within 100Mi, and after deleting them",
                    new BurstBenchmark()),
            new BenchmarkDefinition("heap", "heap usage per Service", new RetainedHeapBenchmark()),
            new BenchmarkDefinition(
                    "assignment",
                    "bulk IP assignment, compared with a plain write loop",
                    new BulkAssignmentBenchmark()),
            new BenchmarkDefinition(
                    "backlog",
                    "a new Service's wait for its IP, and the cost of a crash, while 1,000 of 10,000 Services are unsatisfied",
                    new BacklogBenchmark()),
            new BenchmarkDefinition(
                    "requests", "API requests per Service, by verb and resource", new ApiRequestsBenchmark()),
            new BenchmarkDefinition(
                    "failover-repeated",
                    "repeated node failures on 3 and 8 nodes",
                    new RepeatedFailoverBenchmark(false)),
            new BenchmarkDefinition(
                    "failover-releases",
                    "repeated node failures on 3 and 8 nodes, compared with the previous release",
                    new RepeatedFailoverBenchmark(true)),
            new BenchmarkDefinition(
                    "failover-time",
                    "failover and idle CPU with the shortest failover time, compared with keepalived",
                    new FailoverTimeBenchmark()),
            new BenchmarkDefinition(
                    "failover-large",
                    "idle CPU and node failures with 16 speakers and 200 Services",
                    new LargeGroupFailoverBenchmark()),
            new BenchmarkDefinition("freeze", "false failovers when a node freezes repeatedly", new FreezeBenchmark()),
            new BenchmarkDefinition(
                    "latency", "false failovers caused by latency spikes on one node", new LatencySpikeBenchmark()),
            new BenchmarkDefinition(
                    "failover-idle",
                    "false failovers in an idle cluster with the shortest failover time",
                    FalseFailoverBenchmark::measureIdle),
            new BenchmarkDefinition(
                    "failover-loaded",
                    "failover with a 100m CPU limit, 1,300 Services and an ARP storm",
                    new LoadedFailoverBenchmark()),
            new BenchmarkDefinition(
                    "false-failover",
                    "IPs that move because of packet loss or busy CPUs",
                    new FalseFailoverBenchmark()),
            new BenchmarkDefinition(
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

    /** Returns the names of all benchmarks in execution order. */
    static List<String> names() {
        return BENCHMARKS.stream().map(BenchmarkDefinition::name).toList();
    }

    /** Returns the benchmarks to run. */
    static List<BenchmarkDefinition> select(Options options) {
        return BENCHMARKS.stream().filter(options::wants).toList();
    }

    private int run() throws IOException {
        List<BenchmarkDefinition> chosen = select(options);
        if (chosen.isEmpty()) {
            return 0;
        }
        Instant begin = Instant.now();
        Machine machine = Machine.current();
        System.out.println(machine);
        progress.step(chosen.size() + " benchmarks: "
                + chosen.stream().map(BenchmarkDefinition::name).collect(Collectors.joining(", ")));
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

    private void measure(BenchmarkDefinition benchmark, String place) {
        long begin = System.nanoTime();
        double load = Machine.load();
        progress.step(place + ", " + benchmark.name() + ": " + benchmark.title() + " (load average "
                + MarkdownTable.number(load) + ")");
        List<Row> rows = new ArrayList<>();
        try {
            benchmark.measurement().measure(options.effort(), progress, rows::add);
        } catch (RuntimeException e) {
            failures.add(benchmark.name());
            progress.step(benchmark.name() + " failed: " + e.getMessage());
        }
        if (!rows.isEmpty()) {
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            results.add(new BenchmarkResult(benchmark.name(), benchmark.title(), rows, load, took));
            System.out.println("\n" + new MarkdownTable(rows).text());
        }
    }

    private void publish(Machine machine, Instant begin) throws IOException {
        Path json = ProjectFiles.get("lab/bench/bench.json");
        List<BenchmarkResult> complete = results.stream()
                .filter(result -> PerformancePage.BENCHMARKS.contains(result.name()))
                .filter(result -> !failures.contains(result.name()))
                .toList();
        JsonReport.write(json, machine, options.effort(), begin, complete);
        Path page = ProjectFiles.get(PerformancePage.PAGE);
        Files.writeString(page, PerformancePage.update(Files.readString(page), JsonReport.read(json)));
        List<String> names = complete.stream().map(BenchmarkResult::name).toList();
        System.out.println("published " + names + " in lab/bench/bench.json and " + PerformancePage.PAGE);
    }

    private int summary() {
        long missed = results.stream().mapToLong(BenchmarkResult::missed).sum();
        progress.step(results.size() + " benchmarks completed, " + missed + " targets missed"
                + (failures.isEmpty() ? "" : ", failed: " + String.join(", ", failures)));
        return failures.isEmpty() ? 0 : 1;
    }
}
