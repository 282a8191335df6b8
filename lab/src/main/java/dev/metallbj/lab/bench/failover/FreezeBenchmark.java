package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.function.Consumer;

/** Counts the false failovers when the announcing node freezes repeatedly, as a virtual machine does for a backup. */
public final class FreezeBenchmark implements Measurement {
    private static final ProbedCluster.Settings SETTINGS = new ProbedCluster.Settings(30, 0);

    /** A speaker learns nothing from a pause right after it has joined. */
    private static final Duration FREEZE_INTERVAL = Duration.ofSeconds(4);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int freezes = effort.of(10, 3);
        try (ProbedCluster cluster = ProbedCluster.start(SETTINGS, progress)) {
            rows.accept(freeze(cluster, "default", Duration.ofSeconds(1), freezes, 1));
        }
        try (ProbedCluster cluster = ProbedCluster.start(SETTINGS.withSpeakerFlags("--failover-time=5s"), progress)) {
            rows.accept(freeze(cluster, "5s", Duration.ofSeconds(3), freezes, 0));
        }
    }

    private static Row freeze(ProbedCluster cluster, String setting, Duration length, int freezes, int allowed) {
        LabNode node = cluster.owner();
        int failovers = 0;
        Await.pause(FREEZE_INTERVAL);
        for (int i = 0; i < freezes; i++) {
            int announcements = cluster.logged("serviceAnnounced");
            cluster.speaker(node).pause();
            node.host().port().dropFrames();
            Await.pause(length);
            node.host().port().passFrames();
            cluster.speaker(node).resume();
            Await.pause(FREEZE_INTERVAL);
            failovers += cluster.logged("serviceAnnounced") > announcements ? 1 : 0;
            // Otherwise the next freeze could pass because the node has no IPs left.
            cluster.bringHome();
        }
        return Row.of(
                setting + ", frozen for " + length.toSeconds() + " s",
                Measure.of("freezes", freezes, ""),
                Measure.of("false failovers", failovers, "").below(allowed + 1));
    }
}
