package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

/**
 * The counters of one name. A series is exported from its creation, so create it at 0 before its first event: otherwise
 * {@code increase()} misses that event. Series with an {@code ip} label are the exception. As in MetalLB, they appear
 * with their first increment, which keeps the scrape small with thousands of idle IPs. Thread-safe.
 */
public final class CounterFamily extends Family<Counter> {

    CounterFamily(MetricDescriptor descriptor, MeterRegistry registry) {
        super(descriptor, registry);
    }

    /**
     * Returns the counter with these label values, and creates it if needed. Callers on a hot path should keep it.
     *
     * @param labelValues in the order of the declared label names
     */
    public Counter series(String... labelValues) {
        return getOrCreate(Counter::new, labelValues);
    }

    @Override
    boolean omitsZero() {
        return descriptor().labels().contains("ip");
    }

    @Override
    long value(Counter counter) {
        return counter.value();
    }

    @Override
    Meter register(MeterRegistry registry, Tags tags, Counter counter) {
        return FunctionCounter.builder(descriptor().name(), counter, Counter::value)
                .description(descriptor().help())
                .tags(tags)
                .register(registry);
    }
}
