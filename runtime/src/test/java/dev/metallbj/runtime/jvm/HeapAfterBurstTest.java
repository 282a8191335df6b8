package dev.metallbj.runtime.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HeapAfterBurstTest {
    private long young;
    private long full;
    private final HeapAfterBurst heap = new HeapAfterBurst(() -> young + full, () -> full++);

    @Test
    void collectsOnceAfterABurstHasEnded() {
        young = 10;
        heap.collectIfBurstEnded();
        young = 20;
        heap.collectIfBurstEnded();
        assertEquals(0, full, "during the burst");
        heap.collectIfBurstEnded();
        assertEquals(1, full, "after the burst");
        heap.collectIfBurstEnded();
        heap.collectIfBurstEnded();
        assertEquals(1, full, "once");
        young = 30;
        heap.collectIfBurstEnded();
        heap.collectIfBurstEnded();
        assertEquals(2, full, "after the next burst");
    }

    @Test
    void occasionalCollectionsAreNotABurst() {
        for (int i = 0; i < 10; i++) {
            young++;
            heap.collectIfBurstEnded();
            heap.collectIfBurstEnded();
        }
        assertEquals(0, full);
    }
}
