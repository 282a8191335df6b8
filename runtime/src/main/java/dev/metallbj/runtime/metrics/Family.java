package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * The gauges or counters of one name, by label values. Each series is either registered with Micrometer or written by
 * {@link #writeTo}. Thread-safe.
 */
abstract sealed class Family<S> permits GaugeFamily, CounterFamily {

    private final MetricDescriptor descriptor;
    private final Optional<MeterRegistry> registry;

    /** Sorted, so that two scrapes of the same state are identical. */
    private final ConcurrentSkipListMap<String, S> series = new ConcurrentSkipListMap<>();

    private final Map<String, Meter> meters = new HashMap<>();

    Family(MetricDescriptor descriptor, MeterRegistry registry) {
        this.descriptor = descriptor;
        this.registry = descriptor.suitsMicrometer() ? Optional.of(registry) : Optional.empty();
    }

    abstract long value(S state);

    /** Registers a meter that reads {@code state}. */
    abstract Meter register(MeterRegistry registry, Tags tags, S state);

    /** Returns whether a scrape omits the series whose value is 0. */
    boolean omitsZero() {
        return false;
    }

    final MetricDescriptor descriptor() {
        return descriptor;
    }

    final S getOrCreate(Supplier<S> factory, String... labelValues) {
        String key = descriptor.labelText(labelValues);
        S existing = series.get(key);
        return existing != null ? existing : create(key, factory.get(), labelValues);
    }

    private synchronized S create(String key, S state, String... labelValues) {
        S existing = series.putIfAbsent(key, state);
        if (existing != null) {
            return existing;
        }
        registry.ifPresent(micrometer -> meters.put(key, register(micrometer, descriptor.tags(labelValues), state)));
        return state;
    }

    /** Removes a series from the scrape, if it exists. A caller that still holds its counter can keep using it. */
    public final synchronized void remove(String... labelValues) {
        String key = descriptor.labelText(labelValues);
        series.remove(key);
        Meter meter = meters.remove(key);
        if (meter != null) {
            registry.orElseThrow().remove(meter);
        }
    }

    /** Removes all series from the scrape. */
    public final synchronized void clear() {
        series.clear();
        meters.values().forEach(meter -> registry.orElseThrow().remove(meter));
        meters.clear();
    }

    /** Writes the series, unless Micrometer does. */
    final void writeTo(Writer text) throws IOException {
        if (registry.isPresent()) {
            return;
        }
        boolean omitsZero = omitsZero();
        boolean first = true;
        for (Map.Entry<String, S> entry : series.entrySet()) {
            long value = value(entry.getValue());
            if (value == 0 && omitsZero) {
                continue;
            }
            if (first) {
                text.write(descriptor.header());
                first = false;
            }
            descriptor.writeSample(text, entry.getKey(), value);
        }
    }
}
