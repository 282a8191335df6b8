package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemovedBenchmarksTest {
    private final List<String> printed = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip-cut,interfaces,partition,pause,start,wire-check",
                "failover,flags,footprint,noise,scale,service,status-page"
            })
    void removedNamesAreAcceptedAndSelectNoBenchmark(String names) {
        assertEquals(List.of(), select("--only=" + names));
        assertEquals(names.split(",").length, printed.size(), printed::toString);
    }

    @Test
    void aQuickRunSelectsOnlyExistingBenchmarks() {
        assertEquals(Options.QUICK_BENCHMARKS, select("--quick"));
        assertEquals(List.of("heap"), select("--quick", "--only=heap,footprint"));
    }

    @Test
    void aRemovedNamePrintsItsTestAndOtherBenchmarksStillRun() {
        assertEquals(List.of("arp"), select("--only=partition,arp"));
        assertEquals(
                List.of("the benchmark \"partition\" was replaced by the integration test SplitBrainIT;"
                        + " see docs/development/testing.md"),
                printed);
    }

    @Test
    void aRemovedNameWithoutATestPrintsASimilarBenchmark() {
        assertEquals(List.of(), select("--only=starts"));
        assertEquals(List.of("the benchmark \"starts\" was removed; the most similar one is \"limits\""), printed);
    }

    @Test
    void everyReplacementExists() throws IOException {
        assertTrue(Bench.names().containsAll(RemovedBenchmarks.BENCHMARKS.values()));
        for (String test : RemovedBenchmarks.TESTS.values()) {
            try (Stream<Path> files = Files.walk(ProjectFiles.root().resolve("lab/src/test/java"))) {
                assertTrue(files.anyMatch(file -> file.endsWith(test + ".java")), test);
            }
        }
    }

    private List<String> select(String... arguments) {
        return Bench.select(Options.parse(List.of(arguments), Bench.names()), printed::add).stream()
                .map(BenchmarkDefinition::name)
                .toList();
    }
}
