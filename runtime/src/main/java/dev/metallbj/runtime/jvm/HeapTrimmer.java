package dev.metallbj.runtime.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Keeps the heap close to the live data. The serial collector expands the old generation up to {@code -Xmx} before it
 * collects it, and no flag changes that. This class runs a full collection once the old generation probably holds enough
 * garbage to be worth the pause. Newly compiled code counts as garbage too, because only full collections unload the
 * code that is no longer used. Not thread-safe.
 */
public final class HeapTrimmer {
    /** How often to call {@link #trimIfNeeded}. */
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** An idle process tolerates this much garbage, or an eighth of the live data if that is more. */
    private static final long MIN_GARBAGE_BYTES = 2 << 20;

    private static final int GARBAGE_DIVISOR = 8;

    /** A busy process tolerates this many times as much, so that a pause rarely delays a failover. */
    private static final int BUSY_FACTOR = 2;

    /** A lower bound for both components. Deleting a Service creates garbage without any growth of the heap. */
    private static final long BYTES_PER_SERVICE = 1 << 10;

    /** The state of the heap. */
    interface Heap {
        /** Returns the number of young and full collections so far. */
        long collections();

        /** Returns the used size of the old generation and the code cache, which only a full collection reduces. */
        long retainedBytes();
    }

    private final Heap heap;
    private final IntSupplier services;
    private final Runnable fullCollection;

    /** The live data apart from the Services. */
    private long baseBytes;

    /** The growth that causes no collection. It is zero after the first one. */
    private long warmUpBytes;

    private long collections;
    private boolean wasBusy;

    /**
     * Creates a trimmer that takes the present content of the heap to be live.
     *
     * @param services returns the number of cached Services
     * @param fullCollection runs a full collection, as {@link System#gc} does
     * @param warmUpBytes the growth to tolerate before the first collection, while the process still runs code for the
     *     first time
     */
    public HeapTrimmer(IntSupplier services, Runnable fullCollection, long warmUpBytes) {
        this(new ProcessHeap(), services, fullCollection, warmUpBytes);
    }

    HeapTrimmer(Heap heap, IntSupplier services, Runnable fullCollection, long warmUpBytes) {
        this.heap = heap;
        this.services = services;
        this.fullCollection = fullCollection;
        this.warmUpBytes = warmUpBytes;
        this.baseBytes = heap.retainedBytes() - serviceBytes();
        this.collections = heap.collections();
    }

    /** Runs a full collection if it is worthwhile, which pauses all threads. */
    public void trimIfNeeded() {
        boolean isBusy = heap.collections() != collections;
        // Work that creates garbage also causes young collections.
        if ((isBusy || wasBusy) && hasTooMuchGarbage(isBusy ? BUSY_FACTOR : 1)) {
            fullCollection.run();
            warmUpBytes = 0;
            baseBytes = heap.retainedBytes() - serviceBytes();
        }
        collections = heap.collections();
        wasBusy = isBusy;
    }

    private boolean hasTooMuchGarbage(int factor) {
        long used = heap.retainedBytes();
        long serviceBytes = serviceBytes();
        // The collector may have run a full collection of its own.
        baseBytes = Math.min(baseBytes, used - serviceBytes);
        long live = baseBytes + serviceBytes;
        return used - live >= Math.max(warmUpBytes, factor * Math.max(MIN_GARBAGE_BYTES, live / GARBAGE_DIVISOR));
    }

    private long serviceBytes() {
        return services.getAsInt() * BYTES_PER_SERVICE;
    }

    /** The heap of this JVM or native binary. */
    private static final class ProcessHeap implements Heap {
        private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();

        // HotSpot has "Tenured Gen" and "CodeCache", and the native binary "old generation space".
        private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().matches("(?i).*(tenured|old) gen.*|CodeCache"))
                .toList();

        @Override
        public long collections() {
            return collectors.stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                    .sum();
        }

        @Override
        public long retainedBytes() {
            return pools.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
        }
    }
}
