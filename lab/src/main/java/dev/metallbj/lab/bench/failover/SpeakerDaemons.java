package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A speaker on each node of a lab. Used by one thread. */
final class SpeakerDaemons implements NodeDaemons {
    private static final Duration TIMEOUT = ProbedCluster.RECOVERY_TIMEOUT;
    private static final Duration LOAD_PERIOD = Duration.ofMillis(500);

    /** A speaker counts as idle while it uses less than this part of a core. */
    private static final double IDLE_LOAD = 0.08;

    private final Lab lab;
    private final String[] flags;
    private final Map<LabNode, ComponentProcess> speakers = new HashMap<>();

    SpeakerDaemons(Lab lab, String... flags) {
        this.lab = lab;
        this.flags = flags;
    }

    @Override
    public void start(LabNode node) {
        ComponentProcess speaker = lab.startSpeaker(node, flags);
        speakers.put(node, speaker);
        speaker.awaitReady(TIMEOUT);
    }

    @Override
    public void pause(LabNode node) {
        Objects.requireNonNull(speakers.get(node)).pause();
    }

    @Override
    public void stop(LabNode node) {
        Objects.requireNonNull(speakers.get(node)).kill();
    }

    /** Also waits for the end of their startup work, because real nodes do not share their CPUs. */
    @Override
    public void awaitGroup() {
        Await.require(
                Duration.ofMillis(250),
                TIMEOUT,
                () -> speakers.values().stream().allMatch(speaker -> members(speaker) == speakers.size()),
                () -> "the speakers have not all joined the gossip group");
        Await.require(
                Duration.ZERO,
                TIMEOUT,
                () -> loads(LOAD_PERIOD).stream().allMatch(load -> load < IDLE_LOAD),
                () -> "the speakers stay busy");
    }

    /** MetalLB, which can be the baseline, has no metric for its gossip members, but logs each change. */
    private static long members(ComponentProcess speaker) {
        Map<String, String> lastEvents = new HashMap<>();
        speaker.log().stream()
                .filter(line -> !line.field("node event").isEmpty())
                .forEach(line -> lastEvents.put(line.field("node name"), line.field("node event")));
        return lastEvents.isEmpty()
                ? speaker.members("alive")
                : lastEvents.values().stream()
                        .filter(event -> !event.equals("NodeLeave"))
                        .count();
    }

    List<ComponentProcess> speakers() {
        return List.copyOf(speakers.values());
    }

    /** Returns the CPU seconds per minute that the average speaker uses during the next period. */
    double measureCpu(Duration period) {
        return 60 * loads(period).stream().mapToDouble(load -> load).average().orElseThrow();
    }

    /** Returns the part of a core that each speaker uses during the next period. */
    private List<Double> loads(Duration period) {
        Map<Long, Duration> before = new HashMap<>();
        speakers.values()
                .forEach(speaker -> before.computeIfAbsent(speaker.process().pid(), ProcessUsage::cpu));
        Await.pause(period);
        return before.entrySet().stream()
                .map(start -> (double) ProcessUsage.cpu(start.getKey())
                                .minus(start.getValue())
                                .toNanos()
                        / period.toNanos())
                .toList();
    }
}
