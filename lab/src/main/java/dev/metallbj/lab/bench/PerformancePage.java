package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Effort;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates the tables of the {@link #PAGE} from the published benchmark results.
 *
 * <p>Each table is between {@code <!-- bench NAME -->} and {@code <!-- end -->}; the rest of the page is left
 * unchanged. {@code <!-- bench NAME | COLUMN | COLUMN -->} selects columns. A table shows the
 * measured values without the project's internal targets. A benchmark needs no table.
 */
final class PerformancePage {
    static final String PAGE = "docs/development/benchmarks.md";

    /** The benchmarks whose results are published, and which {@code make bench} runs by default. */
    static final Set<String> BENCHMARKS = Set.of(
            "startup",
            "limits",
            "rest",
            "failover-repeated",
            "failover-time",
            "failover-large",
            "freeze",
            "bgp-outage");

    private static final Pattern TABLE_MARKER =
            Pattern.compile("(?s)(<!-- bench ([a-z-]+)((?: \\| [^|>\\n]+)*) -->\n).*?(<!-- end -->)");

    private PerformancePage() {}

    /**
     * Returns the page with regenerated tables.
     *
     * @throws IllegalArgumentException if the page refers to a benchmark or column without results
     */
    static String update(String page, List<PublishedResult> benchmarks) {
        Map<String, PublishedResult> byName =
                benchmarks.stream().collect(Collectors.toMap(PublishedResult::name, Function.identity()));
        return TABLE_MARKER.matcher(page).replaceAll(place -> {
            PublishedResult benchmark = byName.get(place.group(2));
            if (benchmark == null) {
                throw new IllegalArgumentException("the page refers to the unknown benchmark \"" + place.group(2)
                        + "\"; valid names: " + byName.keySet());
            }
            return Matcher.quoteReplacement(
                    place.group(1) + table(benchmark, columns(place.group(3))) + place.group(4));
        });
    }

    private static List<String> columns(String list) {
        return Pattern.compile(" \\| ").splitAsStream(list).skip(1).toList();
    }

    private static String table(PublishedResult benchmark, List<String> columns) {
        List<Row> rows = columns.isEmpty() ? benchmark.rows() : chosen(benchmark, columns);
        List<Row> values = rows.stream().map(PerformancePage::forUsers).toList();
        String samples = benchmark.effort() == Effort.QUICK ? "Measured with few samples.\n" : "";
        return "\n" + new MarkdownTable(values).text() + "\n" + samples;
    }

    private static Row forUsers(Row row) {
        List<Measure> values = row.measures().stream()
                .map(measure -> Measure.of(measure.name(), measure.value(), measure.unit()))
                .toList();
        return new Row(row.subject(), values);
    }

    /** Selects the columns, and omits rows that have none of them. */
    private static List<Row> chosen(PublishedResult benchmark, List<String> columns) {
        Set<String> measured = benchmark.rows().stream()
                .flatMap(row -> row.measures().stream())
                .map(Measure::name)
                .collect(Collectors.toSet());
        for (String column : columns) {
            if (!measured.contains(column)) {
                throw new IllegalArgumentException("the page refers to the unknown column \"" + column
                        + "\" of the benchmark \"" + benchmark.name() + "\"; valid names: " + measured);
            }
        }
        return benchmark.rows().stream()
                .map(row -> new Row(
                        row.subject(),
                        row.measures().stream()
                                .filter(measure -> columns.contains(measure.name()))
                                .toList()))
                .filter(row -> !row.measures().isEmpty())
                .toList();
    }
}
