package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class BenchmarkSelectionTest {
    @Test
    void aQuickRunSelectsTheQuickBenchmarksUnlessOthersAreNamed() {
        assertEquals(Options.QUICK_BENCHMARKS, select("--quick"));
        assertEquals(List.of("heap"), select("--quick", "--only=heap"));
    }

    @Test
    void anUnknownNameIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> select("--only=arp,footprint"));
    }

    private static List<String> select(String... arguments) {
        return Bench.select(Options.parse(List.of(arguments), Bench.names())).stream()
                .map(BenchmarkDefinition::name)
                .toList();
    }
}
