package dev.metallbj.runtime.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Gives back what a burst of work has made of the heap, once the burst is over: the serial collector looks at the old generation only when it is full,
 * and what died there in the meantime stays in memory. A full collection of 15 MB takes some 30 ms of CPU, so this is not for a program that has to
 * answer within milliseconds. One thread.
 */
public final class HeapAfterBurst {
    /** Collections without a pause between them: fewer cannot have moved much into the old generation. */
    private static final long BURST = 3;

    private final LongSupplier collections;
    private final Runnable fullCollection;
    private long before;
    private long atLastCalm;

    /** Of this JVM. */
    public HeapAfterBurst() {
        this(countOf(ManagementFactory.getGarbageCollectorMXBeans()), System::gc);
    }

    /**
     * @param collections until now, full ones included
     * @param fullCollection runs one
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

    /** Looks whether a burst has ended: called every few seconds, none of which may have seen a collection. */
    public void look() {
        long now = collections.getAsLong();
        if (now != before) {
            before = now;
            return;
        }
        if (now - atLastCalm >= BURST) {
            fullCollection.run();
            before = collections.getAsLong();
        }
        atLastCalm = before;
    }
}
