package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Whether both programs get ready with 10,000 Services within 100m of CPU and 100 MiB, each within limits of its own, time after time. They start at
 * the same time, as after a node's restart.
 */
final class LimitedStarts implements Measurement {
    private static final int SERVICES = 10_000;
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration PACE = Duration.ofSeconds(1);

    /** After that a speaker has written its statuses and Events, or is busy with it. */
    private static final Duration WATCHED = Duration.ofSeconds(15);

    private static final double MIB = 1 << 20;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Cgroup.unavailable().ifPresent(reason -> {
            throw new IllegalStateException("not measured within limits: " + reason);
        });
        int starts = effort.of(10, 2);
        try (Lab lab = BenchLab.start(NODES, BenchLab.LARGE_POOL, progress)) {
            LoopbackWebhook.withCertificate(lab);
            progress.step("creating " + SERVICES + " Services");
            int share = prepare(lab);
            Starts controllers = new Starts();
            Starts speakers = new Starts();
            for (int i = 0; i < starts; i++) {
                progress.step("start " + (i + 1) + " of " + starts);
                start(lab, i, share, controllers, speakers);
            }
            rows.accept(controllers.row("controller"));
            rows.accept(speakers.row("speaker, " + MarkdownTable.number(share) + " announced"));
        }
    }

    /** @return how many Services the first node announces */
    private static int prepare(Lab lab) {
        ManyServices.create(lab, SERVICES);
        Program controller = lab.startController();
        var addresses = AddressWatch.await(lab, ManyServices.NAMESPACE, SERVICES, PATIENCE);
        controller.stop();
        return Announced.share(lab.nodes().getFirst(), lab.nodes(), addresses.values());
    }

    private static void start(Lab lab, int number, int share, Starts controllers, Starts speakers) {
        Cgroup ofController = BenchLab.usersLimits(lab, "controller-" + number);
        Cgroup ofSpeaker = BenchLab.usersLimits(lab, "speaker-" + number);
        Node node = lab.nodes().getFirst();
        Program controller = lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.of(ofController));
        Program speaker = lab.startSpeaker(node, List.of(), Map.of(), Optional.of(ofSpeaker));
        long begin = System.nanoTime();
        Await.every(PACE, PATIENCE, () -> {
            boolean one = controllers.hasGotReady(controller, begin);
            boolean other = speakers.hasGotReady(speaker, begin);
            return one && other && Announced.count(speaker) == share;
        });
        Await.pause(WATCHED);
        controllers.end(controller, ofController);
        speakers.end(speaker, ofSpeaker);
    }

    /** Of one program. */
    private static final class Starts {
        private final List<Duration> ready = new ArrayList<>();
        private boolean thisOne;
        private int ended;
        private long kills;
        private double peak;

        /** Asks it until it says so for the first time since {@link #end}. */
        boolean hasGotReady(Program program, long begin) {
            if (!thisOne && program.process().isAlive() && program.isReady()) {
                thisOne = true;
                ready.add(Duration.ofNanos(System.nanoTime() - begin));
            }
            return thisOne;
        }

        void end(Program program, Cgroup limits) {
            thisOne = false;
            ended++;
            kills += limits.oomKills();
            peak = Math.max(peak, limits.memoryPeak() / MIB);
            if (program.process().isAlive()) {
                program.stop();
            }
        }

        Row row(String subject) {
            Samples samples = new Samples(ready);
            return Row.of(
                    subject,
                    Measure.of("starts", ended, ""),
                    Measure.of("never ready", ended - ready.size(), "").below(1),
                    Measure.of("OOM kills", (double) kills, "").below(1),
                    Measure.of("ready, median", samples.median() / 1_000, "s"),
                    Measure.of("ready, longest", samples.max() / 1_000, "s"),
                    Measure.of("cgroup peak, max", peak, "MiB"));
        }
    }
}
