package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.Outage;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Repeatedly unplugs and reconnects the announcing node while a client uses the Service. The IP does not have to move
 * back: each run unplugs the current owner. Not thread-safe.
 */
final class UnplugRunner {
    /** A random delay of up to this makes the failure hit every phase of gossip's timers. */
    private static final int JITTER_MILLIS = 500;

    /** For this long after its carrier has returned, a node takes over no IPs, in case the switch has restarted. */
    private static final Duration RECONNECT_PERIOD = Duration.ofSeconds(2);

    private static final Outage NO_OUTAGE = new Outage(0, 0, 0, Duration.ZERO, false);
    private static final Duration LOOKBACK = Duration.ofMillis(50);

    private final ProbedCluster cluster;
    private final UdpProbe probe;
    private final Random random = new Random(4);
    private final List<Duration> outages = new ArrayList<>();
    /** The client's longest pause in sending during an outage. A result may be too high by this much. */
    private Duration largestGap = Duration.ZERO;

    private Outage lastOutage = NO_OUTAGE;
    private Optional<LabNode> lastSuccessor = Optional.empty();

    UnplugRunner(ProbedCluster cluster, UdpProbe probe) {
        this.cluster = cluster;
        this.probe = probe;
    }

    /**
     * Unplugs the announcing node once, and returns when it has rejoined.
     *
     * @throws IllegalStateException if no other node takes over, or the node does not rejoin
     */
    void once() {
        LabNode owner = cluster.announcer(probe);
        Await.pause(Duration.ofMillis(random.nextInt(JITTER_MILLIS)));
        long fault = System.nanoTime();
        owner.host().unplug();
        try {
            lastSuccessor = Optional.of(cluster.awaitResponsesFromOther(probe, owner));
            recordOutage(probe.settledReport().between(fault - LOOKBACK.toNanos(), System.nanoTime()));
        } finally {
            owner.host().plugIn();
        }
        cluster.awaitAllMembers();
        Await.pause(RECONNECT_PERIOD);
    }

    private void recordOutage(UdpReport report) {
        Outage outage = report.longestOutage()
                .orElseThrow(() -> new IllegalStateException("no probe was lost when the cable was pulled: " + report));
        outages.add(outage.duration());
        lastOutage = outage;
        if (outage.largestGap().compareTo(largestGap) > 0) {
            largestGap = outage.largestGap();
        }
    }

    Outage lastOutage() {
        return lastOutage;
    }

    /**
     * Returns how long the last unplugged node had been silent when its successor declared it dead, or empty if the
     * successor has not logged that yet.
     */
    Optional<String> lastSilentMillis() {
        return lastSuccessor.stream()
                .flatMap(node -> cluster.speaker(node).log().stream())
                .filter(line ->
                        line.event().equals("failover") && line.field("ip").equals(ProbedCluster.IP))
                .map(line -> line.field("silentMillis"))
                .reduce((before, last) -> last);
    }

    Samples outages() {
        return new Samples(outages);
    }

    /**
     * Summarizes all outages. Both limits are in milliseconds, or {@link Measure#NO_LIMIT}.
     *
     * @param limit applies to the longest outage
     */
    Row row(String subject, double medianLimit, double limit) {
        Samples samples = outages();
        return Row.of(
                subject,
                Measure.of("shortest", samples.min(), "ms"),
                Measure.of("p50", samples.median(), "ms").below(medianLimit),
                Measure.of("p95", samples.quantile(0.95), "ms"),
                Measure.of("longest", samples.max(), "ms").below(limit),
                Measure.of("largest client-side gap", largestGap.toNanos() / 1e6, "ms"),
                Measure.of("runs", samples.count(), ""));
    }
}
