package dev.metallbj.runtime.metrics;

import java.io.IOException;
import java.io.Writer;

/**
 * The counters of one name. A series is exported from its creation, so create it at 0 before its first event: otherwise
 * {@code increase()} misses that event. Series with an {@code ip} label are the exception. As in MetalLB, they appear
 * with their first increment, which keeps the scrape small with thousands of idle IPs. Thread-safe.
 */
public final class CounterFamily extends Family<Counter> {

    CounterFamily(Shape shape) {
        super(shape);
    }

    /**
     * The counter with these label values, made at the first call. Callers on a hot path keep it: {@link Counter#increment} allocates nothing.
     *
     * @param labelValues in the order of the declared label names
     */
    public Counter series(String... labelValues) {
        return series.computeIfAbsent(key(labelValues), ignored -> new Counter());
    }

    /** Makes the series disappear; a handle kept by a caller counts on unseen. No effect when there is none. */
    public void remove(String... labelValues) {
        series.remove(key(labelValues));
    }

    @Override
    boolean isShown(String key, Counter one) {
        return one.value() > 0 || !shape().labels().contains("ip");
    }

    @Override
    void write(Writer text, String key, Counter one) throws IOException {
        line(text, "", key, Long.toString(one.value()));
    }
}
