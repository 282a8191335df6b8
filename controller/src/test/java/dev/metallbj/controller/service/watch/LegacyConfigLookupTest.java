package dev.metallbj.controller.service.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How seldom it is looked for a configuration that nobody reads, and that nobody is told before. */
class LegacyConfigLookupTest {
    private final List<Runnable> looks = new ArrayList<>();
    private final List<String> told = new ArrayList<>();

    @Test
    void allWhoAreToBeToldWaitForOneLook() {
        try (ReconcilerThread thread = new ReconcilerThread()) {
            LegacyConfigLookup missing = new LegacyConfigLookup(Optional::empty, looks::add, thread);
            missing.whenKnown(() -> told.add("first"));
            missing.whenKnown(() -> told.add("second"));
            missing.lookLater(() -> told.add("later"));
            assertEquals(1, looks.size());
            assertEquals(List.of(), told);

            looks.getFirst().run();
            assertEquals(List.of("first", "second"), told);
            missing.whenKnown(() -> told.add("third"));
            assertEquals(List.of("first", "second", "third"), told, "the answer is fresh");
            assertEquals(1, looks.size());
        }
    }
}
