package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ParallelWrites;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ArpStorm;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures a client's outage when the announcing node is unplugged under load: each speaker is limited to 100m and
 * 100Mi, and there are 1,300 Services and an ARP storm. Also checks that no live speaker is declared dead.
 */
public final class LoadedFailoverBenchmark implements Measurement {
    private static final int SERVICES = 1_300;
    private static final int MILLI_CPU = 100;
    private static final int FOREIGN_PER_MILLI = 5;
    private static final int ANNOUNCED_PER_MILLI = 1;
    private static final double LIMIT_MILLIS = 1_000;
    /** Covers the remaining gratuitous ARP rounds for 1,300 IPs at 500 frames/s, and the queued logs and Events. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(30);

    private static final Duration RUN_INTERVAL = Duration.ofSeconds(3);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        BenchLab.requireLimits();
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(SERVICES, MILLI_CPU), progress);
                UdpProbe probe = cluster.probe()) {
            progress.step("waiting for the gratuitous ARP rounds to finish");
            Await.pause(SETTLE_TIME);
            try (ArpStorm storm = storm(cluster)) {
                rows.accept(
                        measureWithoutFailure(cluster, probe, storm, Duration.ofMinutes(effort.of(30, 2)), progress));
                rows.accept(pull(cluster, probe, effort.of(20, 5), progress));
            }
        }
    }

    /** Starts the storm from a separate host. */
    private static ArpStorm storm(ProbedCluster cluster) {
        List<String> foreign =
                IntStream.range(1, 255).mapToObj(i -> "203.0.113." + i).toList();
        return ArpStorm.start(
                cluster.lab().addClient("noisy", 1),
                List.of(
                        new ArpStorm.Part(foreign, FOREIGN_PER_MILLI),
                        new ArpStorm.Part(cluster.addresses(), ANNOUNCED_PER_MILLI)));
    }

    /** Runs the storm without any failure, so no IP may move. */
    private static Row measureWithoutFailure(
            ProbedCluster cluster, UdpProbe probe, ArpStorm storm, Duration time, Progress progress) {
        progress.step("storm for " + time.toMinutes() + " minutes");
        int failovers = cluster.logged("failover");
        int moves = cluster.logged("leaderChanged");
        long sent = storm.sent();
        long begin = System.nanoTime();
        Await.pause(time);
        long end = System.nanoTime();
        return Row.of(
                "ARP storm, no failure, " + time.toMinutes() + " min",
                Measure.of("failovers", cluster.logged("failover") - failovers, "")
                        .below(1),
                Measure.of("changes of owner", cluster.logged("leaderChanged") - moves, "")
                        .below(1),
                Measure.of(
                        "lost probes", probe.settledReport().between(begin, end).lost(), ""),
                Measure.of("storm", (storm.sent() - sent) * 1e9 / (end - begin), "1/s"),
                Measure.of("members alive, fewest", fewestAlive(cluster), ""));
    }

    private static int fewestAlive(ProbedCluster cluster) {
        return cluster.speakers().stream()
                .mapToInt(speaker -> speaker.members("alive"))
                .min()
                .orElse(0);
    }

    /**
     * Moves the IPs back. Otherwise one speaker would end up with all of them, and a failover would move three times as
     * many.
     */
    private static void bringAllHome(ProbedCluster cluster, UdpProbe probe) {
        LabNode owner = cluster.owner();
        List<String> moved = cluster.addressesOf(owner);
        ParallelWrites.forEach(0, moved.size(), i -> cluster.setHome(moved.get(i), owner));
        cluster.awaitResponses(probe, owner);
    }

    private static Row pull(ProbedCluster cluster, UdpProbe probe, int runs, Progress progress) {
        progress.step("cable pulled, " + runs + " times");
        UnplugRunner pulls = new UnplugRunner(cluster, probe);
        for (int i = 0; i < runs; i++) {
            pulls.once();
            Await.pause(RUN_INTERVAL);
            progress.step("outage " + pulls.lastOutage() + "; declared dead after "
                    + pulls.lastSilentMillis().orElse("?") + " ms");
            bringAllHome(cluster, probe);
            Await.pause(RUN_INTERVAL);
        }
        return pulls.row("ARP storm, cable pulled", Measure.NO_LIMIT, LIMIT_MILLIS);
    }
}
