package dev.metallbj.controller.diagnosis;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.collect.EndpointWatch;
import dev.metallbj.controller.diagnosis.collect.SnapshotCollector;
import dev.metallbj.controller.diagnosis.model.UnreachableIps;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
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
 * Exports the number of problems by code and severity, and the {@link UnreachableIps}. The checks run before a scrape,
 * without the on-demand watches, so the metrics are the same whether or not the status page is open. Any thread.
 */
public final class ProblemMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemMetrics.class);

    /** Some problems begin when a timeout ends, without any change in the caches. */
    private static final Duration MAX_AGE = Duration.ofSeconds(60);

    private final SnapshotCollector collector;
    private final EndpointWatch endpoints;
    private final GaugeFamily gauge;
    private volatile UnreachableIps unreachable = UnreachableIps.NONE;
    private Set<List<String>> series = new HashSet<>();
    private Map<Object, Instant> observedSince = Map.of();
    private boolean dependsOnTime;
    private long version;
    private long expiresAt = System.nanoTime();

    public ProblemMetrics(SnapshotCollector collector, EndpointWatch endpoints, Metrics metrics) {
        this.collector = collector;
        this.endpoints = endpoints;
        metrics.streamedGauge(
                "metallb_controller_ip_unreachable",
                "1 if no node that may announce this IP has a working interface on its network",
                writer -> {
                    for (String ip : unreachable.ips()) {
                        writer.write(1, ip, "layer2");
                    }
                },
                "ip",
                "protocol");
        gauge = metrics.gauge(
                "metallb_controller_problems",
                "Number of problems with IP allocation, the configuration and the speakers, by code and severity",
                "code",
                "severity");
    }

    /** Updates the series, unless they are still current. */
    public synchronized void refresh() {
        long current = collector.version() + (unreachable.dependsOnEndpoints() ? endpoints.version() : 0);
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
        ClusterSnapshot snapshot = collector.collect(_ -> OnDemandState.NOT_WATCHED);
        unreachable = UnreachableIps.find(snapshot.withOnlyEndpoints(endpoints::get));
        Diagnosis diagnosis = Diagnosis.of(snapshot, observedSince);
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
