package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.project.Release;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures what a client observes when an IP moves off a healthy node, for each possible cause, and when it moves back.
 */
public final class PlannedMoveBenchmark implements Measurement {
    private static final String EXCLUDE_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";
    private static final int MILLI_CPU = 100;
    private static final int OTHER_SERVICES = 1_300;
    /** Short enough to resolve an overlap of a few milliseconds between two nodes. */
    private static final Duration ARP_INTERVAL = Duration.ofMillis(2);
    /** Covers the delayed effects of a move. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(1_200);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (ProbedCluster cluster = ProbedCluster.start(ProbedCluster.Settings.DEFAULT, progress)) {
            Session session = new Session(cluster, effort.of(10, 3), progress, rows);
            LabNode owner = cluster.owner();
            session.moves(
                    "exclude label", () -> owner.label(EXCLUDE_LABEL, "true"), () -> owner.unlabel(EXCLUDE_LABEL));
            session.moves("cordon", () -> owner.setUnschedulable(true), () -> owner.setUnschedulable(false));
            session.moves("SIGTERM", () -> cluster.speaker(owner).stop(), () -> cluster.startSpeakerUntilReady(owner));
            setTrafficPolicy(cluster, "Local");
            List<LabNode> both = List.of(owner, cluster.successor());
            session.moves(
                    "endpoint removed, `Local`",
                    () -> setEndpoints(cluster, List.of(cluster.successor())),
                    () -> setEndpoints(cluster, both));
            setEndpoints(cluster, cluster.lab().nodes());
            setTrafficPolicy(cluster, "Cluster");
            session.drain(owner);
        }
        try (Run run = Run.begin()) {
            for (Build build : List.of(Build.current(), Build.release(Release.previous(), run))) {
                measureWithLimits(build, effort, progress, rows);
            }
        }
    }

    /** Repeats two moves with many Services and the common 100m CPU limit, which throttles both speakers. */
    private static void measureWithLimits(Build build, Effort effort, Progress progress, Consumer<Row> rows) {
        try (ProbedCluster cluster =
                ProbedCluster.start(build, new ProbedCluster.Settings(OTHER_SERVICES, MILLI_CPU), progress)) {
            Session session = new Session(cluster, effort.of(6, 3), progress, rows);
            LabNode owner = cluster.owner();
            String conditions = ", 100m, " + build.name();
            session.moves(
                    "exclude label" + conditions,
                    () -> owner.label(EXCLUDE_LABEL, "true"),
                    () -> owner.unlabel(EXCLUDE_LABEL));
            session.moves(
                    "SIGTERM" + conditions,
                    () -> cluster.speaker(owner).stop(),
                    () -> cluster.startSpeakerUntilReady(owner));
        }
    }

    private static void setEndpoints(ProbedCluster cluster, List<LabNode> nodes) {
        cluster.lab().endpoints().setReady(BenchLab.PROBED, ProbedCluster.SERVICE, nodes);
    }

    private static void setTrafficPolicy(ProbedCluster cluster, String policy) {
        cluster.lab()
                .kubernetes()
                .services()
                .inNamespace(BenchLab.PROBED)
                .withName(ProbedCluster.SERVICE)
                .edit(service -> new ServiceBuilder(service)
                        .editSpec()
                        .withExternalTrafficPolicy(policy)
                        .endSpec()
                        .build());
    }

    /** Runs the scenarios on one cluster, each with its own probes. */
    private record Session(ProbedCluster cluster, int runs, Progress progress, Consumer<Row> rows) {
        /** Measures the move that {@code away} causes, and the move back after {@code undo}. */
        void moves(String cause, Runnable away, Runnable undo) {
            progress.step(cause + ", " + runs + " round trips");
            MoveSamples leaving = new MoveSamples(progress);
            MoveSamples returning = new MoveSamples(progress);
            try (UdpProbe udp = cluster.probe();
                    ResolutionProbe arp = arpProbe()) {
                for (int i = 0; i < runs; i++) {
                    watch(udp, arp, leaving, () -> moveTo(udp, cluster.successor(), away));
                    // The controller would do this after a delay.
                    cluster.setHome(ProbedCluster.IP, cluster.successor());
                    watch(udp, arp, returning, () -> {
                        undo.run();
                        cluster.awaitMembers();
                        Await.pause(SETTLE_TIME);
                        moveTo(udp, cluster.owner(), () -> cluster.setHome(ProbedCluster.IP, cluster.owner()));
                    });
                }
            }
            printDroppedRequests();
            rows.accept(leaving.row(cause));
            rows.accept(returning.row(cause + ", reverted"));
        }

        /** Cordons the node, and then unplugs it for a while. The client must notice neither. */
        void drain(LabNode owner) {
            progress.step("cordon, then cable pulled, " + runs + " times");
            MoveSamples samples = new MoveSamples(progress);
            try (UdpProbe udp = cluster.probe();
                    ResolutionProbe arp = arpProbe()) {
                for (int i = 0; i < runs; i++) {
                    watch(udp, arp, samples, () -> {
                        moveTo(udp, cluster.successor(), () -> owner.setUnschedulable(true));
                        Await.pause(SETTLE_TIME);
                        owner.host().unplug();
                    });
                    owner.host().plugIn();
                    cluster.awaitMembers();
                    owner.setUnschedulable(false);
                    cluster.bringHome();
                    cluster.awaitResponses(udp, owner);
                }
            }
            printDroppedRequests();
            rows.accept(samples.row("cordon, then cable pulled"));
        }

        /** Prints the requests that speakers dropped deliberately, which happens on a busy machine. */
        private void printDroppedRequests() {
            progress.step("requests dropped by speakers so far: " + cluster.droppedRequests("fenced")
                    + " after a pause, " + cluster.droppedRequests("shed")
                    + " by load shedding");
        }

        private ResolutionProbe arpProbe() {
            return ResolutionProbe.start(cluster.lab().client(), ProbedCluster.IP, ARP_INTERVAL);
        }

        private void moveTo(UdpProbe udp, LabNode node, Runnable cause) {
            cause.run();
            cluster.awaitResponses(udp, node);
        }

        private static void watch(UdpProbe udp, ResolutionProbe arp, MoveSamples samples, Runnable move) {
            long begin = System.nanoTime();
            move.run();
            Await.pause(SETTLE_TIME);
            long end = System.nanoTime();
            samples.add(udp.settledReport().between(begin, end), arp.report().between(begin, end), begin);
        }
    }
}
