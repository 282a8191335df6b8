package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What both programs cost while nothing happens, as {@code kubectl top} and the power meter show it: renewals of the Lease, gossip of three speakers, watches.
 */
final class AtRest implements Measurement {
    /** Memory has its limits up to this many Services. */
    private static final int USUAL = 1_300;

    private static final int MANY = 10_000;
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    /** Twice this time passes between the last change and the watch. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    /** More than they can use. */
    private static final int MILLI_CPU = 2_000;

    private static final long MEMORY = 100L << 20;
    private static final double MIB = 1 << 20;
    private static final Limits CONTROLLER = new Limits(0.2, 52);
    private static final Limits SPEAKER = new Limits(0.3, 58);
    private static final double THREADS_LIMIT = 33;

    /** What is wanted: CPU in seconds a minute, memory in MiB. */
    private record Limits(double cpu, double anonymous) {}

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Duration watched = Duration.ofSeconds(effort.of(60, 30));
        // Pages count for the first who reads them, as on a node where the image is new.
        Commands.run(
                "find",
                "-L",
                ProjectFiles.dist().toString(),
                "-type",
                "f",
                "-exec",
                "dd",
                "if={}",
                "iflag=nocache",
                "count=0",
                "status=none",
                ";");
        try (Lab lab = BenchLab.startGossiping(NODES, progress)) {
            LoopbackWebhook.withCertificate(lab);
            ManyServices services = ManyServices.none(lab);
            List<Watched> programs = new ArrayList<>();
            Cgroup group = Cgroup.create(lab.run(), "controller", MILLI_CPU, MEMORY);
            programs.add(new Watched(
                    "controller",
                    lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.of(group)),
                    group,
                    CONTROLLER));
            for (Node node : lab.nodes()) {
                group = Cgroup.create(lab.run(), node.name(), MILLI_CPU, MEMORY);
                programs.add(new Watched(
                        "speaker " + programs.size(),
                        lab.startSpeaker(node, List.of(), Map.of(), Optional.of(group)),
                        group,
                        SPEAKER));
            }
            programs.forEach(one -> one.program.awaitReady(PATIENCE));
            for (int count : List.of(0, USUAL, MANY).subList(0, effort.of(3, 2))) {
                progress.step(count + " Services; waiting until nothing has been written for a minute");
                services.grow(count);
                Await.settled(QUIET, PATIENCE, () -> writes(lab));
                Await.pause(QUIET);
                progress.step("watching for " + watched.toSeconds() + " s");
                programs.forEach(Watched::begin);
                Await.pause(watched);
                programs.forEach(one -> rows.accept(one.row(count, watched)));
            }
        }
    }

    /** Homes, statuses and Events are paced, and go on for minutes after the last address was given. */
    private static long writes(Lab lab) {
        return Stream.of(Program.Kind.values())
                .flatMap(kind -> lab.apiServer().audit(lab.user(kind)).stream())
                .filter(request -> Set.of("create", "patch", "delete").contains(request.verb())
                        && !request.resource().equals("leases"))
                .count();
    }

    /** One program, and what it had used when the watch began. */
    private static final class Watched {
        private final String subject;
        private final Program program;
        private final Cgroup group;
        private final Limits limits;
        private Duration cpu = Duration.ZERO;
        private Map<Path, Long> waits = Map.of();

        Watched(String subject, Program program, Cgroup group, Limits limits) {
            this.subject = subject;
            this.program = program;
            this.group = group;
            this.limits = limits;
        }

        private long pid() {
            return program.process().pid();
        }

        void begin() {
            cpu = ProcessUsage.cpu(pid());
            waits = ProcessUsage.waits(pid());
        }

        Row row(int services, Duration watched) {
            ProcessUsage usage = ProcessUsage.of(pid());
            double seconds = watched.toNanos() / 1e9;
            return Row.of(
                    String.format(Locale.ROOT, "%s, %,d Services", subject, services),
                    Measure.of("CPU", usage.cpu().minus(cpu).toNanos() / 1e9 * 60 / seconds, "s/min")
                            .below(limits.cpu + 0.001),
                    Measure.of("wakeups", newWaits() / seconds, "1/s"),
                    Measure.of("working set", group.workingSet() / MIB, "MiB"),
                    Measure.of("anonymous", usage.anonymousBytes() / MIB, "MiB")
                            .below(services <= USUAL ? limits.anonymous + 0.1 : Measure.NO_LIMIT),
                    Measure.of("threads", usage.threads(), "").below(THREADS_LIMIT));
        }

        private long newWaits() {
            return ProcessUsage.waits(pid()).entrySet().stream()
                    .mapToLong(one -> one.getValue() - waits.getOrDefault(one.getKey(), 0L))
                    .sum();
        }
    }
}
