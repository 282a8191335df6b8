package dev.metallbj.controller.service.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that decisions wait for one shared check for the legacy ConfigMap. */
class LegacyConfigLookupTest {
    private final List<Runnable> checks = new ArrayList<>();
    private final List<String> decisions = new ArrayList<>();

    @Test
    void decisionsWaitForOneSharedCheck() {
        try (ReconcilerThread thread = new ReconcilerThread()) {
            LegacyConfigLookup missing = new LegacyConfigLookup(Optional::empty, checks::add, thread);
            missing.whenKnown(() -> decisions.add("first"));
            missing.whenKnown(() -> decisions.add("second"));
            missing.checkLater(() -> decisions.add("later"));
            assertEquals(1, checks.size());
            assertEquals(List.of(), decisions);

            checks.getFirst().run();
            assertEquals(List.of("first", "second"), decisions);
            missing.whenKnown(() -> decisions.add("third"));
            assertEquals(List.of("first", "second", "third"), decisions, "the last result is recent");
            assertEquals(1, checks.size());
        }
    }
}
