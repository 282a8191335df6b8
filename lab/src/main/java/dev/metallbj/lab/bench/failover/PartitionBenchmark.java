package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.OwnershipPeriod;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Partitions one node from the other two for 15 s, while clients can reach both sides. Measures how long after the
 * partition heals all speakers see each other again, and how long a node other than the final owner still replies for
 * an IP.
 */
public final class PartitionBenchmark implements Measurement {
    private static final Duration PARTITION_TIME = Duration.ofSeconds(15);
    private static final double LIMIT_MILLIS = 1_000;
    private static final int ADDRESSES = 6;
    private static final Duration ARP_INTERVAL = Duration.ofMillis(10);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int runs = effort.of(10, 2);
        List<Duration> views = new ArrayList<>();
        List<Duration> owners = new ArrayList<>();
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(ADDRESSES, 0), progress)) {
            List<LabNode> nodes = cluster.lab().nodes();
            for (int i = 0; i < runs; i++) {
                LabNode alone = nodes.get(i % nodes.size());
                progress.step(alone + " is partitioned");
                Run run = Run.of(cluster, alone);
                progress.step("unanswered ARP requests since the partition healed: " + run.unanswered);
                views.add(run.views);
                owners.add(run.owners);
            }
        }
        rows.accept(row("until all speakers count each other", views, false));
        rows.accept(row("until the elected node alone answers", owners, true));
    }

    private static Row row(String subject, List<Duration> times, boolean limited) {
        Samples samples = new Samples(times);
        Measure longest = Measure.of("longest", samples.max(), "ms");
        return Row.of(
                subject,
                Measure.of("median", samples.median(), "ms"),
                limited ? longest.below(LIMIT_MILLIS) : longest,
                Measure.of("runs", samples.count(), ""));
    }

    /**
     * The result of one run. Durations start when the partition heals.
     *
     * @param views until every speaker sees all members alive
     * @param owners until the last request that a node other than the final owner replied to
     * @param unanswered the number of requests without a reply
     */
    private record Run(Duration views, Duration owners, int unanswered) {
        static Run of(ProbedCluster cluster, LabNode alone) {
            List<ResolutionProbe> probes = new ArrayList<>();
            try {
                for (String ip : cluster.otherAddresses()) {
                    probes.add(ResolutionProbe.start(cluster.lab().client(), ip, ARP_INTERVAL));
                }
                cluster.lab().segment().cutFromNodes(alone.host());
                Await.pause(PARTITION_TIME);
                long healed = System.nanoTime();
                cluster.lab().segment().heal();
                int all = cluster.lab().nodes().size();
                Await.require(
                        POLL_INTERVAL,
                        ProbedCluster.RECOVERY_TIMEOUT,
                        () -> cluster.speakers().stream().allMatch(speaker -> ProbedCluster.alive(speaker) == all),
                        () -> "the speakers have not all rejoined the gossip group");
                Duration views = Duration.ofNanos(System.nanoTime() - healed);
                Await.pause(SETTLE_TIME);
                long last = healed;
                int unanswered = 0;
                for (ResolutionProbe probe : probes) {
                    ResolutionReport report = probe.report().between(healed, System.nanoTime());
                    last = Math.max(last, lastReplyFromNonOwner(report).orElse(healed));
                    unanswered += report.unanswered();
                }
                return new Run(views, Duration.ofNanos(last - healed), unanswered);
            } finally {
                cluster.lab().segment().heal();
                probes.forEach(ResolutionProbe::close);
            }
        }

        /** Returns the send time of the last request that a node other than the final owner replied to. */
        private static OptionalLong lastReplyFromNonOwner(ResolutionReport report) {
            Optional<MacAddress> owner =
                    report.owners().stream().map(OwnershipPeriod::owner).reduce((before, last) -> last);
            return report.requests().stream()
                    .filter(question ->
                            question.answers().stream().anyMatch(answer -> !owner.equals(Optional.of(answer.mac()))))
                    .mapToLong(ResolutionReport.Request::sentAt)
                    .max();
        }
    }
}
