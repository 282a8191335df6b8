package dev.metallbj.lab.bench;

import dev.metallbj.lab.probe.Questioner;
import java.util.function.Consumer;

/** Compares a speaker's neighbor solicitation reply latency with that of the kernel on the same node. */
public final class NdpLatency implements Measurement {
    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (OneAddress cluster = OneAddress.startIpv6(progress);
                Questioner requester = Questioner.ndp(cluster.lab().client())) {
            InTurns.measure(requester, cluster, effort.of(2_000, 500), progress, rows);
        }
    }
}
