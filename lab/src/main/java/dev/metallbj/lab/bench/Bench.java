package dev.metallbj.lab.bench;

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
 * {@code make bench}: measures every figure one after the other, prints tables, writes {@code target/bench.json}.
 *
 * <p>Exit code: 0 everything was measured, whether limits were held or not; 1 something could not be measured; 2 wrong arguments. Numbers are
 * only worth something on a machine that does nothing else; the load average that is printed tells.
 */
public final class Bench {
    private static final List<Figure> FIGURES = List.of(
            Figure.quick("service", "one more Service, from create to status", 25, new OneMoreService()),
            Figure.quick(
                    "arp", "ARP: from the request on the client's interface to the answer on it", 15, new ArpLatency()),
            Figure.of(
                    "ndp",
                    "neighbour solicitations: from the question to the answer, as a program sees it",
                    new NdpLatency()),
            Figure.of("noise", "CPU of the speaker for 10,000 ARP requests that it does not answer", new ArpNoise()),
            Figure.of("answers", "ARP requests answered by one speaker, 32 under way at any time", new AnswerRate()),
            Figure.of(
                    "interfaces",
                    "a second interface: from the command that changes it to the first ARP answer on it",
                    new InterfaceChanges()),
            Figure.quick(
                    "footprint",
                    "memory and CPU of both programs, with 0, 1,300 and 10,000 Services",
                    90,
                    new Footprint()),
            Figure.of(
                    "starts",
                    "starts of both programs with 10,000 Services within 100m and 100 MiB",
                    new LimitedStarts()),
            Figure.of(
                    "limits",
                    "both programs within 100m and 100 MiB in " + Limits.USUAL + ", and with ten times as much",
                    new Limits()),
            Figure.of(
                    "rest",
                    "both programs at rest: one controller, three speakers that gossip, up to 10,000 Services",
                    new AtRest()),
            Figure.of(
                    "status-page",
                    "the controller with 10,000 Services within 100m and 100 MiB, while somebody looks at the status page",
                    new StatusPageCost()),
            Figure.of("heap", "heap that one more Service takes", new RetainedHeap()),
            Figure.quick("allocator", "the allocator alone: pairs of allocate and release", 15, new AllocatorSpeed()),
            Figure.of("planning", "deciding about all Services once, in memory", new PlanningSpeed()),
            Figure.quick("parts", "answers, elections and gossip, in memory", 35, new PartsSpeed()),
            Figure.of("assignment", "all Services at once: the controller against a plain loop", new ManyAssignments()),
            Figure.of("edits", "edits of pools, with 10,000 Services", new PoolEdits()),
            Figure.quick("requests", "requests to the API server for a Service, by kind", 35, new RequestsPerService()),
            Figure.of("gossip", "gossip at rest: cost of one speaker", new GossipCost()),
            Figure.of(
                    "scale", "one speaker of 100 with 10,000 Services: a node's death, rolling restarts", new Scale()),
            Figure.of("flags", "both programs with one JVM flag changed, no Services", new FlagGains()),
            Figure.quick(
                    "failover",
                    "outage after the announcing node's cable was pulled, by UDP probes every 5 ms, 3 nodes",
                    50,
                    new Failover()),
            Figure.of(
                    "failover-loaded",
                    "failover with 100m CPU, 1,300 Services and an ARP storm of 5,000/s foreign, 1,000/s announced",
                    new FailoverLoaded()),
            Figure.of(
                    "wire-check",
                    "outage after the announcing node's cable was pulled, with and without the wire check, in turns",
                    new WireCheckCost()),
            Figure.of(
                    "gossip-cut",
                    "gossip of the announcing node cut off, segment whole, by UDP and ARP probes every 5 ms",
                    new GossipCut()),
            Figure.of("planned", "planned moves: UDP every 5 ms, ARP every 2 ms", new PlannedMoves()),
            Figure.of(
                    "speaker-gone",
                    "the announcing node's speaker is replaced or dies, and the node lives: UDP and ARP every 5 ms",
                    new GoneSpeakers()),
            Figure.of("partition", "15 s of partition, one node | two nodes, healed", new HealedPartition()),
            Figure.of("pause", "the announcing speaker is stopped for 5 s and goes on", new PausedSpeaker()),
            Figure.of("start", "what a starting speaker says about the addresses of others", new StartingSpeaker()),
            Figure.of(
                    "bgp-outage",
                    "what a client behind a router loses, 54 UDP flows by ECMP over three nodes",
                    BgpOutages::measure),
            Figure.of("bgp-routes", "10,000 addresses to two routers: the speaker, and FRR", BgpManyRoutes::measure));

    private final Options options;
    private final Progress progress = new Progress(System.out);
    private final List<FigureResult> results = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private Bench(Options options) {
        this.options = options;
    }

    /** Runs it; see the class. */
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

    /** The whole of {@code make bench-quick}, in seconds. */
    static long quickSeconds() {
        return seconds(FIGURES);
    }

    /** Of all figures, in the order in which they are measured. */
    static List<String> names() {
        return FIGURES.stream().map(Figure::name).toList();
    }

    private int run() throws IOException {
        Instant begin = Instant.now();
        Machine machine = Machine.current();
        System.out.println(machine);
        List<Figure> chosen = FIGURES.stream().filter(options::wants).toList();
        progress.step(plan(chosen));
        Path json = ProjectFiles.root().resolve("target/bench.json");
        Files.deleteIfExists(json);
        for (int i = 0; i < chosen.size(); i++) {
            measure(chosen.get(i), (i + 1) + " of " + chosen.size());
            // Each time: what was measured so far survives the end of a run that takes more than an hour.
            JsonReport.write(json, machine, options.effort(), begin, results);
        }
        System.out.println("written: " + json);
        if (options.docs()) {
            publish(machine, begin);
        }
        return summary();
    }

    /** What comes, and how long it takes on an idle machine with two cores, where that is known. */
    private String plan(List<Figure> chosen) {
        String names = chosen.stream().map(Figure::name).collect(Collectors.joining(", "));
        if (options.effort() != Effort.QUICK
                || !chosen.stream().allMatch(figure -> figure.quickTime().isPresent())) {
            return chosen.size() + " figures: " + names;
        }
        return chosen.size() + " figures, about " + seconds(chosen) + " s: " + names;
    }

    private static long seconds(List<Figure> figures) {
        return figures.stream()
                .mapToLong(figure -> figure.quickTime().orElse(Duration.ZERO).toSeconds())
                .sum();
    }

    private void measure(Figure figure, String place) {
        long begin = System.nanoTime();
        Surroundings surroundings = Surroundings.look();
        progress.step(place + ", " + figure.name() + ": " + figure.title() + " (load average "
                + MarkdownTable.number(surroundings.load()) + ", pure work "
                + MarkdownTable.number(surroundings.pureWorkMillis()) + " ms" + estimate(figure) + ")");
        List<Row> rows = new ArrayList<>();
        try {
            figure.measurement().measure(options.effort(), progress, rows::add);
        } catch (RuntimeException e) {
            failures.add(figure.name());
            progress.step(figure.name() + " could not be measured: " + e.getMessage());
        }
        if (!rows.isEmpty()) {
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            results.add(new FigureResult(figure.name(), figure.title(), rows, surroundings, took));
            System.out.println("\n" + new MarkdownTable(rows).text());
        }
    }

    private String estimate(Figure figure) {
        return options.effort() == Effort.QUICK
                ? figure.quickTime()
                        .map(time -> ", about " + time.toSeconds() + " s")
                        .orElse("")
                : "";
    }

    private void publish(Machine machine, Instant begin) throws IOException {
        Path json = ProjectFiles.get("lab/bench/bench.json");
        Path page = ProjectFiles.get("docs/reference/performance.md");
        List<FigureResult> whole = results.stream()
                .filter(result -> !failures.contains(result.name()))
                .toList();
        JsonReport.write(json, machine, options.effort(), begin, whole);
        Files.writeString(page, PerformancePage.update(Files.readString(page), JsonReport.read(json)));
        System.out.println("published: lab/bench/bench.json, docs/reference/performance.md");
    }

    private int summary() {
        long missed = results.stream().mapToLong(FigureResult::missed).sum();
        progress.step(results.size() + " figures measured, " + missed + " limits missed"
                + (failures.isEmpty() ? "" : ", not measured: " + String.join(", ", failures)));
        return failures.isEmpty() ? 0 : 1;
    }
}
