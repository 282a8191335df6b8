package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs both components with a 20m CPU limit. They may be slow, but must pass their probes, and no speaker may declare
 * another one dead.
 */
@NeedsLab
@Tag("e2e")
@Tag("slow")
class CpuThrottlingE2eIT {
    /** The duration of {@link CalibrationLoop} on the reference core, for which the CPU limits here are chosen. */
    private static final double REFERENCE_MILLIS = 35;

    /** How many times slower this core is than the reference core. It is measured once, so all limits scale equally. */
    private static final double SLOWNESS = Math.max(1, CalibrationLoop.millis() / REFERENCE_MILLIS);

    private static final int THROTTLED_MILLI_CPU = scaled(20);
    private static final int NORMAL_MILLI_CPU = scaled(200);
    private static final long MEMORY = 100L << 20;

    /** The chart's startup probe allows 60 attempts, 2 s apart. The liveness probe begins only after it succeeds. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration STARTUP_PERIOD = Duration.ofSeconds(2);

    /** The period of the chart's liveness probe. {@link ComponentProcess#isHealthy} applies its 5 s timeout. */
    private static final Duration LIVENESS_PERIOD = Duration.ofSeconds(10);

    private static final int FAILURE_THRESHOLD = 3;

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration THROTTLE_DURATION = Duration.ofSeconds(60);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(12);
    private static final Duration ARP_INTERVAL = Duration.ofMillis(100);

    private final Progress progress = new Progress(System.out);
    private final Map<ComponentProcess, Integer> failures = new HashMap<>();

    @BeforeEach
    void needsLimits() {
        Optional<String> reason = Cgroup.unavailable();
        assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
    }

    @Test
    void bothComponentsPassTheStartupProbe() {
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            ComponentProcess controller =
                    lab.startController(List.of(), Map.of(), Optional.of(throttled(lab, "controller")));
            ComponentProcess speaker = lab.startSpeaker(
                    lab.nodes().getFirst(), List.of(), Map.of(), Optional.of(throttled(lab, "speaker")));
            probeUntilReady(List.of(controller, speaker));
        }
    }

    @Test
    void throttledSpeakersCauseNoFailover() {
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(0, NORMAL_MILLI_CPU), progress);
                UdpProbe udp = cluster.probe();
                ResolutionProbe arp = ResolutionProbe.start(cluster.lab().client(), ProbedCluster.IP, ARP_INTERVAL)) {
            Await.pause(SETTLE_TIME);
            int failovers = cluster.logged("failover");
            int moves = cluster.logged("leaderChanged");
            long begin = System.nanoTime();
            cluster.limitCpu(THROTTLED_MILLI_CPU);
            for (Duration at = Duration.ZERO; at.compareTo(THROTTLE_DURATION) < 0; at = at.plus(LIVENESS_PERIOD)) {
                Await.pause(LIVENESS_PERIOD);
                cluster.speakers().forEach(this::probe);
            }
            long end = System.nanoTime();
            cluster.limitCpu(NORMAL_MILLI_CPU);
            ResolutionReport replies = arp.report().between(begin, end);
            progress.step("with a CPU limit of " + THROTTLED_MILLI_CPU + "m: " + replies
                    + ", requests ignored while fenced: " + cluster.droppedRequests("fenced"));
            assertEquals(0, cluster.logged("failover") - failovers, "failovers");
            assertEquals(0, cluster.logged("leaderChanged") - moves, "changes of owner");
            assertEquals(0, replies.duplicates().count(), replies::toString);
            assertEquals(0, udp.settledReport().between(begin, end).lost(), "lost datagrams");
            cluster.awaitAllMembers();
        }
    }

    /** Scales a CPU limit to this machine, because a slower core needs more CPU time for the same work. */
    private static int scaled(int milliCpu) {
        return (int) Math.round(milliCpu * SLOWNESS);
    }

    private static Cgroup throttled(Lab lab, String name) {
        return Cgroup.create(lab.run(), "starved-" + name, THROTTLED_MILLI_CPU, MEMORY);
    }

    private void probeUntilReady(List<ComponentProcess> components) {
        long begin = System.nanoTime();
        for (ComponentProcess component : components) {
            assertTrue(
                    Await.every(STARTUP_PERIOD, STARTUP_TIMEOUT, component::isHealthy),
                    () -> component + " fails its startup probe: "
                            + component.process().logTail(20));
            progress.step(component + " passes its startup probe");
        }
        while (!components.stream().allMatch(ComponentProcess::isReady)) {
            assertTrue(
                    System.nanoTime() - begin < READY_TIMEOUT.toNanos(),
                    () -> "not ready: "
                            + components.stream()
                                    .filter(component -> !component.isReady())
                                    .toList());
            components.forEach(this::probe);
            Await.pause(LIVENESS_PERIOD);
        }
        progress.step("both are ready");
    }

    private void probe(ComponentProcess component) {
        int inARow = component.isHealthy() ? 0 : failures.getOrDefault(component, 0) + 1;
        failures.put(component, inARow);
        assertTrue(
                component.process().isAlive(),
                () -> component + " has exited: " + component.process().logTail(20));
        assertTrue(
                inARow < FAILURE_THRESHOLD,
                () -> "the kubelet would restart " + component + ": "
                        + component.process().logTail(20));
    }
}
