package dev.metallbj.lab.bench.reply;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Measurement;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Measures the CPU time that a speaker spends on ARP requests for IPs that it does not announce. */
public final class ArpNoiseBenchmark implements Measurement {
    private static final int REQUESTS = 10_000;
    private static final double OUTSIDE_LIMIT_MILLIS = 5;
    private static final double INSIDE_LIMIT_MILLIS = 200;
    private static final double EPSILON = 0.001;
    /** About 10,000 requests per second: a broadcast storm, but one that the capture thread can keep up with. */
    private static final long GAP_NANOS = 100_000;

    private static final Duration WINDOW = Duration.ofSeconds(4);
    private static final Duration SETTLE_TIME = Duration.ofMillis(300);
    private static final Duration IDLE_DELAY = Duration.ofSeconds(6);
    private static final double NANOS_PER_MILLI = 1e6;
    /** In no pool, and not assigned to any host. */
    private static final String UNUSED_IP = "203.0.113.0";

    @Override
    public void measure(Effort effort, Progress progress, Consumer<Row> rows) {
        int rounds = effort.of(7, 3);
        try (SingleIpLab one = SingleIpLab.start(progress)) {
            ClientHost client = one.lab().client();
            long pid = one.speaker().process().pid();
            // The requests start at the next address, because the first IP of the pool is announced.
            byte[][] foreign = requests(client, IpAddress.parse(UNUSED_IP), 1);
            byte[][] inPool = requests(client, one.ip(), 1);
            Await.pause(IDLE_DELAY);
            List<Cost> outside = new ArrayList<>();
            List<Cost> inside = new ArrayList<>();
            for (int i = 1; i <= rounds; i++) {
                progress.step("round " + i + " of " + rounds);
                double idle = cpuRate(pid, () -> Await.pause(WINDOW));
                outside.add(cost(pid, idle, () -> inject(client, foreign)));
                inside.add(cost(pid, idle, () -> inject(client, inPool)));
            }
            rows.accept(row("for addresses outside every pool", outside, OUTSIDE_LIMIT_MILLIS));
            rows.accept(row("for addresses of the pool that it does not announce", inside, INSIDE_LIMIT_MILLIS));
        }
    }

    /**
     * CPU time in milliseconds.
     *
     * @param used the total for the process
     * @param aboveIdle the total minus the idle usage measured just before; can be slightly negative
     */
    private record Cost(double used, double aboveIdle) {}

    /** Builds one request for each of 200 consecutive IPs. */
    private static byte[][] requests(ClientHost client, IpAddress before, int first) {
        byte[][] frames = new byte[200][];
        for (int i = 0; i < frames.length; i++) {
            frames[i] = client.arpRequest(IpAddress.ofV4(before.v4Bits() + first + i));
        }
        return frames;
    }

    private static void inject(ClientHost client, byte[][] frames) {
        long due = System.nanoTime();
        for (int i = 0; i < REQUESTS; i++) {
            client.inject(frames[i % frames.length]);
            due += GAP_NANOS;
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private static Cost cost(long pid, double idleRate, Runnable action) {
        long begin = System.nanoTime();
        Duration before = ProcessUsage.cpu(pid);
        action.run();
        Await.pause(SETTLE_TIME);
        double used = ProcessUsage.cpu(pid).minus(before).toNanos();
        double idleNanos = idleRate * (System.nanoTime() - begin);
        return new Cost(used / NANOS_PER_MILLI, (used - idleNanos) / NANOS_PER_MILLI);
    }

    /** Returns the average number of cores that the process uses while the action runs. */
    private static double cpuRate(long pid, Runnable action) {
        long begin = System.nanoTime();
        Duration before = ProcessUsage.cpu(pid);
        action.run();
        return ProcessUsage.cpu(pid).minus(before).toNanos() / (double) (System.nanoTime() - begin);
    }

    private static Row row(String subject, List<Cost> costs, double limit) {
        return Row.of(
                subject,
                Measure.of("CPU, median", median(costs, Cost::aboveIdle), "ms").below(limit + EPSILON),
                Measure.of("with its CPU at rest", median(costs, Cost::used), "ms"),
                Measure.of("rounds", costs.size(), ""));
    }

    private static double median(List<Cost> costs, ToDoubleFunction<Cost> of) {
        return costs.stream().mapToDouble(of).sorted().toArray()[costs.size() / 2];
    }
}
