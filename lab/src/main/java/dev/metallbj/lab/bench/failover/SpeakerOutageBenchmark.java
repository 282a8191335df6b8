package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Measures what a client observes when the announcing speaker is replaced or killed while its node stays up, in which
 * case the IP must not move. Also covers a node that fails while it has a stand-in, and a switch that drops the
 * stand-in's replies.
 */
public final class SpeakerOutageBenchmark implements Measurement {
    private static final int MILLI_CPU = 100;

    /** How long the node has no speaker, during a rolling update or after a crash. */
    private static final Duration DOWNTIME = Duration.ofSeconds(3);

    private static final int RUNS_BETWEEN_RESTARTS = 3;

    /** Covers the delayed effects of a speaker's start. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(1_200);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (ProbedCluster cluster = ProbedCluster.start(ProbedCluster.Settings.DEFAULT, progress)) {
            Session session = new Session(cluster, effort.of(10, 3), "", progress, rows);
            session.replaced();
            session.killed();
            session.standInBlocked();
            session.poweredOff();
        }
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(0, MILLI_CPU), progress)) {
            Session session = new Session(cluster, effort.of(6, 3), ", " + MILLI_CPU + "m", progress, rows);
            session.replaced();
            session.killed();
        }
    }

    /** Runs the scenarios on one cluster, each with its own probes. */
    private record Session(ProbedCluster cluster, int runs, String limits, Progress progress, Consumer<Row> rows) {
        void replaced() {
            AbsenceSamples samples = new AbsenceSamples(cluster.owner(), progress);
            watch("speaker replaced", samples, () -> {
                Lab lab = cluster.lab();
                cluster.owner().terminateSpeakerPod(lab.namespace());
                cluster.speaker(cluster.owner()).stop();
                Await.pause(DOWNTIME);
                cluster.startSpeakerUntilReady(cluster.owner());
            });
            rows.accept(samples.stayed("speaker replaced" + limits, 1));
        }

        void killed() {
            AbsenceSamples samples = new AbsenceSamples(cluster.owner(), progress);
            watch("speaker killed", samples, () -> {
                cluster.speaker(cluster.owner()).kill();
                Await.pause(DOWNTIME);
                cluster.startSpeakerUntilReady(cluster.owner());
            });
            rows.accept(samples.stayed("speaker killed" + limits, Measure.NO_LIMIT));
        }

        /**
         * Restarts the other speakers regularly, because the stand-in time limit applies to recent absences in total.
         */
        private void forgetAbsences(int run) {
            if (run % RUNS_BETWEEN_RESTARTS == 0) {
                cluster.lab().nodes().stream()
                        .filter(node -> !node.equals(cluster.owner()))
                        .forEach(this::restart);
            }
        }

        private void restart(LabNode node) {
            cluster.speaker(node).stop();
            cluster.startSpeakerUntilReady(node);
        }

        /** Kills the speaker, and then unplugs its node. */
        void poweredOff() {
            LabNode owner = cluster.owner();
            AbsenceSamples samples = new AbsenceSamples(owner, progress);
            for (int i = 0; i < runs; i++) {
                forgetAbsences(i);
                cluster.speaker(owner).kill();
                Await.pause(DOWNTIME);
                once(samples, () -> {
                    owner.host().unplug();
                    Await.pause(DOWNTIME);
                });
                owner.host().plugIn();
                cluster.startSpeakerUntilReady(cluster.owner());
                cluster.bringHome();
            }
            rows.accept(samples.moved("speaker killed, cable pulled 3 s later", Duration.ZERO));
        }

        /**
         * Makes the switch drop stand-in replies. Each run restarts all speakers, so that none has learned this yet.
         */
        void standInBlocked() {
            LabNode owner = cluster.owner();
            AbsenceSamples first = new AbsenceSamples(owner, progress);
            AbsenceSamples again = new AbsenceSamples(owner, progress);
            cluster.lab().segment().enableArpInspection();
            for (int i = 0; i < runs; i++) {
                cluster.lab().nodes().forEach(this::restart);
                for (AbsenceSamples samples : new AbsenceSamples[] {first, again}) {
                    cluster.bringHome();
                    once(samples, () -> {
                        cluster.speaker(owner).kill();
                        Await.pause(DOWNTIME);
                    });
                    cluster.startSpeakerUntilReady(cluster.owner());
                }
            }
            cluster.lab().segment().heal();
            cluster.bringHome();
            rows.accept(
                    first.moved("speaker killed, switch drops stand-in replies", AbsenceSamples.STAND_IN_ATTEMPT_TIME));
            rows.accept(again.moved("speaker killed again, same switch", Duration.ZERO));
        }

        private void watch(String what, AbsenceSamples samples, Runnable action) {
            progress.step(what + limits + ", " + runs + " times");
            for (int i = 0; i < runs; i++) {
                forgetAbsences(i);
                once(samples, action);
            }
        }

        private void once(AbsenceSamples samples, Runnable action) {
            try (UdpProbe udp = cluster.probe();
                    ResolutionProbe arp = ResolutionProbe.start(cluster.lab().client(), ProbedCluster.IP)) {
                long begin = System.nanoTime();
                action.run();
                Await.pause(SETTLE_TIME);
                long end = System.nanoTime();
                samples.add(
                        udp.settledReport().between(begin, end), arp.report().between(begin, end), begin);
            }
        }
    }
}
