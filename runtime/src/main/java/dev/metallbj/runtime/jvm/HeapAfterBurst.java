package dev.metallbj.runtime.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Releases heap memory after a burst of work. The serial collector collects the old generation only when it is full, so
 * garbage there would otherwise stay resident. Not thread-safe.
 *
 * <p>A full collection of 15 MB takes about 30 ms of CPU time, so do not use this in a component that must respond
 * within milliseconds.
 */
public final class HeapAfterBurst {
    /** Fewer collections than this cannot have promoted much garbage to the old generation. */
    private static final long MIN_BURST_COLLECTIONS = 3;

    private final LongSupplier collections;
    private final Runnable fullCollection;
    private long countAtLastCall;
    private long countWhenLastIdle;

    /** Uses this JVM's garbage collectors. */
    public HeapAfterBurst() {
        this(countOf(ManagementFactory.getGarbageCollectorMXBeans()), System::gc);
    }

    /**
     * Uses the given collector.
     *
     * @param collections returns the number of collections so far, including full ones
     * @param fullCollection runs a full collection
     */
    HeapAfterBurst(LongSupplier collections, Runnable fullCollection) {
        this.collections = collections;
        this.fullCollection = fullCollection;
    }

    private static LongSupplier countOf(List<GarbageCollectorMXBean> collectors) {
        return () -> {
            long count = 0;
            for (GarbageCollectorMXBean collector : collectors) {
                count += collector.getCollectionCount();
            }
            return count;
        };
    }

    /**
     * Runs a full collection if a burst has ended, which is the case when no collection has happened since the previous
     * call. Call it every few seconds.
     */
    public void collectIfBurstEnded() {
        long now = collections.getAsLong();
        if (now != countAtLastCall) {
            countAtLastCall = now;
            return;
        }
        if (now - countWhenLastIdle >= MIN_BURST_COLLECTIONS) {
            fullCollection.run();
            countAtLastCall = collections.getAsLong();
        }
        countWhenLastIdle = countAtLastCall;
    }
}
