package dev.metallbj.lab.bench;

import dev.metallbj.lab.probe.ArpTimer;
import dev.metallbj.lab.probe.Questioner;
import java.time.Duration;
import java.util.function.Consumer;

/** Compares a speaker's ARP reply latency with that of the kernel on the same node, in alternating requests. */
public final class ArpLatency implements Measurement {
    private static final double LIMIT_MILLIS = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int requests = effort.of(2_000, 500);
        try (OneAddress cluster = OneAddress.start(progress)) {
            try (ArpTimer timer = ArpTimer.on(cluster.lab().client())) {
                measure(timer, cluster, requests, progress, rows);
            }
            // Close the timer first: each reply would also wake its thread, which competes for the few cores.
            try (Questioner requester = Questioner.arp(cluster.lab().client())) {
                InTurns.measure(requester, cluster, requests, progress, rows);
            }
        }
    }

    private static void measure(
            ArpTimer timer, OneAddress cluster, int requests, Progress progress, Consumer<Row> rows) {
        progress.step(requests + " requests each to the speaker and the kernel");
        InTurns latencies = InTurns.ask(cluster, requests, ip -> timer.ask(ip, TIMEOUT));
        rows.accept(latencies.row("the speaker", latencies.speaker(), LIMIT_MILLIS, 1));
        rows.accept(latencies.row(
                "the kernel, for the node's own address", latencies.kernel(), Measure.NO_LIMIT, Measure.NO_LIMIT));
        rows.accept(latencies.ratio("speaker / kernel, times", Measure.NO_LIMIT, Measure.NO_LIMIT));
    }
}
