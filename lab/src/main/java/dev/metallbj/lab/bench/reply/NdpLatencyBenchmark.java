package dev.metallbj.lab.bench.reply;

import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.probe.ResolutionClient;
import java.util.function.Consumer;

/** Compares a speaker's neighbor solicitation reply latency with that of the kernel on the same node. */
public final class NdpLatencyBenchmark implements Measurement {
    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (SingleIpLab cluster = SingleIpLab.startIpv6(progress);
                ResolutionClient requester = ResolutionClient.ndp(cluster.lab().client())) {
            LatencyComparison.measure(requester, cluster, effort.of(2_000, 500), progress, rows);
        }
    }
}
