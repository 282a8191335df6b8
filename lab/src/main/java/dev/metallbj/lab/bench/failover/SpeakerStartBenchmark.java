package dev.metallbj.lab.bench.failover;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ArpStorm;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Starts a speaker while the other speakers announce all IPs, and later moves its IPs back. Counts the replies and
 * gratuitous frames that it sends for other nodes' IPs, while a client continuously sends ARP requests for all IPs.
 */
public final class SpeakerStartBenchmark implements Measurement {
    private static final int OTHER_SERVICES = 30;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(3);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(10, 3);
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(OTHER_SERVICES, 0), progress);
                ArpStorm _ =
                        ArpStorm.start(cluster.lab().client(), List.of(new ArpStorm.Part(cluster.addresses(), 1)))) {
            Starts starts = new Starts(cluster);
            List<LabNode> nodes = cluster.lab().nodes();
            for (int i = 0; i < runs; i++) {
                LabNode node = nodes.get(i % nodes.size());
                progress.step("the speaker of " + node + " restarts");
                starts.once(node);
            }
            rows.accept(starts.row(runs));
        }
    }

    /** The totals over all starts. */
    private static final class Starts {
        private final ProbedCluster cluster;
        private int foreignAnswers;
        private int foreignClaims;
        private int ownClaims;

        Starts(ProbedCluster cluster) {
            this.cluster = cluster;
        }

        void once(LabNode node) {
            List<String> own = cluster.addressesOf(node);
            cluster.speaker(node).stop();
            // The controller would do this after a delay.
            own.forEach(ip -> cluster.setHome(ip, cluster.successorFor(ip)));
            String source = "arp and ether src " + node.host().addresses().mac();
            try (PacketCapture wire = PacketCapture.on(node.host().port(), source)) {
                cluster.startSpeaker(node);
                cluster.awaitMembers();
                Await.pause(SETTLE_TIME);
                long movedBackAt = System.nanoTime();
                own.forEach(ip -> cluster.setHome(ip, node));
                AnnouncementCounter.await(own.size(), ProbedCluster.RECOVERY_TIMEOUT, List.of(cluster.speaker(node)));
                Await.pause(SETTLE_TIME);
                Set<IpAddress> ownIps = own.stream().map(IpAddress::parse).collect(Collectors.toSet());
                wire.frames().forEach(frame -> count(frame, frame.nanoTime() - movedBackAt < 0 ? Set.of() : ownIps));
            }
        }

        /** Counts replies and gratuitous frames. Ordinary requests, which the node's kernel also sends, claim no IP. */
        private void count(CapturedFrame frame, Set<IpAddress> own) {
            frame.arp().ifPresent(arp -> {
                boolean claim = GratuitousArp.of(frame).isPresent();
                boolean mine = own.contains(arp.senderIp());
                if (claim) {
                    ownClaims += mine ? 1 : 0;
                    foreignClaims += mine ? 0 : 1;
                } else if (arp.operation() == ArpView.REPLY && isService(arp.senderIp()) && !mine) {
                    foreignAnswers++;
                }
            });
        }

        private boolean isService(IpAddress ip) {
            return cluster.addresses().contains(ip.toString());
        }

        Row row(int runs) {
            return Row.of(
                    "31 addresses, one of three speakers starts",
                    Measure.of("answers for addresses of others", foreignAnswers, "")
                            .below(1),
                    Measure.of("gratuitous frames for addresses of others", foreignClaims, "")
                            .below(1),
                    Measure.of("gratuitous frames for its own", ownClaims, ""),
                    Measure.of("starts", runs, ""));
        }
    }
}
