package dev.metallbj.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PerformancePageTest {
    private static final String RESULTS = "lab/bench/bench.json";
    private static final Machine MACHINE = new Machine(2, 4096, "Linux 6", "OpenJDK 25");
    private static final List<Row> ROWS = List.of(
            Row.of("fast", Measure.of("p99", 0.25, "ms").below(1)),
            Row.of("slow", Measure.of("p99", 2, "ms").below(1), Measure.of("lost", 1_300, "")));

    @Test
    void updateReplacesOnlyTheMarkedTable() {
        String page = "before\n<!-- bench arp -->\nold\n<!-- end -->\nbetween\n<!-- held -->\n<!-- end -->\n";

        assertEquals("""
                before
                <!-- bench arp -->

                | scenario | p99 (ms) | lost  |
                |----------|----------|-------|
                | fast     | 0.250    | –     |
                | slow     | 2        | 1,300 |

                <!-- end -->
                between
                <!-- held -->
                <!-- end -->
                """, PerformancePage.update(page, List.of(published("arp"))));
    }

    @Test
    void theConsoleTableShowsTargets() {
        assertEquals("""
                | scenario | p99 (ms)                   | lost  |
                |----------|----------------------------|-------|
                | fast     | 0.250 (target < 1)         | –     |
                | slow     | 2 (**missed**, target < 1) | 1,300 |
                """, new MarkdownTable(ROWS).text());
    }

    @Test
    void aMarkerCanSelectColumns() {
        String page = PerformancePage.update(
                "<!-- bench arp | lost -->\n<!-- end -->\n", List.of(published("arp"), published("ndp")));

        assertTrue(page.contains("| scenario | lost  |\n|----------|-------|\n| slow     | 1,300 |\n\n"), page);
    }

    @Test
    void aBenchmarkNeedsNoTable() {
        assertEquals("prose\n", PerformancePage.update("prose\n", List.of(published("arp"))));
    }

    @Test
    void rejectsAMarkerWithAnUnknownBenchmarkOrColumn() {
        var figures = List.of(published("arp"));
        var figure = assertThrows(
                IllegalArgumentException.class,
                () -> PerformancePage.update("<!-- bench noise -->\n<!-- end -->\n", figures));
        assertEquals("the page refers to the unknown benchmark \"noise\"; valid names: [arp]", figure.getMessage());
        var column = assertThrows(
                IllegalArgumentException.class,
                () -> PerformancePage.update("<!-- bench arp | p50 -->\n<!-- end -->\n", figures));
        assertTrue(String.valueOf(column.getMessage())
                .startsWith("the page refers to the unknown column \"p50\" of the benchmark \"arp\""));
    }

    /** With {@code -Ddocs.update=true}, regenerates the tables from the stored results without running a benchmark. */
    @Test
    void thePublishedPageShowsThePublishedNumbers() throws IOException {
        Path file = ProjectFiles.get(PerformancePage.PAGE);
        String page = Files.readString(file);
        String wanted = PerformancePage.update(page, JsonReport.read(ProjectFiles.get(RESULTS)));
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(file, wanted);
            return;
        }
        assertEquals(wanted, page, file + " does not match " + RESULTS + "; run this test with -Ddocs.update=true");
    }

    @Test
    void everyPublishedBenchmarkIsListed() throws IOException {
        String page = Files.readString(ProjectFiles.get("docs/development/benchmarks.md"));
        for (String name : PerformancePage.BENCHMARKS) {
            assertTrue(page.contains("\n| `" + name + "` |"), name);
        }
    }

    @Test
    void aDefaultRunMeasuresExactlyThePublishedResults() throws IOException {
        Set<String> published = JsonReport.read(ProjectFiles.get(RESULTS)).stream()
                .map(PublishedResult::name)
                .collect(Collectors.toSet());
        Set<String> selected = Bench.select(Options.parse(List.of(), Bench.names())).stream()
                .map(BenchmarkDefinition::name)
                .collect(Collectors.toSet());
        assertEquals(published, selected);
    }

    @Test
    void countsMissedTargets() {
        assertEquals(1, result(0).missed());
        assertFalse(Measure.of("p99", 2, "ms").missed());
    }

    @Test
    void theJsonReportCanBeReadBack(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("bench.json");
        JsonReport.write(file, MACHINE, Effort.QUICK, Instant.EPOCH, List.of(result(0.5)));

        JsonNode figure = new ObjectMapper().readTree(file.toFile()).at("/figures/0");
        assertEquals(12.5, figure.path("seconds").asDouble());
        JsonNode measure = figure.at("/rows/1/measures/0");
        assertFalse(measure.path("held").asBoolean());
        var expected = new PublishedResult("arp", Instant.EPOCH, MACHINE, Effort.QUICK, 0.5, ROWS);
        assertEquals(List.of(expected), JsonReport.read(file));
    }

    private static PublishedResult published(String name) {
        return new PublishedResult(name, Instant.EPOCH, MACHINE, Effort.FULL, 0.5, ROWS);
    }

    private static BenchmarkResult result(double load) {
        return new BenchmarkResult("arp", "ARP", ROWS, load, Duration.ofMillis(12_500));
    }

    @Test
    void optionsSelectTheEffortAndRejectUnknownNames() {
        var names = List.of("arp", "heap");
        assertEquals(Effort.QUICK, Options.parse(List.of("--quick"), names).effort());
        var unknown =
                assertThrows(IllegalArgumentException.class, () -> Options.parse(List.of("--only=unknown"), names));
        assertEquals("unknown benchmark \"unknown\"; valid names: [arp, heap]", unknown.getMessage());
    }
}
