package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks that both components become ready on every start with 10,000 Services, each limited to 100m and 100Mi. They
 * start simultaneously, as after a node reboot.
 */
public final class RepeatedStartBenchmark implements Measurement {
    private static final int SERVICES = 10_000;
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** By then a speaker has written its statuses and Events, or is writing them. */
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(15);

    private static final double MIB = 1 << 20;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Cgroup.unavailable().ifPresent(reason -> {
            throw new IllegalStateException("cannot apply resource limits: " + reason);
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

    /** Creates the Services, and returns how many of them the first node announces. */
    private static int prepare(Lab lab) {
        ManyServices.create(lab, SERVICES);
        ComponentProcess controller = lab.startController();
        var addresses = AddressWatch.await(lab, ManyServices.NAMESPACE, SERVICES, TIMEOUT);
        controller.stop();
        return AnnouncementCounter.share(lab.nodes().getFirst(), lab.nodes(), addresses.values());
    }

    private static void start(Lab lab, int number, int share, Starts controllers, Starts speakers) {
        Cgroup controllerLimits = BenchLab.typicalLimits(lab, "controller-" + number);
        Cgroup speakerLimits = BenchLab.typicalLimits(lab, "speaker-" + number);
        LabNode node = lab.nodes().getFirst();
        ComponentProcess controller =
                lab.startController(LoopbackWebhook.FLAGS, Map.of(), Optional.of(controllerLimits));
        ComponentProcess speaker = lab.startSpeaker(node, List.of(), Map.of(), Optional.of(speakerLimits));
        long begin = System.nanoTime();
        Await.every(POLL_INTERVAL, TIMEOUT, () -> {
            boolean one = controllers.pollReady(controller, begin);
            boolean other = speakers.pollReady(speaker, begin);
            return one && other && AnnouncementCounter.count(speaker) == share;
        });
        Await.pause(OBSERVATION_TIME);
        controllers.end(controller, controllerLimits);
        speakers.end(speaker, speakerLimits);
    }

    /** The statistics of one component over all starts. */
    private static final class Starts {
        private final List<Duration> ready = new ArrayList<>();
        private boolean becameReady;
        private int ended;
        private long kills;
        private double peak;

        /** Polls readiness until the component is ready for the first time since {@link #end}. */
        boolean pollReady(ComponentProcess component, long begin) {
            if (!becameReady && component.process().isAlive() && component.isReady()) {
                becameReady = true;
                ready.add(Duration.ofNanos(System.nanoTime() - begin));
            }
            return becameReady;
        }

        void end(ComponentProcess component, Cgroup limits) {
            becameReady = false;
            ended++;
            kills += limits.oomKills();
            peak = Math.max(peak, limits.memoryPeak() / MIB);
            if (component.process().isAlive()) {
                component.stop();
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
