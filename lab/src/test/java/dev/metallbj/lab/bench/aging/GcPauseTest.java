package dev.metallbj.lab.bench.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class GcPauseTest {
    @Test
    void parsesOnlyTheLinesOfCollections() {
        assertEquals(
                Optional.of(new GcPause(true, 11, 41.21)),
                GcPause.parse("[9.120s][info][gc] GC(7) Pause Full (System.gc()) 14M->11M(15M) 41.210ms"));
        assertEquals(
                Optional.of(new GcPause(false, 9, 1.5)),
                GcPause.parse("[1.031s][info][gc] GC(6) Pause Young (Allocation Failure) 10M->9M(11M) 1.500ms"));
        assertEquals(Optional.empty(), GcPause.parse("[0.004s][info][gc] Using Serial"));
    }
}
