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
import dev.metallbj.lab.bench.reply.ArpLatencyBenchmark;
import dev.metallbj.lab.bench.reply.ArpNoiseBenchmark;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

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
    @ParameterizedTest
    @FieldSource("dev.metallbj.lab.bench.PerformancePage#PAGES")
    void thePublishedPagesShowThePublishedNumbers(String name) throws IOException {
        Path file = ProjectFiles.get(name);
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
        Set<String> selected = Bench.select(Options.parse(List.of(), Bench.names()), notice -> {}).stream()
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
    void quickBenchmarksTakeAtMostFiveMinutes() {
        assertTrue(Bench.quickSeconds() <= 300, Bench.quickSeconds() + " s");
    }

    @Test
    void onlyTimesAndRatesAreNormalizedByTheCalibration() {
        MachineState slow = new MachineState(0, 200);
        assertEquals(OptionalDouble.of(5), slow.ratio(Measure.of("start", 1, "s")));
        assertEquals(OptionalDouble.of(0.01), slow.ratio(Measure.of("p50", 2, "ms")));
        assertEquals(OptionalDouble.of(10_000), slow.ratio(Measure.of("answers", 50_000, "1/s")));
        assertEquals(OptionalDouble.empty(), slow.ratio(Measure.of("RSS", 100, "MiB")));
        assertEquals(OptionalDouble.empty(), slow.ratio(Measure.of("threads", 30, "")));
    }

    @Test
    void theCalibrationLoopIsUnchanged() {
        assertEquals(CalibrationLoop.RESULT, CalibrationLoop.loop());
    }

    @Test
    void theJsonReportHasComparableResults(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("bench.json");
        JsonReport.write(file, MACHINE, Effort.QUICK, Instant.EPOCH, List.of(result(0.5)));

        JsonNode figure = new ObjectMapper().readTree(file.toFile()).at("/figures/0");
        assertEquals(100, figure.path("pureWorkMillis").asDouble());
        assertEquals(12.5, figure.path("seconds").asDouble());
        JsonNode measure = figure.at("/rows/1/measures/0");
        assertEquals(0.02, measure.path("perPureWork").asDouble());
        assertFalse(measure.path("held").asBoolean());
        assertFalse(figure.at("/rows/1/measures/1").has("perPureWork"));
        var expected = new PublishedResult("arp", Instant.EPOCH, MACHINE, Effort.QUICK, 0.5, ROWS);
        assertEquals(List.of(expected), JsonReport.read(file));
    }

    private static PublishedResult published(String name) {
        return new PublishedResult(name, Instant.EPOCH, MACHINE, Effort.FULL, 0.5, ROWS);
    }

    private static BenchmarkResult result(double load) {
        return new BenchmarkResult("arp", "ARP", ROWS, new MachineState(load, 100), Duration.ofMillis(12_500));
    }

    @Test
    void optionsSelectBenchmarksAndRejectUnknownNames() {
        BenchmarkDefinition arp = BenchmarkDefinition.quick("arp", "ARP", 15, new ArpLatencyBenchmark());
        BenchmarkDefinition noise = BenchmarkDefinition.of("noise", "requests for others", new ArpNoiseBenchmark());
        var names = List.of("arp", "noise");
        assertEquals(Effort.QUICK, Options.parse(List.of("--quick"), names).effort());
        assertFalse(Options.parse(List.of(), names).wants(noise));
        assertFalse(Options.parse(List.of("--only=arp"), names).wants(noise));
        assertFalse(Options.parse(List.of("--quick"), names).wants(noise));
        assertTrue(Options.parse(List.of("--quick"), names).wants(arp));
        assertTrue(Options.parse(List.of("--quick", "--only=noise"), names).wants(noise));
        var unknown =
                assertThrows(IllegalArgumentException.class, () -> Options.parse(List.of("--only=unknown"), names));
        assertEquals("unknown benchmark \"unknown\"; valid names: [arp, noise]", unknown.getMessage());
    }
}
