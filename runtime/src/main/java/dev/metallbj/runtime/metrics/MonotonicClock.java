package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.Clock;
import java.util.concurrent.TimeUnit;

/**
 * A Micrometer clock that ignores changes to the system time. Micrometer resets histogram buckets after five years of
 * wall time, which pass at once when a node without a real-time clock first synchronizes. Thread-safe.
 */
final class MonotonicClock implements Clock {

    private final long start = System.nanoTime();

    @Override
    public long wallTime() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    @Override
    public long monotonicTime() {
        return System.nanoTime();
    }
}
