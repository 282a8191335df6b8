package dev.metallbj.runtime.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests when the trimmer collects. {@code HeapGrowthIT} tests its effect on the real components. */
class HeapTrimmerTest {
    private static final long MIB = 1 << 20;
    private static final long BASE = 10 * MIB;
    private static final long SERVICE_BYTES = 1_500;

    private final ModelHeap heap = new ModelHeap();
    private final HeapTrimmer trimmer = new HeapTrimmer(heap, () -> heap.services, heap::collect, 0);

    private static final class ModelHeap implements HeapTrimmer.Heap {
        int services;
        long garbage;
        long collections;
        int fullCollections;

        void promote(long bytes) {
            garbage += bytes;
            collections++;
        }

        void setServices(int count) {
            promote(Math.max(0, services - count) * SERVICE_BYTES);
            services = count;
        }

        @Override
        public long collections() {
            return collections;
        }

        @Override
        public long retainedBytes() {
            return BASE + services * SERVICE_BYTES + garbage;
        }

        void collect() {
            garbage = 0;
            collections++;
            fullCollections++;
        }
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            trimmer.trimIfNeeded();
        }
    }

    @Test
    void collectionsThatPromoteLittleCauseNoPause() {
        for (int i = 0; i < 1_000; i++) {
            heap.promote(1_000);
            check(2);
        }

        assertEquals(0, heap.fullCollections);
    }

    @Test
    void collectsOnceWhenABurstHasEnded() {
        heap.promote(3 * MIB);
        check(1);
        assertEquals(0, heap.fullCollections, "the burst may be a failover");

        check(100);
        assertEquals(1, heap.fullCollections);
    }

    @Test
    void toleratesTheWarmUpOnlyOnce() {
        HeapTrimmer warming = new HeapTrimmer(heap, () -> heap.services, heap::collect, 6 * MIB);
        for (int mib = 1; mib <= 8; mib++) {
            heap.promote(MIB);
            warming.trimIfNeeded();
            warming.trimIfNeeded();
            assertEquals(mib < 6 ? 0 : mib < 8 ? 1 : 2, heap.fullCollections, mib + " MiB");
        }
    }

    @Test
    void boundsTheGarbageOfAProcessThatIsNeverIdle() {
        for (int i = 0; i < 400; i++) {
            heap.promote(MIB / 4);
            check(1);
            assertTrue(heap.garbage < 4 * MIB);
        }

        assertEquals(25, heap.fullCollections);
    }

    @Test
    void newServicesAreNotMistakenForGarbage() {
        for (int services = 0; services <= 10_000; services += 100) {
            heap.setServices(services);
            check(1);
        }

        assertEquals(0, heap.fullCollections);
    }

    @Test
    void releasesDeletedServicesAlthoughTheHeapHasNotGrown() {
        heap.setServices(10_000);
        check(2);

        heap.setServices(5_000);
        check(2);

        assertEquals(0, heap.garbage);
    }

    @Test
    void followsAFullCollectionThatItDidNotRun() {
        heap.garbage = 20 * MIB;
        HeapTrimmer late = new HeapTrimmer(heap, () -> heap.services, heap::collect, 0);
        heap.collect();
        late.trimIfNeeded();

        heap.promote(4 * MIB);
        late.trimIfNeeded();

        assertEquals(0, heap.garbage);
    }
}
