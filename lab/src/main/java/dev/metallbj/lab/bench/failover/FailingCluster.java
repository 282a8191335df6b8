package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

/** A controller, a speaker on each node, and one Service that a client uses every 5 ms. */
final class FailingCluster {
    private static final Duration TIMEOUT = ProbedCluster.RECOVERY_TIMEOUT;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int RESPONSES_IN_A_ROW = 20;

    /** A random delay of up to this keeps the failure from being in phase with gossip's timers. */
    private static final int JITTER_MILLIS = 160;

    private final Lab lab;
    private final Map<LabNode, ComponentProcess> speakers = new HashMap<>();
    private final UdpProbe probe;
    private final Random random = new Random(4);
    private final List<Duration> outages = new ArrayList<>();

    FailingCluster(Lab lab) {
        this.lab = lab;
        lab.startController();
        lab.nodes().forEach(this::startSpeaker);
        ProbedCluster.createService(lab);
        Await.require(
                Duration.ofMillis(250),
                TIMEOUT,
                () -> speakers.values().stream().allMatch(speaker -> speaker.members("alive") == speakers.size()),
                () -> "the speakers have not all joined the gossip group");
        probe = UdpProbe.start(lab.client(), ProbedCluster.IP, ProbedCluster.PORT);
        lab.run().onClose(probe);
    }

    /** Speakers start one at a time, because a large group would starve the machine. */
    private void startSpeaker(LabNode node) {
        ComponentProcess speaker = lab.startSpeaker(node);
        speakers.put(node, speaker);
        speaker.awaitReady(TIMEOUT);
    }

    List<ComponentProcess> speakers() {
        return List.copyOf(speakers.values());
    }

    /** Returns the outages since the last call. */
    Samples takeOutages() {
        Samples taken = new Samples(List.copyOf(outages));
        outages.clear();
        return taken;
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
                .mapToObj(i -> lab.nodes().get(Math.floorMod(i, speakers.size())))
                .toList();
        failing.forEach(node -> node.host().unplug());
        awaitServer(lab.nodes().stream().filter(node -> !failing.contains(node)).toList());
        outages.add(probe.report()
                .between(lastServed, System.nanoTime())
                .longestOutage()
                .orElseThrow(() -> new IllegalStateException("no datagram was lost when " + owner + " failed"))
                .duration());
        for (LabNode node : failing) {
            Objects.requireNonNull(speakers.get(node)).kill();
            node.host().plugIn();
        }
        failing.forEach(this::startSpeaker);
        // Keeps the end of the restart from competing for the CPU with the next cluster's failover.
        Await.pause(Duration.ofMillis(300));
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
