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
        heap.look();
        young = 20;
        heap.look();
        assertEquals(0, full, "during the burst");
        heap.look();
        assertEquals(1, full, "after the burst");
        heap.look();
        heap.look();
        assertEquals(1, full, "once");
        young = 30;
        heap.look();
        heap.look();
        assertEquals(2, full, "after the next burst");
    }

    @Test
    void occasionalCollectionsAreNotABurst() {
        for (int i = 0; i < 10; i++) {
            young++;
            heap.look();
            heap.look();
        }
        assertEquals(0, full);
    }
}
