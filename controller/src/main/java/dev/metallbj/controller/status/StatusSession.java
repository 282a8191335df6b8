package dev.metallbj.controller.status;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.collect.EndpointCache;
import dev.metallbj.controller.status.collect.OnDemandWatches;
import dev.metallbj.controller.status.collect.SnapshotCollector;
import dev.metallbj.controller.status.render.Overview;
import dev.metallbj.controller.status.render.OverviewTracker;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Diagnoses the cluster while the on-demand watches are open. Any thread; one diagnosis runs at a time. */
final class StatusSession implements AutoCloseable {
    /** Grace periods end and endpoints change without any watch event. */
    private static final Duration IDLE_REFRESH_INTERVAL = Duration.ofSeconds(10);

    private static final Duration UNHEALTHY_REFRESH_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SETTLE_POLL_INTERVAL = Duration.ofMillis(500);

    /** After a refresh, the page waits this many times as long as it took. That bounds the CPU share. */
    private static final int PAUSE_FACTOR = 3;

    private static final int IDLE_PAUSE_FACTOR = 20;

    private final SnapshotCollector collector;
    private final OnDemandWatches watches;
    private final Instant opened = Instant.now();

    // Guarded by this.
    private final EndpointCache endpoints;
    private final OverviewTracker tracker;
    private Map<Object, Instant> observedSince = Map.of();
    private Set<ServiceKey> unannounced = Set.of();
    private long trackedVersion;
    private long earliestRefresh = System.nanoTime();
    private long latestRefresh = earliestRefresh;

    StatusSession(
            SnapshotCollector collector, OnDemandWatches watches, EndpointCache endpoints, OverviewTracker tracker) {
        this.collector = collector;
        this.watches = watches;
        this.endpoints = endpoints;
        this.tracker = tracker;
    }

    Overview overview(String revision, Duration timeout) throws InterruptedException {
        watches.awaitLoaded(timeout);
        synchronized (this) {
            long start = System.nanoTime();
            long version = collector.version() + watches.version();
            if (start - earliestRefresh >= 0 && (version != trackedVersion || start - latestRefresh >= 0)) {
                Diagnosis diagnosis = run(_ -> false, UNHEALTHY_REFRESH_INTERVAL);
                tracker.update(diagnosis);
                trackedVersion = version;
                long end = System.nanoTime();
                boolean isQuiet = unannounced.isEmpty() && observedSince.isEmpty();
                earliestRefresh = end + Math.min(PAUSE_FACTOR * (end - start), IDLE_REFRESH_INTERVAL.toNanos());
                long idlePause = Math.max(IDLE_REFRESH_INTERVAL.toNanos(), IDLE_PAUSE_FACTOR * (end - start));
                latestRefresh = end + (isQuiet ? idlePause : UNHEALTHY_REFRESH_INTERVAL.toNanos());
            }
            return tracker.since(revision, Instant.now().truncatedTo(ChronoUnit.MILLIS));
        }
    }

    /**
     * Diagnoses the cluster now. A new session cannot know how long a condition has held, so it waits until the
     * condition ends or outlasts the grace period. Otherwise a single command could never report it.
     */
    Diagnosis diagnose(Predicate<ServiceInfo> needsEndpoints, Duration timeout) throws InterruptedException {
        watches.awaitLoaded(timeout);
        while (true) {
            Diagnosis diagnosis = run(needsEndpoints, Duration.ZERO);
            ClusterSnapshot snapshot = diagnosis.snapshot();
            if (!diagnosis.isSettling() || snapshot.hasElapsed(opened, timeout)) {
                return diagnosis;
            }
            Thread.sleep(SETTLE_POLL_INTERVAL);
        }
    }

    private synchronized Diagnosis run(Predicate<ServiceInfo> needsEndpoints, Duration maxEndpointAge) {
        ClusterSnapshot snapshot = collector.collect(watches::state);
        Set<ServiceKey> wanted = new HashSet<>(unannounced);
        snapshot.services().stream().filter(needsEndpoints).forEach(service -> wanted.add(service.key()));
        Diagnosis diagnosis =
                Diagnosis.of(snapshot.withEndpoints(endpoints.get(wanted, maxEndpointAge)), observedSince);
        unannounced = diagnosis.unannounced();
        if (wanted.addAll(unannounced)) {
            diagnosis = Diagnosis.of(snapshot.withEndpoints(endpoints.get(wanted, maxEndpointAge)), observedSince);
        }
        observedSince = diagnosis.observedSince();
        return diagnosis;
    }

    @Override
    public void close() {
        watches.close();
    }
}
