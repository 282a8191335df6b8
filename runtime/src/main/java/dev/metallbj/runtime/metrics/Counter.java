package dev.metallbj.runtime.metrics;

import java.util.concurrent.atomic.AtomicLong;

/** A counter that never allocates. It has few writers, so a single atomic value is enough. Thread-safe. */
public final class Counter {

    private final AtomicLong count = new AtomicLong();

    Counter() {}

    /** Adds one. */
    public void increment() {
        count.getAndIncrement();
    }

    /** Adds a non-negative amount. */
    public void add(long amount) {
        count.getAndAdd(amount);
    }

    /** Returns the count since this counter was created. */
    public long value() {
        return count.get();
    }
}
