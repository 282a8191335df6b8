package dev.metallbj.lab.bench;

import dev.metallbj.lab.node.Node;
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
 * The cable of the announcing node is pulled and plugged in again, many times, while a client uses the Service. The address need not come back: the next
 * time it is the cable of whoever has it then. One thread.
 */
final class CablePulls {
    /** So that the fault meets every phase of what gossip does at intervals. */
    private static final int PHASE_MILLIS = 500;

    private static final Outage NONE = new Outage(0, 0, 0, Duration.ZERO, false);
    private static final Duration BEFORE = Duration.ofMillis(50);

    private final ProbedCluster cluster;
    private final UdpProbe probe;
    private final Random random = new Random(4);
    private final List<Duration> outages = new ArrayList<>();
    /** The longest time within an outage during which this client sent nothing: by so much a figure may be too high. */
    private Duration largestGap = Duration.ZERO;

    private Outage lastOutage = NONE;
    private Optional<Node> lastSuccessor = Optional.empty();

    CablePulls(ProbedCluster cluster, UdpProbe probe) {
        this.cluster = cluster;
        this.probe = probe;
    }

    /**
     * Pulls it once; returns when the node is back.
     *
     * @throws IllegalStateException if no other node takes over, or the node does not come back
     */
    void once() {
        Node owner = cluster.announcer(probe);
        Await.pause(Duration.ofMillis(random.nextInt(PHASE_MILLIS)));
        long fault = System.nanoTime();
        owner.host().unplug();
        try {
            lastSuccessor = Optional.of(cluster.awaitAnswersFromOther(probe, owner));
            note(probe.settledReport().between(fault - BEFORE.toNanos(), System.nanoTime()));
        } finally {
            owner.host().plugIn();
        }
        cluster.awaitMembers();
    }

    private void note(UdpReport report) {
        Outage outage = report.longestOutage()
                .orElseThrow(() -> new IllegalStateException("no probe was lost when the cable was pulled: " + report));
        outages.add(outage.duration());
        lastOutage = outage;
        if (outage.largestGap().compareTo(largestGap) > 0) {
            largestGap = outage.largestGap();
        }
    }

    /** The outage of the last pull. */
    Outage lastOutage() {
        return lastOutage;
    }

    /** How long the last pull's node had been silent when the other declared it dead, by that one's log; empty if it has not logged it yet. */
    Optional<String> lastSilentMillis() {
        return lastSuccessor.stream()
                .flatMap(node -> cluster.speaker(node).log().stream())
                .filter(line ->
                        line.event().equals("failover") && line.field("ip").equals(ProbedCluster.IP))
                .map(line -> line.field("silentMillis"))
                .reduce((before, last) -> last);
    }

    /** Of all outages so far. */
    Samples outages() {
        return new Samples(outages);
    }

    /**
     * All outages so far.
     *
     * @param medianLimit milliseconds, or {@link Measure#NO_LIMIT}
     * @param limit for the longest, the same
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
