package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the heap of each component, with the flags of its start script, follows the live data while the cluster keeps
 * changing.
 */
@NeedsLab
@Tag("jvm")
class HeapGrowthIT {
    private static final int ROUNDS = 16;

    /** Limits the garbage between two checks of the heap, however fast the machine is. */
    private static final Duration ROUND_PAUSE = Duration.ofMillis(700);

    /** The tolerated garbage, the garbage between two checks, and the young generation. */
    private static final double MAX_GROWTH_MIB = 12;

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void theHeapDoesNotGrowWhileServicesAreReplacedByEquallyLargeOnes() {
        try (Lab lab = Lab.withSharedApiServer()
                .nodes(1)
                .withoutDataPath()
                .withoutGossip()
                .start()) {
            LargeServices.create(lab);
            List<ComponentProcess> components =
                    List.of(lab.startController(), lab.startSpeaker(lab.nodes().getFirst()));
            components.forEach(component -> component.awaitReady(TIMEOUT));
            Map<ComponentProcess, Double> initial = new HashMap<>();
            components.forEach(component -> initial.put(component, heapMiB(component)));

            Map<ComponentProcess, Double> growth = new HashMap<>();
            for (int round = 1; round <= ROUNDS; round++) {
                LargeServices.update(lab, round);
                Await.pause(ROUND_PAUSE);
                initial.forEach((one, before) -> growth.merge(one, heapMiB(one) - before, Math::max));
            }

            System.out.println("growth of the heap in MiB: " + growth);
            assertTrue(Collections.max(growth.values()) < MAX_GROWTH_MIB, "growth in MiB: " + growth);
        }
    }

    private static double heapMiB(ComponentProcess component) {
        return component.metrics().value("jvm_memory_used_bytes{area=\"heap\"}").orElseThrow() / (1 << 20);
    }
}
