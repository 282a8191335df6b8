package dev.metallbj.runtime.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapAfterDeletionsTest {
    private int size;

    @Test
    void collectsOnceAfterEachSeriesOfDeletions() {
        assertEquals(List.of(20, 500), sizesAtCollections(10_000, 4_000, 2_000, 20, 20, 20, 3_000, 500, 500, 500));
    }

    @Test
    void ignoresGrowthAndSmallReductions() {
        assertEquals(List.of(), sizesAtCollections(0, 900, 0, 0, 10_000, 10_000, 6_000, 6_000));
    }

    private List<Integer> sizesAtCollections(int... sizes) {
        List<Integer> collected = new ArrayList<>();
        HeapAfterDeletions heap = new HeapAfterDeletions(() -> collected.add(size));
        for (int next : sizes) {
            size = next;
            heap.collectIfShrunk(next);
        }
        return collected;
    }
}
