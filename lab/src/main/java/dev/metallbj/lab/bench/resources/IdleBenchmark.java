package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.RequestCounts;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures the CPU and memory usage of an idle controller and three idle speakers, which only renew the Lease, gossip
 * and keep their watches open. Each of the {@link Build#compared} builds has its own cluster, and all run at the same time.
 */
public final class IdleBenchmark implements Measurement {
    private static final int TYPICAL_SERVICES = 1_300;
    private static final int FEW_SERVICES = 20;
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    /** The measurement starts this long after the last write. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(60);

    /** A speaker probes each new IP once, and the frame budget allows about two such probes per second. */
    private static final Duration CONFLICT_PROBE_TIME = Duration.ofMillis(500);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** What the components write in response to Services and at startup, as opposed to the periodic Lease renewals. */
    private static final List<String> WRITTEN_RESOURCES =
            List.of("services", "events", "servicel2statuses", "ipaddresspools", "configurationstates");

    /** High enough never to throttle a component. */
    private static final int MILLI_CPU = 2_000;

    private static final double MIB = 1 << 20;
    private static final Targets CONTROLLER = new Targets(0.2, 52);
    private static final Targets SPEAKER = new Targets(0.45, 58);
    private static final double THREADS_LIMIT = 33;

    /** The targets for CPU time, in seconds per minute, and anonymous memory, in MiB. */
    private record Targets(double cpu, double anonymous) {}

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Duration period = Duration.ofSeconds(effort.of(60, 30));
        try (Run run = Run.begin()) {
            List<Cluster> clusters = Build.compared(effort).stream()
                    .map(build -> start(build, run, progress))
                    .toList();
            for (int count : effort == Effort.FULL ? List.of(0, TYPICAL_SERVICES) : List.of(FEW_SERVICES)) {
                progress.step(count + " Services; waiting until nothing has been written for a minute");
                clusters.forEach(cluster -> cluster.services.grow(count));
                long probesEnd = System.nanoTime()
                        + CONFLICT_PROBE_TIME
                                .multipliedBy(count)
                                .dividedBy(NODES)
                                .toNanos();
                awaitQuiet(clusters);
                Await.pause(Duration.ofNanos(Math.max(0, probesEnd - System.nanoTime())));
                progress.step("measuring for " + period.toSeconds() + " s");
                clusters.forEach(cluster -> cluster.components.forEach(MeasuredComponent::begin));
                Await.pause(period);
                for (Cluster cluster : clusters) {
                    String suffix = String.format(Locale.ROOT, ", %,d Services, %s", count, cluster.build.name());
                    rows.accept(mean("controller" + suffix, cluster.components.subList(0, 1), period));
                    rows.accept(mean("speaker" + suffix, cluster.components.subList(1, 1 + NODES), period));
                }
            }
        }
    }

    private static Row mean(String subject, List<MeasuredComponent> components, Duration period) {
        List<List<Measure>> all =
                components.stream().map(one -> one.measure(period)).toList();
        List<Measure> means = new ArrayList<>();
        for (Measure first : all.getFirst()) {
            int column = means.size();
            double mean = all.stream()
                    .mapToDouble(measures -> measures.get(column).value())
                    .average()
                    .orElseThrow();
            means.add(new Measure(first.name(), mean, first.unit(), first.limit(), first.isMinimum()));
        }
        return new Row(subject, means);
    }

    private record Cluster(Build build, Lab lab, ManyServices services, List<MeasuredComponent> components) {}

    private static Cluster start(Build build, Run run, Progress progress) {
        Lab lab = BenchLab.startGossiping(Lab.builder().nodes(NODES).dist(build.dist()), progress);
        run.onClose(lab);
        LoopbackWebhook.withCertificate(lab);
        build.evictFromPageCache();
        List<MeasuredComponent> components = new ArrayList<>();
        Cgroup group = Cgroup.create(lab.run(), "controller", MILLI_CPU, BenchLab.USERS_MEMORY);
        components.add(new MeasuredComponent(
                lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.of(group)), group, CONTROLLER));
        for (LabNode node : lab.nodes()) {
            group = Cgroup.create(lab.run(), node.name(), MILLI_CPU, BenchLab.USERS_MEMORY);
            components.add(new MeasuredComponent(
                    lab.startSpeaker(node, List.of(), Map.of(), Optional.of(group)), group, SPEAKER));
        }
        components.forEach(one -> one.component.awaitReady(TIMEOUT));
        return new Cluster(build, lab, ManyServices.empty(lab), components);
    }

    /** Homes, statuses and Events are rate limited, so their writes continue after the last IP is assigned. */
    private static void awaitQuiet(List<Cluster> clusters) {
        long begin = System.nanoTime();
        long lastWrite = begin;
        long writes = writes(clusters);
        while (System.nanoTime() - lastWrite < QUIET_PERIOD.toNanos()) {
            if (lastWrite - begin > TIMEOUT.toNanos()) {
                throw new IllegalStateException("the components still write after " + TIMEOUT.toMinutes() + " min");
            }
            Await.pause(POLL_INTERVAL);
            long current = writes(clusters);
            if (current != writes) {
                writes = current;
                lastWrite = System.nanoTime();
            }
        }
    }

    private static long writes(List<Cluster> clusters) {
        return clusters.stream().mapToLong(cluster -> writes(cluster.lab)).sum();
    }

    private static long writes(Lab lab) {
        RequestCounts counts = lab.apiServer().requests();
        return WRITTEN_RESOURCES.stream()
                .mapToLong(resource -> counts.writes(resource, "") + counts.writes(resource, "status"))
                .sum();
    }

    /** A component and its resource usage at the start of the measurement. */
    private static final class MeasuredComponent {
        private final ComponentProcess component;
        private final Cgroup group;
        private final Targets targets;
        private Duration cpu = Duration.ZERO;
        private Map<Path, Long> waits = Map.of();

        MeasuredComponent(ComponentProcess component, Cgroup group, Targets targets) {
            this.component = component;
            this.group = group;
            this.targets = targets;
        }

        private long pid() {
            return component.process().pid();
        }

        void begin() {
            cpu = ProcessUsage.cpu(pid());
            waits = ProcessUsage.waits(pid());
        }

        List<Measure> measure(Duration period) {
            ProcessUsage usage = ProcessUsage.of(pid());
            double seconds = period.toNanos() / 1e9;
            return List.of(
                    Measure.of("CPU", usage.cpu().minus(cpu).toNanos() / 1e9 * 60 / seconds, "s/min")
                            .below(targets.cpu + 0.001),
                    Measure.of("wakeups", newWaits() / seconds, "1/s"),
                    Measure.of("working set", group.workingSet() / MIB, "MiB"),
                    Measure.of("anonymous", usage.anonymousBytes() / MIB, "MiB").below(targets.anonymous + 0.1),
                    Measure.of("threads", usage.threads(), "").below(THREADS_LIMIT));
        }

        private long newWaits() {
            return ProcessUsage.waits(pid()).entrySet().stream()
                    .mapToLong(one -> one.getValue() - waits.getOrDefault(one.getKey(), 0L))
                    .sum();
        }
    }
}
