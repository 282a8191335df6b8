package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.bench.fixture.AnnouncementCounter;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.bench.fixture.ProbedCluster;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures idle CPU time and failover with 16 real speakers and 200 Services. */
public final class LargeGroupFailoverBenchmark implements Measurement {
    private static final int NODES = 16;
    private static final int SERVICES = 200;
    private static final int BATCH_SIZE = 20;

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        try (Lab lab = BenchLab.startProbed(Lab.builder().nodes(NODES), progress)) {
            progress.step("starting " + NODES + " speakers");
            SpeakerDaemons speakers = new SpeakerDaemons(lab);
            FailingCluster cluster = new FailingCluster(lab, speakers);
            AnnouncementCounter.await(1, ProbedCluster.RECOVERY_TIMEOUT, speakers.speakers());
            ManyServices others = ManyServices.empty(lab);
            // In batches, because 16 busy speakers would starve the API server.
            for (int count = BATCH_SIZE; count <= SERVICES; count += BATCH_SIZE) {
                others.grow(count - 1);
                AnnouncementCounter.await(count, ProbedCluster.RECOVERY_TIMEOUT, speakers.speakers());
            }
            progress.step("idle");
            Duration period = Duration.ofSeconds(effort.of(60, 20));
            Await.pause(period);
            rows.accept(Row.of(
                    "idle speaker, mean",
                    Measure.of("CPU", speakers.measureCpu(period), "s/min").below(0.6)));
            progress.step("failures");
            IntStream.range(0, effort.of(20, 5)).forEach(_ -> cluster.failAndReboot(1));
            rows.accept(cluster.takeRow("one node fails", 400, Measure.NO_LIMIT));
            IntStream.range(0, effort.of(5, 2)).forEach(_ -> cluster.failAndReboot(4));
            rows.accept(cluster.takeRow("four nodes fail", Measure.NO_LIMIT, 1_500));
        }
    }
}
