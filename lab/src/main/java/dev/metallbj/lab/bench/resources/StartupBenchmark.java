package dev.metallbj.lab.bench.resources;

import dev.metallbj.election.NodeView;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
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
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.webhook.LoopbackWebhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Restarts the one of three speakers that announces all IPs, and the controller, with and without a 100m CPU limit. A
 * speaker is timed until it announces all IPs, and the controller until it has assigned an IP to a new Service. The
 * {@link Build#compared} builds start alternately in the same lab.
 */
public final class StartupBenchmark implements Measurement {
    private static final List<Integer> SIZES = List.of(20, 1_300);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        BenchLab.requireLimits();
        try (Lab lab = BenchLab.startGossiping(Lab.builder().nodes(3), progress)) {
            Starts starts = new Starts(lab, Build.compared(effort), progress);
            for (int size : SIZES.subList(0, effort.of(SIZES.size(), 1))) {
                starts.grow(size);
                String subject = ", " + MarkdownTable.number(size) + " Services";
                starts.compare("speaker" + subject, false, effort.of(3, 1), starts::speaker)
                        .forEach(rows);
                starts.compare("speaker" + subject + ", 100m", true, 1, starts::speaker)
                        .forEach(rows);
                starts.compare("controller" + subject, false, effort.of(3, 1), starts::controller)
                        .forEach(rows);
                starts.compare("controller" + subject + ", 100m", true, 1, starts::controller)
                        .forEach(rows);
            }
        }
    }

    /**
     * One start.
     *
     * @param working the time until all IPs are announced, or the new one is assigned
     * @param cpu the CPU time until then
     * @param ready the time until the component is both working and ready
     */
    private record Start(Duration working, Duration cpu, Duration ready) {}

    /** A cluster in which the controller and the first node's speaker are stopped between measurements. */
    private static final class Starts {
        private final Lab lab;
        private final Progress progress;
        private final List<Build> builds;
        private final ManyServices services;
        private int cgroups;

        Starts(Lab lab, List<Build> builds, Progress progress) {
            this.lab = lab;
            this.progress = progress;
            this.builds = builds;
            this.services = ManyServices.empty(lab);
            LoopbackWebhook.withCertificate(lab);
            for (LabNode node : lab.nodes().subList(1, lab.nodes().size())) {
                // Otherwise these nodes would keep the IPs, and the restarted speaker would announce nothing.
                node.label(NodeView.EXCLUDE_LABEL, "");
                lab.startSpeaker(node).awaitReady(TIMEOUT);
            }
        }

        void grow(int size) {
            progress.step("creating Services up to " + size);
            ComponentProcess speaker = lab.startSpeaker(lab.nodes().getFirst());
            services.grow(size);
            ComponentProcess controller = lab.startController();
            AnnouncementCounter.await(size, TIMEOUT, List.of(speaker));
            controller.stop();
            speaker.stop();
        }

        List<Row> compare(String subject, boolean isLimited, int rounds, BiFunction<Build, Cgroup, Start> start) {
            Map<Build, List<Start>> starts = new LinkedHashMap<>();
            for (int i = 0; i < rounds; i++) {
                progress.step(subject + ", round " + (i + 1) + " of " + rounds);
                for (Build build : builds) {
                    starts.computeIfAbsent(build, _ -> new ArrayList<>()).add(start.apply(build, newCgroup(isLimited)));
                }
            }
            return starts.entrySet().stream()
                    .map(each -> row(subject, each.getKey(), each.getValue()))
                    .toList();
        }

        private static Row row(String subject, Build build, List<Start> starts) {
            List<Measure> measures = new ArrayList<>(List.of(
                    Measure.of("CPU", median(starts, Start::cpu), "s"),
                    Measure.of("working", median(starts, Start::working), "s")));
            // MetalLB's readiness endpoint succeeds as soon as it listens.
            if (!build.isMetalLb()) {
                measures.add(Measure.of("ready", median(starts, Start::ready), "s"));
            }
            measures.add(Measure.of("runs", starts.size(), ""));
            return new Row(subject + ", " + build.name(), measures);
        }

        private static double median(List<Start> starts, Function<Start, Duration> value) {
            return new Samples(starts.stream().map(value).toList()).median() / 1_000;
        }

        /** Without a limit, the cgroup only counts the CPU time. */
        private Cgroup newCgroup(boolean isLimited) {
            Cgroup cgroup = BenchLab.typicalLimits(lab, "start-" + cgroups++);
            if (!isLimited) {
                cgroup.limitCpu(1_000 * Runtime.getRuntime().availableProcessors());
            }
            return cgroup;
        }

        Start speaker(Build build, Cgroup cgroup) {
            LabNode node = lab.nodes().getFirst();
            try (PacketCapture capture = lab.client().capture("arp")) {
                ComponentProcess speaker =
                        lab.startSpeaker(build.dist(), node, List.of(), Map.of(), Optional.of(cgroup));
                AnnouncedIps announced = new AnnouncedIps(capture, speaker);
                return time(
                        speaker,
                        cgroup,
                        () -> Await.require(
                                POLL_INTERVAL,
                                TIMEOUT,
                                () -> announced.count() == services.count(),
                                () -> announced.count() + " of " + services.count() + " IPs are announced"));
            }
        }

        Start controller(Build build, Cgroup cgroup) {
            services.grow(services.count() + 1);
            try (AddressWatch addresses = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE)) {
                ComponentProcess controller =
                        lab.startController(build.dist(), LoopbackWebhook.FLAGS, Map.of(), Optional.of(cgroup));
                return time(controller, cgroup, () -> addresses.requireCount(services.count(), TIMEOUT));
            }
        }

        /** Times a component that has just been started, and stops it. */
        private static Start time(ComponentProcess component, Cgroup cgroup, Runnable awaitWorking) {
            long begin = System.nanoTime();
            awaitWorking.run();
            Duration working = Duration.ofNanos(System.nanoTime() - begin);
            Duration cpu = cgroup.cpuTime();
            component.awaitReady(TIMEOUT);
            Start start = new Start(working, cpu, Duration.ofNanos(System.nanoTime() - begin));
            // A throttled controller could miss its deadline for releasing the Lease, and delay the next start.
            cgroup.limitCpu(1_000);
            component.stop();
            return start;
        }
    }
}
