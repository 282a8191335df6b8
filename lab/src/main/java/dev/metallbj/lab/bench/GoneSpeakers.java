package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.AnswerProbe;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * What a client notices when the speaker of the announcing node is replaced or dies while the node lives: the address must stay where it is. And when the node dies
 * while another speaker answers in its name, or a switch does not let it.
 */
final class GoneSpeakers implements Measurement {
    private static final int MILLI_CPU = 100;

    /** Between the two Pods of a rolling update, and until a speaker that died is started again. */
    private static final Duration GONE = Duration.ofSeconds(3);

    private static final int REMEMBERED = 3;

    /** For whatever a start still causes. */
    private static final Duration AFTERWARDS = Duration.ofMillis(1_200);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (ProbedCluster cluster = ProbedCluster.start(ProbedCluster.Settings.NOTHING_ELSE, progress)) {
            Session session = new Session(cluster, effort.of(10, 3), "", progress, rows);
            session.replaced();
            session.killed();
            session.forbidden();
            session.poweredOff();
        }
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(0, MILLI_CPU), progress)) {
            Session session = new Session(cluster, effort.of(6, 3), ", " + MILLI_CPU + "m", progress, rows);
            session.replaced();
            session.killed();
        }
    }

    /** Of one cluster; each kind has probes of its own. */
    private record Session(ProbedCluster cluster, int runs, String limits, Progress progress, Consumer<Row> rows) {
        void replaced() {
            AbsenceSamples samples = new AbsenceSamples(cluster.owner(), progress);
            watch("speaker replaced", samples, () -> {
                Lab lab = cluster.lab();
                cluster.owner().endSpeakerPod(lab.namespace());
                cluster.speaker(cluster.owner()).stop();
                Await.pause(GONE);
                cluster.startSpeakerUntilReady(cluster.owner());
            });
            rows.accept(samples.stayed("speaker replaced" + limits, 1));
        }

        void killed() {
            AbsenceSamples samples = new AbsenceSamples(cluster.owner(), progress);
            watch("speaker killed", samples, () -> {
                cluster.speaker(cluster.owner()).kill();
                Await.pause(GONE);
                cluster.startSpeakerUntilReady(cluster.owner());
            });
            rows.accept(samples.stayed("speaker killed" + limits, Measure.NO_LIMIT));
        }

        /** The time for which a speaker is stood in for is that of several absences together: those who remember are replaced. */
        private void forgetAbsences(int run) {
            if (run % REMEMBERED == 0) {
                cluster.lab().nodes().stream()
                        .filter(node -> !node.equals(cluster.owner()))
                        .forEach(this::restart);
            }
        }

        private void restart(Node node) {
            cluster.speaker(node).stop();
            cluster.startSpeakerUntilReady(node);
        }

        /** The speaker first, and then the node. */
        void poweredOff() {
            Node owner = cluster.owner();
            AbsenceSamples samples = new AbsenceSamples(owner, progress);
            for (int i = 0; i < runs; i++) {
                forgetAbsences(i);
                cluster.speaker(owner).kill();
                Await.pause(GONE);
                once(samples, () -> {
                    owner.host().unplug();
                    Await.pause(GONE);
                });
                owner.host().plugIn();
                cluster.startSpeakerUntilReady(cluster.owner());
                cluster.bringHome();
            }
            rows.accept(samples.moved("speaker killed, cable pulled 3 s later", Duration.ZERO));
        }

        /** Each time a speaker that has not tried it yet: all are new. */
        void forbidden() {
            Node owner = cluster.owner();
            AbsenceSamples first = new AbsenceSamples(owner, progress);
            AbsenceSamples again = new AbsenceSamples(owner, progress);
            cluster.lab().segment().inspectAnswers();
            for (int i = 0; i < runs; i++) {
                cluster.lab().nodes().forEach(this::restart);
                for (AbsenceSamples samples : new AbsenceSamples[] {first, again}) {
                    cluster.bringHome();
                    once(samples, () -> {
                        cluster.speaker(owner).kill();
                        Await.pause(GONE);
                    });
                    cluster.startSpeakerUntilReady(cluster.owner());
                }
            }
            cluster.lab().segment().heal();
            cluster.bringHome();
            rows.accept(first.moved("speaker killed, switch drops stand-in replies", AbsenceSamples.IN_VAIN));
            rows.accept(again.moved("speaker killed again, same switch", Duration.ZERO));
        }

        private void watch(String what, AbsenceSamples samples, Runnable deed) {
            progress.step(what + limits + ", " + runs + " times");
            for (int i = 0; i < runs; i++) {
                forgetAbsences(i);
                once(samples, deed);
            }
        }

        private void once(AbsenceSamples samples, Runnable deed) {
            try (UdpProbe udp = cluster.probe();
                    AnswerProbe arp = AnswerProbe.start(cluster.lab().client(), ProbedCluster.IP)) {
                long begin = System.nanoTime();
                deed.run();
                Await.pause(AFTERWARDS);
                long end = System.nanoTime();
                samples.add(
                        udp.settledReport().between(begin, end), arp.report().between(begin, end), begin);
            }
        }
    }
}
