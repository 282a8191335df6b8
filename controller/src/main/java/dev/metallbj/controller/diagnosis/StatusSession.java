package dev.metallbj.controller.diagnosis;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.collect.OnDemandWatches;
import dev.metallbj.controller.diagnosis.collect.SnapshotCollector;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.render.OverviewTracker;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Diagnoses the cluster while the on-demand watches are open. Any thread; one diagnosis runs at a time. */
final class StatusSession implements AutoCloseable {
    /** Grace periods end without any watch event. */
    private static final Duration IDLE_REFRESH_INTERVAL = Duration.ofSeconds(10);

    private static final Duration UNHEALTHY_REFRESH_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SETTLE_POLL_INTERVAL = Duration.ofMillis(500);

    /** After a refresh, the page waits this many times as long as it took. That bounds the CPU share. */
    private static final int PAUSE_FACTOR = 3;

    private static final int IDLE_PAUSE_FACTOR = 20;

    private final SnapshotCollector collector;
    private final OnDemandWatches watches;

    // Guarded by this.
    private final OverviewTracker tracker;
    private Map<Object, Instant> observedSince = Map.of();
    private long trackedVersion;
    private long earliestRefresh = System.nanoTime();
    private long latestRefresh = earliestRefresh;

    StatusSession(SnapshotCollector collector, OnDemandWatches watches, OverviewTracker tracker) {
        this.collector = collector;
        this.watches = watches;
        this.tracker = tracker;
    }

    Overview overview(String revision, Duration timeout) throws InterruptedException {
        awaitLoaded(timeout);
        synchronized (this) {
            long start = System.nanoTime();
            long version = collector.version() + watches.version();
            if (start - earliestRefresh >= 0 && (version != trackedVersion || start - latestRefresh >= 0)) {
                Diagnosis diagnosis = run();
                tracker.update(diagnosis);
                trackedVersion = version;
                long end = System.nanoTime();
                boolean isQuiet = diagnosis.services().stream()
                                .allMatch(status -> status.unannounced().isEmpty())
                        && !diagnosis.dependsOnTime();
                earliestRefresh = end + Math.min(PAUSE_FACTOR * (end - start), IDLE_REFRESH_INTERVAL.toNanos());
                long idlePause = Math.max(IDLE_REFRESH_INTERVAL.toNanos(), IDLE_PAUSE_FACTOR * (end - start));
                latestRefresh = end + (isQuiet ? idlePause : UNHEALTHY_REFRESH_INTERVAL.toNanos());
            }
            return tracker.since(revision, Instant.now().truncatedTo(ChronoUnit.MILLIS));
        }
    }

    /**
     * Diagnoses the cluster now. The session may not know how long a condition has held, so it waits until the condition ends or
     * outlasts the grace period. Otherwise a single command could never report it.
     */
    Diagnosis diagnose(Duration timeout) throws InterruptedException {
        Instant requested = Instant.now();
        awaitLoaded(timeout);
        while (true) {
            Diagnosis diagnosis = run();
            if (!diagnosis.isSettling() || diagnosis.snapshot().hasElapsed(requested, timeout)) {
                return diagnosis;
            }
            Thread.sleep(SETTLE_POLL_INTERVAL);
        }
    }

    /** Diagnoses the cluster now, and leaves the conditions that are in their grace period unknown. */
    Diagnosis diagnoseAtOnce(Duration timeout) throws InterruptedException {
        awaitLoaded(timeout);
        return run();
    }

    private void awaitLoaded(Duration timeout) throws InterruptedException {
        if (!collector.isCutOff()) {
            watches.awaitLoaded(timeout);
        }
    }

    private synchronized Diagnosis run() {
        Diagnosis diagnosis = Diagnosis.of(collector.collect(watches::state), observedSince);
        observedSince = diagnosis.observedSince();
        return diagnosis;
    }

    @Override
    public void close() {
        watches.close();
    }
}
