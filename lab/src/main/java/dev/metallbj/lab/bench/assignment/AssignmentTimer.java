package dev.metallbj.lab.bench.assignment;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.RequestCounts;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * Measures how long a process takes to assign IPs to all Services of a lab. Uses the API server's request counts, so
 * the process is not disturbed. The time includes JVM startup and listing the Services. Not thread-safe.
 */
final class AssignmentTimer {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /** How long to keep counting afterwards, to detect redundant writes. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /** The minimum interval between scrapes, in seconds. Each costs the API server about 10 ms of CPU time. */
    private static final double SCRAPE_INTERVAL_SECONDS = 0.4;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final int BACKGROUND_WRITES = 10;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MIB = 1 << 20;

    private final LocalApiServer server;
    private final int services;
    private final Supplier<Child> launcher;

    /**
     * The result of one run. Times are in seconds from the start of the process.
     *
     * @param firstWrite until the first status write
     * @param addresses until the last status write
     * @param everything until the last status write and the last Event
     * @param cpu the CPU time of the process until then
     * @param serverCpu the CPU time of kube-apiserver in the same period
     * @param peakMiB the peak resident memory
     * @param writes all requests, including those of the next few seconds
     */
    record Result(
            double firstWrite,
            double addresses,
            double everything,
            double cpu,
            double serverCpu,
            double peakMiB,
            RequestCounts writes) {}

    AssignmentTimer(Lab lab, int services, Supplier<Child> launcher) {
        this.server = lab.apiServer();
        this.services = services;
        this.launcher = launcher;
    }

    /**
     * Runs the process until it has finished its writes, and stops it.
     *
     * @throws IllegalStateException if it exits, or has not written a status and an Event per Service within 5 minutes
     */
    Result run() {
        RequestCounts before = server.requests();
        Milestones milestones = new Milestones(before);
        Child running = launcher.get();
        try {
            boolean done = Await.every(POLL_INTERVAL, TIMEOUT, () -> !running.isAlive() || milestones.isDone());
            if (!done || !running.isAlive()) {
                throw new IllegalStateException(
                        running + " wrote " + server.requests().since(before) + ", exit code " + running.exitCode()
                                + "; its log ends with:\n" + running.logTail(20));
            }
            double cpu = ProcessUsage.cpu(running.pid()).toNanos() / NANOS_PER_SECOND;
            double serverCpu = milestones.last.since(before).cpuSeconds();
            Await.pause(SETTLE_TIME);
            double peak = ProcessUsage.of(running.pid()).peakResidentBytes() / MIB;
            return new Result(
                    milestones.firstWrite.orElse(0),
                    milestones.addresses.orElse(0),
                    milestones.everything.orElse(0),
                    cpu,
                    serverCpu,
                    peak,
                    server.requests().since(before));
        } finally {
            running.stop(STOP_TIMEOUT);
        }
    }

    static long statusWrites(RequestCounts counts) {
        return counts.writes("services", "status") + counts.writes("services", "");
    }

    static long events(RequestCounts counts) {
        return counts.writes("events", "");
    }

    /**
     * Records when each milestone is reached. Scrapes the counts only once the resourceVersion suggests that it may be.
     */
    private final class Milestones {
        private final RequestCounts before;
        private final long revision = server.resourceVersion();
        private final long begin = System.nanoTime();
        private RequestCounts last;
        private double counted;
        private OptionalDouble firstWrite = OptionalDouble.empty();
        private OptionalDouble addresses = OptionalDouble.empty();
        private OptionalDouble everything = OptionalDouble.empty();

        Milestones(RequestCounts before) {
            this.before = before;
            this.last = before;
        }

        boolean isDone() {
            long changes = server.resourceVersion() - revision;
            double now = (System.nanoTime() - begin) / NANOS_PER_SECOND;
            // The API server makes a few writes of its own.
            if (changes > BACKGROUND_WRITES && firstWrite.isEmpty()) {
                firstWrite = OptionalDouble.of(now);
            }
            boolean complete = changes >= 2L * services;
            if (complete || changes >= services && now - counted >= SCRAPE_INTERVAL_SECONDS) {
                count(now);
            }
            return everything.isPresent();
        }

        private void count(double now) {
            counted = now;
            last = server.requests();
            RequestCounts counts = last.since(before);
            if (statusWrites(counts) >= services && addresses.isEmpty()) {
                addresses = OptionalDouble.of(now);
            }
            if (addresses.isPresent() && events(counts) >= services) {
                everything = OptionalDouble.of(now);
            }
        }
    }
}
