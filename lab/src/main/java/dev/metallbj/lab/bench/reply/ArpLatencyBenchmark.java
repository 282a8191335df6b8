package dev.metallbj.lab.bench.reply;

import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.probe.ArpTimer;
import dev.metallbj.lab.probe.ResolutionClient;
import java.time.Duration;
import java.util.function.Consumer;

/** Compares a speaker's ARP reply latency with that of the kernel on the same node, in alternating requests. */
public final class ArpLatencyBenchmark implements Measurement {
    private static final double LIMIT_MILLIS = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int requests = effort.of(2_000, 500);
        try (SingleIpLab cluster = SingleIpLab.start(progress)) {
            try (ArpTimer timer = ArpTimer.on(cluster.lab().client())) {
                measure(timer, cluster, requests, progress, rows);
            }
            // Close the timer first: each reply would also wake its thread, which competes for the few cores.
            try (ResolutionClient requester = ResolutionClient.arp(cluster.lab().client())) {
                LatencyComparison.measure(requester, cluster, requests, progress, rows);
            }
        }
    }

    private static void measure(
            ArpTimer timer, SingleIpLab cluster, int requests, Progress progress, Consumer<Row> rows) {
        progress.step(requests + " requests each to the speaker and the kernel");
        LatencyComparison latencies = LatencyComparison.ask(cluster, requests, ip -> timer.measureLatency(ip, TIMEOUT));
        rows.accept(latencies.row("the speaker", latencies.speaker(), LIMIT_MILLIS, 1));
        rows.accept(latencies.row(
                "the kernel, for the node's own address", latencies.kernel(), Measure.NO_LIMIT, Measure.NO_LIMIT));
        rows.accept(latencies.ratio("speaker / kernel, times", Measure.NO_LIMIT, Measure.NO_LIMIT));
    }
}
