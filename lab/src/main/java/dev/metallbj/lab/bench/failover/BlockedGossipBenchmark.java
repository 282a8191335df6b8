package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.bench.fixture.GratuitousArpRecorder;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Blocks gossip between the announcing node and the other two while the layer 2 segment keeps working. The speakers
 * declare each other dead, but must not take over any IP. Measures what the client observes and, with 1,000 IPs, the
 * rate of ownership probes.
 */
public final class BlockedGossipBenchmark implements Measurement {
    private static final int IP_COUNT = 1_000;
    private static final double MAX_PROBES_PER_SECOND = 200;
    private static final Duration RUN_INTERVAL = Duration.ofSeconds(3);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Duration cut = Duration.ofSeconds(effort.of(60, 10));
        try (ProbedCluster cluster = ProbedCluster.start(ProbedCluster.Settings.DEFAULT, progress);
                UdpProbe udp = cluster.probe()) {
            Totals totals = new Totals();
            int runs = effort.of(20, 2);
            for (int i = 0; i < runs; i++) {
                run(cluster, udp, cut, totals);
                progress.step("run " + (i + 1) + " of " + runs + ": duplicate replies " + totals.doubled
                        + ", lost probes " + totals.lost);
            }
            rows.accept(new Row("one address, " + cut.toSeconds() + " s each", totals.measures()));
        }
        int services = effort.of(IP_COUNT, 200) - 1;
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(services, 0), progress);
                UdpProbe udp = cluster.probe()) {
            rows.accept(many(cluster, udp, cut, services + 1));
        }
    }

    /** The client's totals over all runs. */
    private static final class Totals {
        private int runs;
        private int doubled;
        private int unanswered;
        private int lost;
        private int asked;

        void add(ResolutionReport questions, UdpReport datagrams) {
            runs++;
            doubled += questions.duplicates().count();
            unanswered += questions.unanswered();
            lost += datagrams.lost();
            asked += questions.sent();
        }

        List<Measure> measures() {
            return List.of(
                    Measure.of("answered by two", doubled, "").below(1),
                    Measure.of("lost probes", lost, "").below(1),
                    Measure.of("unanswered ARP", unanswered, ""),
                    Measure.of("ARP requests", asked, ""),
                    Measure.of("runs", runs, ""));
        }
    }

    private static void run(ProbedCluster cluster, UdpProbe udp, Duration cut, Totals totals) {
        long begin = System.nanoTime();
        try (ResolutionProbe arp = ResolutionProbe.start(cluster.lab().client(), ProbedCluster.IP)) {
            cluster.lab().segment().blockBetweenNodes(cluster.owner().host(), GossipSetup.PORT);
            Await.pause(cut);
            totals.add(arp.report(), udp.settledReport().between(begin, System.nanoTime()));
        } finally {
            cluster.lab().segment().heal();
        }
        cluster.awaitMembers();
        Await.pause(RUN_INTERVAL);
    }

    private static Row many(ProbedCluster cluster, UdpProbe udp, Duration cut, int addresses) {
        List<PacketCapture> wires = new ArrayList<>();
        Totals totals = new Totals();
        try {
            for (LabNode node : cluster.lab().nodes()) {
                wires.add(captureArpRequests(node.host().port()));
            }
            run(cluster, udp, cut, totals);
            int most = wires.stream()
                    .mapToInt(wire -> GratuitousArpRecorder.peakPerSecond(questions(wire)))
                    .max()
                    .orElse(0);
            List<Measure> measures = new ArrayList<>(totals.measures());
            measures.add(Measure.of("questions in a second, most", most, "").below(MAX_PROBES_PER_SECOND + 1));
            return new Row(addresses + " addresses, " + cut.toSeconds() + " s", measures);
        } finally {
            wires.forEach(PacketCapture::close);
        }
    }

    /**
     * Captures a speaker's ARP requests. The node's kernel sends some too, but only for addresses in the segment's
     * subnet.
     */
    private static PacketCapture captureArpRequests(SegmentPort port) {
        return PacketCapture.on(
                port, "arp[6:2] = 1 and ether src " + port.addresses().mac() + " and not dst net 198.51.100.0/24");
    }

    private static List<Long> questions(PacketCapture wire) {
        return wire
                .frames(frame -> frame.arp()
                        .filter(arp -> !arp.senderIp().equals(arp.targetIp()))
                        .isPresent())
                .stream()
                .map(CapturedFrame::nanoTime)
                .toList();
    }
}
