package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.probe.AnswerProbe;
import dev.metallbj.lab.probe.AnswerReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.program.Program;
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
class StarvedE2eIT {
    /** The duration of {@link PureWork} on the reference core, for which the CPU limits here are chosen. */
    private static final double PURE_WORK_MILLIS = 35;

    /** How many times slower this core is than the reference core. It is measured once, so all limits scale equally. */
    private static final double SLOWNESS = Math.max(1, PureWork.millis() / PURE_WORK_MILLIS);

    private static final int STARVED = ofThisCore(20);
    private static final int ENOUGH = ofThisCore(200);
    private static final long MEMORY = 100L << 20;

    /** The chart's startup probe allows 60 attempts, 2 s apart. The liveness probe begins only after it succeeds. */
    private static final Duration STARTUP_LIMIT = Duration.ofMinutes(2);

    private static final Duration STARTUP_PERIOD = Duration.ofSeconds(2);

    /** The period of the chart's liveness probe. {@link Program#isHealthy} applies its 5 s timeout. */
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private static final int FAILURES_THAT_END = 3;

    private static final Duration START_LIMIT = Duration.ofMinutes(4);
    private static final Duration STARVING = Duration.ofSeconds(60);
    private static final Duration TO_REST = Duration.ofSeconds(12);
    private static final Duration ARP_INTERVAL = Duration.ofMillis(100);

    private final Progress progress = new Progress(System.out);
    private final Map<Program, Integer> failures = new HashMap<>();

    @BeforeEach
    void needsLimits() {
        Optional<String> reason = Cgroup.unavailable();
        assumeTrue(reason.isEmpty(), () -> reason.orElse(""));
    }

    @Test
    void bothComponentsPassTheStartupProbe() {
        try (Lab lab = BenchLab.start(1, BenchLab.LARGE_POOL, progress)) {
            Program controller = lab.startController(List.of(), Map.of(), Optional.of(starved(lab, "controller")));
            Program speaker =
                    lab.startSpeaker(lab.nodes().getFirst(), List.of(), Map.of(), Optional.of(starved(lab, "speaker")));
            probeUntilReady(List.of(controller, speaker));
        }
    }

    @Test
    void throttledSpeakersCauseNoFailover() {
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(0, ENOUGH), progress);
                UdpProbe udp = cluster.probe();
                AnswerProbe arp = AnswerProbe.start(cluster.lab().client(), ProbedCluster.IP, ARP_INTERVAL)) {
            Await.pause(TO_REST);
            int failovers = cluster.logged("failover");
            int moves = cluster.logged("leaderChanged");
            long begin = System.nanoTime();
            cluster.limitCpu(STARVED);
            for (Duration at = Duration.ZERO; at.compareTo(STARVING) < 0; at = at.plus(PERIOD)) {
                Await.pause(PERIOD);
                cluster.speakers().forEach(this::probe);
            }
            long end = System.nanoTime();
            cluster.limitCpu(ENOUGH);
            AnswerReport answers = arp.report().between(begin, end);
            progress.step("within " + STARVED + "m: " + answers + ", left unanswered because they stood still: "
                    + cluster.unansweredFor("fenced"));
            assertEquals(0, cluster.logged("failover") - failovers, "failovers");
            assertEquals(0, cluster.logged("leaderChanged") - moves, "changes of owner");
            assertEquals(0, answers.doubled().count(), answers::toString);
            assertEquals(0, udp.settledReport().between(begin, end).lost(), "lost datagrams");
            cluster.awaitMembers(cluster.lab().nodes().size(), ProbedCluster.PATIENCE);
        }
    }

    /** Scales a CPU limit to this machine, because a slower core needs more CPU time for the same work. */
    private static int ofThisCore(int milliCpu) {
        return (int) Math.round(milliCpu * SLOWNESS);
    }

    private static Cgroup starved(Lab lab, String name) {
        return Cgroup.create(lab.run(), "starved-" + name, STARVED, MEMORY);
    }

    private void probeUntilReady(List<Program> programs) {
        long begin = System.nanoTime();
        for (Program program : programs) {
            assertTrue(
                    Await.every(STARTUP_PERIOD, STARTUP_LIMIT, program::isHealthy),
                    () -> program + " gives no sign of life: "
                            + program.process().logTail(20));
            progress.step(program + " gives a sign of life");
        }
        while (!programs.stream().allMatch(Program::isReady)) {
            assertTrue(
                    System.nanoTime() - begin < START_LIMIT.toNanos(),
                    () -> "not ready: "
                            + programs.stream()
                                    .filter(program -> !program.isReady())
                                    .toList());
            programs.forEach(this::probe);
            Await.pause(PERIOD);
        }
        progress.step("both are ready");
    }

    private void probe(Program program) {
        int inARow = program.isHealthy() ? 0 : failures.getOrDefault(program, 0) + 1;
        failures.put(program, inARow);
        assertTrue(
                program.process().isAlive(),
                () -> program + " has ended: " + program.process().logTail(20));
        assertTrue(
                inARow < FAILURES_THAT_END,
                () -> "the kubelet would end " + program + ": "
                        + program.process().logTail(20));
    }
}
