package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.concurrent.atomic.AtomicLong;

/** The gauges of one name. A series exists from the first {@link #set} until it is removed. Thread-safe. */
public final class GaugeFamily extends Family<AtomicLong> {

    GaugeFamily(MetricDescriptor descriptor, MeterRegistry registry) {
        super(descriptor, registry);
    }

    /**
     * Sets the value of a series.
     *
     * @param labelValues in the order of the declared label names
     */
    public void set(long value, String... labelValues) {
        getOrCreate(() -> new AtomicLong(value), labelValues).set(value);
    }

    @Override
    long value(AtomicLong gauge) {
        return gauge.get();
    }

    @Override
    Meter register(MeterRegistry registry, Tags tags, AtomicLong gauge) {
        return Gauge.builder(descriptor().name(), gauge, AtomicLong::get)
                .description(descriptor().help())
                .tags(tags)
                .register(registry);
    }
}
