package dev.metallbj.lab.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes benchmark results as JSON, each with its time, effort and machine.
 *
 * <p>The file has a {@code format} version, and the list {@code figures} with one entry per benchmark:
 *
 * <ul>
 *   <li>{@code name}, which {@code ONLY=} accepts, and {@code title}
 *   <li>{@code begin}: the start of the run, in UTC
 *   <li>{@code effort}: {@code FULL}, or {@code QUICK} for few samples
 *   <li>{@code seconds}: the duration, including lab setup
 *   <li>{@code loadBefore}: the one-minute load average just before the benchmark
 *   <li>{@code machine}: {@code cores}, {@code memoryMiB}, {@code kernel} and {@code java}
 *   <li>{@code rows}: the scenarios, each with a {@code subject} and its {@code measures}
 * </ul>
 *
 * <p>A measure has these fields:
 *
 * <ul>
 *   <li>{@code name}, {@code value} and {@code unit}, which is empty for a count or a ratio
 *   <li>{@code below} or {@code atLeast}: the target, if there is one; {@code held} is whether it was met
 * </ul>
 */
final class JsonReport {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    /** Increment this when a change would make existing readers misread the file. */
    private static final int FORMAT = 2;

    private static final double MILLIS_PER_SECOND = 1_000;

    private JsonReport() {}

    /** Writes the results to {@code file}, and keeps the existing entries of other benchmarks. */
    static void write(Path file, Machine machine, Effort effort, Instant begin, List<BenchmarkResult> results)
            throws IOException {
        ObjectNode root = MAPPER.createObjectNode();
        root.put("format", FORMAT);
        ArrayNode benchmarks = root.putArray("figures");
        for (JsonNode older : older(file)) {
            String name = older.path("name").asText();
            if (results.stream().noneMatch(result -> result.name().equals(name))) {
                benchmarks.add(older);
            }
        }
        for (BenchmarkResult result : results) {
            ObjectNode benchmark = benchmarks.addObject();
            add(benchmark, result);
            benchmark.put("begin", begin.toString());
            benchmark.put("effort", effort.name());
            benchmark
                    .putObject("machine")
                    .put("cores", machine.cores())
                    .put("memoryMiB", machine.memoryMiB())
                    .put("kernel", machine.kernel())
                    .put("java", machine.java());
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, MAPPER.writeValueAsString(root) + "\n");
    }

    /** Reads a file that {@link #write} has written. */
    static List<PublishedResult> read(Path file) throws IOException {
        List<PublishedResult> benchmarks = new ArrayList<>();
        for (JsonNode benchmark : MAPPER.readTree(file.toFile()).path("figures")) {
            JsonNode machine = benchmark.path("machine");
            List<Row> rows = new ArrayList<>();
            for (JsonNode row : benchmark.path("rows")) {
                List<Measure> measures = new ArrayList<>();
                row.path("measures").forEach(measure -> measures.add(measure(measure)));
                rows.add(new Row(row.path("subject").asText(), measures));
            }
            benchmarks.add(new PublishedResult(
                    benchmark.path("name").asText(),
                    Instant.parse(benchmark.path("begin").asText()),
                    new Machine(
                            machine.path("cores").asInt(),
                            machine.path("memoryMiB").asLong(),
                            machine.path("kernel").asText(),
                            machine.path("java").asText()),
                    Effort.valueOf(benchmark.path("effort").asText()),
                    benchmark.path("loadBefore").asDouble(),
                    rows));
        }
        return benchmarks;
    }

    private static Measure measure(JsonNode node) {
        Measure measure = Measure.of(
                node.path("name").asText(),
                node.path("value").asDouble(),
                node.path("unit").asText());
        if (node.has("atLeast")) {
            return measure.atLeast(node.path("atLeast").asDouble());
        }
        return node.has("below") ? measure.below(node.path("below").asDouble()) : measure;
    }

    private static JsonNode older(Path file) throws IOException {
        return Files.exists(file) ? MAPPER.readTree(file.toFile()).path("figures") : MAPPER.createArrayNode();
    }

    private static void add(ObjectNode benchmark, BenchmarkResult result) {
        benchmark.put("name", result.name());
        benchmark.put("title", result.title());
        benchmark.put("seconds", result.took().toMillis() / MILLIS_PER_SECOND);
        benchmark.put("loadBefore", result.load());
        ArrayNode rows = benchmark.putArray("rows");
        for (Row row : result.rows()) {
            ObjectNode node = rows.addObject().put("subject", row.subject());
            ArrayNode measures = node.putArray("measures");
            row.measures().forEach(measure -> add(measures.addObject(), measure));
        }
    }

    private static void add(ObjectNode node, Measure measure) {
        node.put("name", measure.name());
        node.put("value", measure.value());
        node.put("unit", measure.unit());
        measure.limit()
                .ifPresent(limit -> node.put(measure.isMinimum() ? "atLeast" : "below", limit)
                        .put("held", !measure.missed()));
    }
}
