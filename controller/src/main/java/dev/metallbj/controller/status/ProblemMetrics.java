package dev.metallbj.controller.status;

import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.collect.SnapshotCollector;
import dev.metallbj.controller.status.snapshot.OnDemandState;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the number of problems by code and severity. The checks run before a scrape, on the permanent caches only, so
 * the metric is the same whether or not the status page is open. Any thread.
 */
public final class ProblemMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemMetrics.class);

    /** Some problems begin when a timeout ends, without any change in the caches. */
    private static final Duration MAX_AGE = Duration.ofSeconds(60);

    private final SnapshotCollector collector;
    private final GaugeFamily gauge;
    private Set<List<String>> series = new HashSet<>();
    private Map<Object, Instant> observedSince = Map.of();
    private boolean dependsOnTime;
    private long version;
    private long expiresAt = System.nanoTime();

    public ProblemMetrics(SnapshotCollector collector, Metrics metrics) {
        this.collector = collector;
        gauge = metrics.gauge(
                "metallb_controller_problems",
                "Number of problems with IP allocation, the configuration and the speakers, by code and severity",
                "code",
                "severity");
    }

    /** Updates the series, unless they are still current. */
    public synchronized void refresh() {
        long current = collector.version();
        if (current == version && !dependsOnTime && System.nanoTime() - expiresAt < 0) {
            return;
        }
        try {
            update();
        } catch (RuntimeException e) {
            // The other metrics must still be served.
            LOG.atError().setCause(e).log("failed to check for problems");
        }
        version = current;
        expiresAt = System.nanoTime() + MAX_AGE.toNanos();
    }

    private void update() {
        Diagnosis diagnosis = Diagnosis.of(collector.collect(_ -> OnDemandState.NOT_WATCHED), observedSince);
        Map<List<String>, Long> counts = new HashMap<>();
        diagnosis
                .problems()
                .forEach(problem -> counts.merge(List.of("" + problem.code(), "" + problem.level()), 1L, Long::sum));
        series.removeAll(counts.keySet());
        series.forEach(labels -> gauge.remove(labels.toArray(String[]::new)));
        counts.forEach((labels, count) -> gauge.set(count, labels.toArray(String[]::new)));
        series = counts.keySet();
        observedSince = diagnosis.observedSince();
        dependsOnTime = diagnosis.dependsOnTime();
    }
}
