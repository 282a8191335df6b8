package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A controller, a daemon on each node, and one Service that a client uses every 5 ms. */
final class FailingCluster {
    private static final Duration TIMEOUT = ProbedCluster.RECOVERY_TIMEOUT;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int RESPONSES_IN_A_ROW = 20;

    /** A random delay of up to this keeps the failure from being in phase with gossip's timers. */
    private static final int JITTER_MILLIS = 160;

    private final Lab lab;
    private final NodeDaemons daemons;
    private final UdpProbe probe;
    private final Random random = new Random(4);
    private final List<Duration> outages = new ArrayList<>();

    FailingCluster(Lab lab, NodeDaemons daemons) {
        this.lab = lab;
        this.daemons = daemons;
        lab.startController();
        // One at a time, because a large group would starve the machine.
        lab.nodes().forEach(daemons::start);
        ProbedCluster.createService(lab);
        daemons.awaitGroup();
        probe = UdpProbe.start(lab.client(), ProbedCluster.IP, ProbedCluster.PORT);
        lab.run().onClose(probe);
    }

    /** Summarizes the outages since the last call. The limits are in milliseconds, or {@link Measure#NO_LIMIT}. */
    Row takeRow(String subject, double medianLimit, double longestLimit) {
        Samples samples = new Samples(List.copyOf(outages));
        outages.clear();
        return Row.of(
                subject,
                Measure.of("shortest", samples.min(), "ms"),
                Measure.of("p50", samples.median(), "ms").below(medianLimit),
                Measure.of("longest", samples.max(), "ms").below(longestLimit),
                Measure.of("runs", samples.count(), ""));
    }

    /** Returns how often the client's traffic goes to another node during the next period. */
    int countMoves(Duration period) {
        awaitServer(lab.nodes());
        long start = System.nanoTime();
        Await.pause(period);
        return Math.max(
                0, probe.report().between(start, System.nanoTime()).owners().size() - 1);
    }

    /** @param count how many nodes fail together: the announcing node, and the nearest in gossip's ring */
    void failAndReboot(int count) {
        long start = System.nanoTime();
        LabNode owner = awaitServer(lab.nodes());
        Await.pause(Duration.ofMillis(random.nextInt(JITTER_MILLIS)));
        long lastServed =
                Math.max(start, System.nanoTime() - Duration.ofMillis(50).toNanos());
        int first = lab.nodes().indexOf(owner) - count / 2;
        List<LabNode> failing = IntStream.range(first, first + count)
                .mapToObj(i -> lab.nodes().get(Math.floorMod(i, lab.nodes().size())))
                .toList();
        Host.unplugAll(failing.stream().map(LabNode::host).toList());
        failing.forEach(daemons::pause);
        awaitServer(lab.nodes().stream().filter(node -> !failing.contains(node)).toList());
        outages.add(probe.report()
                .between(lastServed, System.nanoTime())
                .longestOutage()
                .orElseThrow(() -> new IllegalStateException("no datagram was lost when " + owner + " failed"))
                .duration());
        for (LabNode node : failing) {
            daemons.stop(node);
            node.host().plugIn();
        }
        failing.forEach(daemons::start);
        daemons.awaitGroup();
    }

    /** Waits until one of these nodes serves the client steadily, and returns it. */
    private LabNode awaitServer(List<LabNode> candidates) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < TIMEOUT.toNanos()) {
            for (LabNode node : candidates) {
                if (probe.awaitResponses(node.name(), start, RESPONSES_IN_A_ROW, Duration.ZERO)) {
                    return node;
                }
            }
            Await.pause(POLL_INTERVAL);
        }
        throw new IllegalStateException(ProbedCluster.IP + " is not served by any of " + candidates);
    }
}
