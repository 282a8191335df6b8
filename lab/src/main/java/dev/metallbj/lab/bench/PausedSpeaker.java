package dev.metallbj.lab.bench;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.AnswerProbe;
import dev.metallbj.lab.probe.Frame;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.Wire;
import dev.metallbj.lab.program.Program;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The announcing speaker stands still for 5 s (SIGSTOP) and goes on (SIGCONT). Nobody stands in for it, so another node takes the address over: until
 * it is told to go back, the speaker must not answer for it.
 */
final class PausedSpeaker implements Measurement {
    private static final Duration STOPPED = Duration.ofSeconds(5);
    private static final Duration AFTERWARDS = Duration.ofSeconds(4);
    private static final ProbedCluster.Settings SETTINGS =
            ProbedCluster.Settings.NOTHING_ELSE.withSpeakerFlags("--stand-in=0");

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(10, 3);
        int foreign = 0;
        int lost = 0;
        List<Duration> away = new ArrayList<>();
        try (ProbedCluster cluster = ProbedCluster.start(SETTINGS, progress);
                UdpProbe udp = cluster.probe()) {
            progress.step(runs + " times");
            for (int i = 0; i < runs; i++) {
                long begin = System.nanoTime();
                Stop stop = Stop.of(cluster, progress);
                foreign += stop.foreignAnswers;
                away.add(stop.away);
                cluster.awaitAnswers(udp, cluster.owner());
                lost += udp.settledReport().between(begin, System.nanoTime()).lost();
            }
        }
        Samples taken = new Samples(away);
        rows.accept(Row.of(
                "SIGSTOP for 5 s, then SIGCONT",
                Measure.of("answers for what has moved", foreign, "").below(1),
                Measure.of("lost probes", lost, "").below(1),
                Measure.of("taken over after, median", taken.median(), "ms"),
                Measure.of("runs", taken.count(), "")));
    }

    /**
     * One of them.
     *
     * @param foreignAnswers of the stopped speaker after it went on, and before it was told to take the address back
     * @param away from the stop to the first claim of another node
     */
    private record Stop(int foreignAnswers, Duration away) {
        static Stop of(ProbedCluster cluster, Progress progress) {
            Node owner = cluster.owner();
            Program speaker = cluster.speaker(owner);
            MacAddress mac = MacAddress.parse(owner.host().addresses().mac());
            try (Wire wire = cluster.lab().client().capture("arp");
                    AnswerProbe probe = AnswerProbe.start(cluster.lab().client(), ProbedCluster.IP)) {
                long stopped = System.nanoTime();
                speaker.pause();
                long resumed;
                try {
                    Await.pause(STOPPED);
                    // As the controller does it after a while: in the first minutes of a cluster nodes take back what
                    // they had.
                    cluster.setHome(ProbedCluster.IP, cluster.successor());
                } finally {
                    resumed = System.nanoTime();
                    speaker.resume();
                }
                Await.pause(AFTERWARDS);
                List<Frame> frames = wire.frames();
                long end = System.nanoTime();
                cluster.bringHome();
                long taken = takeover(frames, stopped, mac);
                int foreign = (int) frames.stream()
                        .filter(frame -> frame.nanoTime() >= resumed)
                        .filter(frame -> isAnswer(frame, mac))
                        .count();
                if (foreign > 0) {
                    progress.step(foreign + " answers for what had moved; since SIGCONT "
                            + probe.report().between(resumed, end).story(resumed));
                }
                return new Stop(foreign, Duration.ofNanos(taken - stopped));
            }
        }

        /** The time of the first gratuitous frame for the address by another node than that with this MAC. */
        private static long takeover(List<Frame> frames, long since, MacAddress mac) {
            return frames.stream()
                    .filter(frame -> frame.nanoTime() >= since)
                    .filter(GratuitousArp.about(ProbedCluster.IP))
                    .filter(frame -> !frame.source().equals(mac))
                    .mapToLong(Frame::nanoTime)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no other node took over"));
        }

        private static boolean isAnswer(Frame frame, MacAddress mac) {
            IpAddress ip = IpAddress.parse(ProbedCluster.IP);
            return frame.arp()
                    .filter(arp -> arp.operation() == ArpView.REPLY
                            && arp.senderIp().equals(ip)
                            && arp.senderMac().equals(mac))
                    .isPresent();
        }
    }
}
