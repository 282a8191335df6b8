package dev.metallbj.lab.bench.failover;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Pauses the announcing speaker for 5 s with SIGSTOP and SIGCONT. Stand-ins are disabled, so another node takes over
 * the IP. The resumed speaker must not reply for the IP until it is moved back.
 */
public final class PausedSpeakerBenchmark implements Measurement {
    private static final Duration PAUSE_TIME = Duration.ofSeconds(5);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(4);
    private static final ProbedCluster.Settings SETTINGS =
            ProbedCluster.Settings.DEFAULT.withSpeakerFlags("--stand-in=0");

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(10, 3);
        int foreign = 0;
        int lost = 0;
        List<Duration> takeoverTime = new ArrayList<>();
        try (ProbedCluster cluster = ProbedCluster.start(SETTINGS, progress);
                UdpProbe udp = cluster.probe()) {
            progress.step(runs + " times");
            for (int i = 0; i < runs; i++) {
                long begin = System.nanoTime();
                Stop stop = Stop.of(cluster, progress);
                foreign += stop.staleReplies;
                takeoverTime.add(stop.takeoverTime);
                cluster.awaitResponses(udp, cluster.owner());
                lost += udp.settledReport().between(begin, System.nanoTime()).lost();
            }
        }
        Samples taken = new Samples(takeoverTime);
        rows.accept(Row.of(
                "SIGSTOP for 5 s, then SIGCONT",
                Measure.of("answers for what has moved", foreign, "").below(1),
                Measure.of("lost probes", lost, "").below(1),
                Measure.of("taken over after, median", taken.median(), "ms"),
                Measure.of("runs", taken.count(), "")));
    }

    /**
     * The result of one pause.
     *
     * @param staleReplies the speaker's replies after it resumed and before the IP was moved back
     * @param takeoverTime the time from SIGSTOP to another node's first gratuitous ARP
     */
    private record Stop(int staleReplies, Duration takeoverTime) {
        static Stop of(ProbedCluster cluster, Progress progress) {
            LabNode owner = cluster.owner();
            ComponentProcess speaker = cluster.speaker(owner);
            MacAddress mac = MacAddress.parse(owner.host().addresses().mac());
            try (PacketCapture wire = cluster.lab().client().capture("arp");
                    ResolutionProbe probe = ResolutionProbe.start(cluster.lab().client(), ProbedCluster.IP)) {
                long stopped = System.nanoTime();
                speaker.pause();
                long resumed;
                try {
                    Await.pause(PAUSE_TIME);
                    // The controller would do this after a delay. Without it, a node in a new cluster reclaims its IPs.
                    cluster.setHome(ProbedCluster.IP, cluster.successor());
                } finally {
                    resumed = System.nanoTime();
                    speaker.resume();
                }
                Await.pause(SETTLE_TIME);
                List<CapturedFrame> frames = wire.frames();
                long end = System.nanoTime();
                cluster.bringHome();
                long taken = takeover(frames, stopped, mac);
                int foreign = (int) frames.stream()
                        .filter(frame -> frame.nanoTime() >= resumed)
                        .filter(frame -> isReply(frame, mac))
                        .count();
                if (foreign > 0) {
                    progress.step(foreign + " replies for an IP that had moved; since SIGCONT "
                            + probe.report().between(resumed, end).timeline(resumed));
                }
                return new Stop(foreign, Duration.ofNanos(taken - stopped));
            }
        }

        /** Returns the time of the first gratuitous ARP for the IP from a MAC other than {@code mac}. */
        private static long takeover(List<CapturedFrame> frames, long since, MacAddress mac) {
            return frames.stream()
                    .filter(frame -> frame.nanoTime() >= since)
                    .filter(GratuitousArp.about(ProbedCluster.IP))
                    .filter(frame -> !frame.source().equals(mac))
                    .mapToLong(CapturedFrame::nanoTime)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no other node took over"));
        }

        private static boolean isReply(CapturedFrame frame, MacAddress mac) {
            IpAddress ip = IpAddress.parse(ProbedCluster.IP);
            return frame.arp()
                    .filter(arp -> arp.operation() == ArpView.REPLY
                            && arp.senderIp().equals(ip)
                            && arp.senderMac().equals(mac))
                    .isPresent();
        }
    }
}
