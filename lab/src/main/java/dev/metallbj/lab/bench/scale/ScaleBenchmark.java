package dev.metallbj.lab.bench.scale;

import dev.metallbj.lab.apiserver.RequestKinds;
import dev.metallbj.lab.bench.fixture.GratuitousArpRecorder;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Measures one speaker's API requests and frames in a cluster of 100 nodes and 10,000 Services, when a node fails, when
 * all other speakers restart one by one, and when it restarts itself.
 */
public final class ScaleBenchmark implements Measurement {
    private static final int NODES = 100;
    private static final int MOVING = 100;
    private static final double MIB = 1 << 20;

    /** Delete and create the ServiceL2Status, write its status and an Event, plus one list per batch of 25. */
    private static final double REQUESTS_PER_MOVE = 4.2;

    private static final double FIRST_ROUND_MILLIS = 150;

    /** The rate limit is 500 frames per second, and a delayed sender catches up on a few. */
    private static final double MAX_FRAMES_PER_SECOND = 515;

    /** The requests of a takeover, plus the deletion when the Service moves back. */
    private static final double REQUESTS_PER_ROUND_TRIP = 6.2;

    private static final Duration BURST_TIME = Duration.ofSeconds(7);
    private static final Duration DOWNTIME = Duration.ofMillis(1_500);
    private static final Duration READY_TIME = Duration.ofMillis(1_500);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int services = effort.of(10_000, 2_000);
        try (ScaleCluster cluster = ScaleCluster.start(services, NODES, MOVING, progress)) {
            cluster.awaitQuiet();
            for (int run = 1; run <= effort.of(5, 2); run++) {
                progress.step("the twin node fails, run " + run);
                rows.accept(measureFailure(cluster, run));
                progress.step("the twin node rejoins");
                rows.accept(measureRejoin(cluster, run));
            }
            rows.accept(othersRestarted(cluster, effort.of(NODES - 1, 20), progress));
            progress.step("restarting the measured speaker");
            rows.accept(restarted(cluster));
            rows.accept(footprint(cluster));
        }
    }

    private static Row measureFailure(ScaleCluster cluster, int run) {
        cluster.writeStatusesOfTwin();
        RequestKinds before = cluster.awaitQuiet();
        Set<String> gone = Set.of(cluster.twin().name());
        Set<String> moved = new HashSet<>(cluster.share(gone));
        moved.removeAll(cluster.share(Set.of()));
        int lines = cluster.speaker().log().size();
        try (GratuitousArpRecorder claims = new GratuitousArpRecorder(cluster.lab(), moved)) {
            long cut = System.nanoTime();
            cluster.gossipOnlyNodes().cut(cluster.twin());
            LogLine decision = cluster.speaker()
                    .awaitLog(
                            lines, line -> line.reportsDeathOf(cluster.twin().name()), ProbedCluster.RECOVERY_TIMEOUT);
            cluster.awaitShare(gone);
            Await.pause(BURST_TIME);
            List<Measure> measures = new ArrayList<>();
            measures.add(Measure.of("declared dead after", (decision.nanoTime() - cut) / 1e6, "ms"));
            measures.addAll(claims.measures(decision.nanoTime(), FIRST_ROUND_MILLIS));
            measures.add(claims.peakRateAfterFirstRound().below(MAX_FRAMES_PER_SECOND));
            measures.add(claims.forOthers().below(1));
            measures.addAll(requests(cluster.awaitQuiet().since(before), moved.size(), REQUESTS_PER_MOVE));
            return new Row("a node dies, " + run + ".", measures);
        }
    }

    private static Row measureRejoin(ScaleCluster cluster, int run) {
        RequestKinds before = cluster.awaitQuiet();
        Set<String> moved = new HashSet<>(cluster.share(Set.of(cluster.twin().name())));
        moved.removeAll(cluster.share(Set.of()));
        cluster.gossipOnlyNodes().start(cluster.twin());
        cluster.awaitShare(Set.of());
        return new Row(
                "and comes back, " + run + ".",
                requests(cluster.awaitQuiet().since(before), moved.size(), 1 + REQUESTS_PER_MOVE / 100));
    }

    private static Row othersRestarted(ScaleCluster cluster, int count, Progress progress) {
        progress.step("restarting " + count + " other speakers one by one");
        RequestKinds before = cluster.awaitQuiet();
        Duration cpu = cpu(cluster);
        int moved = 0;
        for (LabNode node : cluster.gossipOnlyNodes().nodes().subList(0, count)) {
            moved += cluster.share(Set.of(node.name())).size()
                    - cluster.share(Set.of()).size();
            restart(cluster, node);
        }
        cluster.awaitShare(Set.of());
        double cpuSeconds = cpu(cluster).minus(cpu).toNanos() / 1e9;
        List<Measure> measures =
                new ArrayList<>(requests(cluster.awaitQuiet().since(before), moved, REQUESTS_PER_ROUND_TRIP));
        measures.add(Measure.of("CPU", cpuSeconds, "s"));
        return new Row(count + " others restarted", measures);
    }

    /** Restarts a speaker and pauses, like a DaemonSet that waits for each Pod to be ready. */
    private static void restart(ScaleCluster cluster, LabNode node) {
        try {
            cluster.gossipOnlyNodes().stop(node);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + node + " was restarted", e);
        }
        Await.pause(DOWNTIME);
        cluster.gossipOnlyNodes().restart(node);
        Await.pause(READY_TIME);
    }

    private static Row restarted(ScaleCluster cluster) {
        RequestKinds before = cluster.awaitQuiet();
        cluster.speaker().stop();
        cluster.startSpeaker();
        int share = cluster.share(Set.of()).size();
        return new Row(
                "itself restarted", requests(cluster.awaitQuiet().since(before), share, REQUESTS_PER_ROUND_TRIP));
    }

    /** Returns the request counts by kind, and the total per moved Service. */
    private static List<Measure> requests(RequestKinds kinds, int moved, double limit) {
        int deleted = kinds.count("delete", "servicel2statuses");
        int made = kinds.count("create", "servicel2statuses");
        int written = kinds.count("patch", "servicel2statuses/status");
        int events = kinds.count("create", "events") + kinds.count("patch", "events");
        int listed = kinds.count("list", "servicel2statuses");
        int owned = kinds.count("patch", "servicel2statuses");
        return List.of(
                Measure.of("moved", moved, ""),
                Measure.of("requests", kinds.total(), ""),
                Measure.of("requests each", (double) kinds.total() / moved, "").below(limit + 0.001),
                Measure.of("statuses deleted", deleted, ""),
                Measure.of("made", made, ""),
                Measure.of("written", written, ""),
                Measure.of("Events", events, ""),
                Measure.of("lists", listed, ""),
                Measure.of("owners written", owned, ""),
                Measure.of("other", kinds.total() - deleted - made - written - events - listed - owned, ""));
    }

    private static Row footprint(ScaleCluster cluster) {
        ProcessUsage usage = ProcessUsage.of(cluster.speaker().process().pid());
        return Row.of(
                "its memory",
                Measure.of("RSS", usage.residentBytes() / MIB, "MiB"),
                Measure.of("anonymous", usage.anonymousBytes() / MIB, "MiB"));
    }

    private static Duration cpu(ScaleCluster cluster) {
        return ProcessUsage.cpu(cluster.speaker().process().pid());
    }
}
