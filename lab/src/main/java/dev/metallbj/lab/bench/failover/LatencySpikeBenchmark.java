package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.network.DelayLine;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Counts the false failovers when the round trip to the announcing node rises for one second in five, as on Wi-Fi. */
public final class LatencySpikeBenchmark implements Measurement {
    /** The longest comes first, so that the speaker cannot learn from the shorter ones. */
    private static final List<Integer> ROUND_TRIP_MILLIS = List.of(300, 100, 200);

    private static final Duration SPIKE = Duration.ofSeconds(1);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        Duration time = Duration.ofMinutes(effort.of(10, 1));
        long spikes = time.dividedBy(INTERVAL);
        try (ProbedCluster cluster = ProbedCluster.start(new ProbedCluster.Settings(30, 0), progress)) {
            DelayLine line =
                    new DelayLine(cluster.owner().host().port(), cluster.lab().processes());
            progress.step(spikes + " spikes");
            Await.pause(INTERVAL);
            int failovers = 0;
            for (int i = 0; i < spikes; i++) {
                int announcements = cluster.logged("serviceAnnounced");
                line.setRoundTrip(Duration.ofMillis(ROUND_TRIP_MILLIS.get(i % ROUND_TRIP_MILLIS.size())));
                Await.pause(SPIKE);
                line.setRoundTrip(Duration.ZERO);
                Await.pause(INTERVAL.minus(SPIKE));
                failovers += cluster.logged("serviceAnnounced") > announcements ? 1 : 0;
            }
            double learned = cluster.speaker(cluster.owner())
                    .metrics()
                    .value("metallb_speaker_failover_time_seconds")
                    .orElseThrow();
            rows.accept(Row.of(
                    "spikes of 100 to 300 ms, " + time.toMinutes() + " min",
                    Measure.of("spikes", (double) spikes, ""),
                    Measure.of("false failovers", failovers, "").below(2),
                    Measure.of("failover time afterwards", 1e3 * learned, "ms")));
        }
    }
}
