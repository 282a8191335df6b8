package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The duration histograms of one name, exported in seconds. A series is exported from its creation. Thread-safe. */
public final class HistogramFamily {

    private final MetricDescriptor descriptor;
    private final MeterRegistry registry;
    private final Duration[] bounds;
    private final Map<List<String>, Histogram> series = new ConcurrentHashMap<>();

    HistogramFamily(MetricDescriptor descriptor, MeterRegistry registry, List<Duration> bounds) {
        if (!descriptor.name().endsWith("_seconds")) {
            throw new IllegalArgumentException("histogram " + descriptor.name() + ": the name must end in _seconds");
        }
        if (!bounds.equals(bounds.stream().sorted().distinct().toList())) {
            throw new IllegalArgumentException("histogram " + descriptor.name() + ": " + bounds + " must ascend");
        }
        this.descriptor = descriptor;
        this.registry = registry;
        this.bounds = bounds.toArray(Duration[]::new);
    }

    /**
     * Returns the histogram with these label values, and creates it if needed. Callers on a hot path should keep it.
     *
     * @param labelValues in the order of the declared label names
     */
    public Histogram series(String... labelValues) {
        return series.computeIfAbsent(
                List.of(labelValues),
                _ -> new Histogram(Timer.builder(descriptor.name())
                        .description(descriptor.help())
                        .tags(descriptor.tags(labelValues))
                        .serviceLevelObjectives(bounds)
                        .register(registry)));
    }
}
