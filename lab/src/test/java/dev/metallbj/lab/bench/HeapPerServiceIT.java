package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.bench.fixture.BenchLab;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.resources.HeapSampler;
import dev.metallbj.lab.bench.resources.RetainedHeapBenchmark;
import dev.metallbj.lab.process.LiveHeap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the heap that each component retains per Service, because 10,000 Services must fit into 100 MiB. The smaller
 * Service count is about the capacity of the Event cache. Between the two counts every hash table doubles once, as it
 * does at any larger scale.
 */
@NeedsLab
@Tag("slow")
@Tag("jvm")
class HeapPerServiceIT {
    private static final int FEW = 500;
    private static final int MANY = 1_100;
    /**
     * The limit includes a margin: with so few Services, one temporary buffer in a sample adds 300 bytes per Service.
     * {@link RetainedHeapBenchmark} measures precisely and enforces the exact limits.
     */
    private static final int CONTROLLER_BYTES = 1_600;

    /** Includes the Service's EndpointSlice. */
    private static final int SPEAKER_BYTES = 2_100;

    @Test
    void heapPerServiceStaysBelowTheLimit() {
        Progress progress = new Progress(System.out);
        try (Lab lab = BenchLab.start(3, BenchLab.LARGE_POOL, progress);
                HeapSampler heap = new HeapSampler(lab, progress)) {
            HeapSampler.Count few = heap.count(FEW);
            HeapSampler.Count many = heap.count(MANY);
            assertBelow("controller", few.controller(), many.controller(), CONTROLLER_BYTES);
            assertBelow("speaker", few.speaker(), many.speaker(), SPEAKER_BYTES);
        }
    }

    private static void assertBelow(String component, LiveHeap few, LiveHeap many, int limit) {
        double bytes = HeapSampler.bytes(few, many, MANY - FEW);
        System.out.printf("%s: %.0f bytes for one Service%n", component, bytes);
        assertTrue(
                bytes <= limit,
                () -> component + ": " + bytes + " bytes for one Service, more than " + limit + "; by class:\n  "
                        + String.join("\n  ", HeapSampler.byClass(few, many, MANY - FEW)));
    }
}
