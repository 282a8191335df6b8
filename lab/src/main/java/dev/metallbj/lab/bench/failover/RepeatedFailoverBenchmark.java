package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Measures the outage when the announcing node loses power and then reboots, again and again, so that the node that
 * takes over may have only just started. Compares this build with earlier releases.
 *
 * <p>Each build has its own cluster, and the clusters fail in turn. Background load therefore affects all builds alike,
 * and a restarted speaker has a few seconds to settle while the other clusters are measured.
 */
public final class RepeatedFailoverBenchmark implements Measurement {
    /** The commits of earlier releases. */
    private static final List<String> RELEASES = List.of("65ebaca", Build.PREVIOUS_RELEASE);

    private static final List<Integer> CLUSTER_SIZES = List.of(3, 8);
    private static final double MEDIAN_LIMIT_MILLIS = 340;
    private static final double LONGEST_LIMIT_MILLIS = 450;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Run run = Run.begin()) {
            List<Build> builds = new ArrayList<>(List.of(Build.current()));
            RELEASES.forEach(commit -> builds.add(Build.release(commit, run)));
            for (int nodes : CLUSTER_SIZES) {
                compare(builds, nodes, effort.of(40, 8), progress, rows);
            }
        }
    }

    private static void compare(List<Build> builds, int nodes, int runs, Progress progress, Consumer<Row> rows) {
        Map<Build, FailingCluster> clusters = new LinkedHashMap<>();
        try (Run run = Run.begin()) {
            builds.forEach(build -> {
                progress.step("starting " + build.name() + " on " + nodes + " nodes");
                Lab lab = BenchLab.startProbed(Lab.builder().nodes(nodes).dist(build.dist()), progress);
                run.onClose(lab);
                clusters.put(build, new FailingCluster(lab));
            });
            progress.step(runs + " failures in each cluster");
            for (int i = 0; i < runs; i++) {
                clusters.values().forEach(FailingCluster::failAndReboot);
            }
        }
        clusters.forEach((build, cluster) -> rows.accept(
                row(nodes + " nodes, " + build.name(), new Samples(cluster.outages), build.equals(Build.current()))));
    }

    private static Row row(String subject, Samples outages, boolean hasLimits) {
        return Row.of(
                subject,
                Measure.of("shortest", outages.min(), "ms"),
                Measure.of("p50", outages.median(), "ms").below(hasLimits ? MEDIAN_LIMIT_MILLIS : Measure.NO_LIMIT),
                Measure.of("longest", outages.max(), "ms").below(hasLimits ? LONGEST_LIMIT_MILLIS : Measure.NO_LIMIT),
                Measure.of("runs", outages.count(), ""));
    }

    /** A controller, a speaker on each node, and one Service that a client uses every 5 ms. */
    private static final class FailingCluster {
        private static final Duration TIMEOUT = ProbedCluster.RECOVERY_TIMEOUT;
        private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
        private static final int RESPONSES_IN_A_ROW = 20;

        /** A random delay of up to this keeps the failure from being in phase with gossip's timers. */
        private static final int JITTER_MILLIS = 160;

        private final Lab lab;
        private final Map<LabNode, ComponentProcess> speakers = new HashMap<>();
        private final UdpProbe probe;
        private final Random random = new Random(4);
        private final List<Duration> outages = new ArrayList<>();

        FailingCluster(Lab lab) {
            this.lab = lab;
            lab.startController();
            lab.nodes().forEach(node -> speakers.put(node, lab.startSpeaker(node)));
            ProbedCluster.createService(lab);
            speakers.values().forEach(speaker -> speaker.awaitReady(TIMEOUT));
            Await.require(
                    Duration.ofMillis(250),
                    TIMEOUT,
                    () -> speakers.values().stream().allMatch(speaker -> speaker.members("alive") == speakers.size()),
                    () -> "the speakers have not all joined the gossip group");
            probe = UdpProbe.start(lab.client(), ProbedCluster.IP, ProbedCluster.PORT);
            lab.run().onClose(probe);
        }

        void failAndReboot() {
            long start = System.nanoTime();
            LabNode owner = awaitServer(lab.nodes());
            Await.pause(Duration.ofMillis(random.nextInt(JITTER_MILLIS)));
            long lastServed =
                    Math.max(start, System.nanoTime() - Duration.ofMillis(50).toNanos());
            owner.host().unplug();
            awaitServer(lab.nodes().stream().filter(node -> !node.equals(owner)).toList());
            outages.add(probe.report()
                    .between(lastServed, System.nanoTime())
                    .longestOutage()
                    .orElseThrow(() -> new IllegalStateException("no datagram was lost when " + owner + " failed"))
                    .duration());
            Objects.requireNonNull(speakers.get(owner)).kill();
            owner.host().plugIn();
            ComponentProcess restarted = lab.startSpeaker(owner);
            speakers.put(owner, restarted);
            restarted.awaitReady(TIMEOUT);
            // Keeps the end of the restart from competing for the CPU with the next cluster's failover.
            Await.pause(Duration.ofMillis(300));
        }

        /** Waits until one of these nodes serves the client steadily, and returns it. */
        private LabNode awaitServer(List<LabNode> candidates) {
            long start = System.nanoTime();
            while (System.nanoTime() - start < TIMEOUT.toNanos()) {
                for (LabNode node : candidates) {
                    if (probe.awaitResponses(node.name(), start, RESPONSES_IN_A_ROW, Duration.ZERO)) {
                        return node;
                    }
                }
                Await.pause(POLL_INTERVAL);
            }
            throw new IllegalStateException(ProbedCluster.IP + " is not served by any of " + candidates);
        }
    }
}
