package dev.metallbj.lab.bench;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates the tables of {@code docs/reference/performance.md} from the published benchmark results.
 *
 * <p>Each table is between {@code <!-- bench NAME -->} and {@code <!-- end -->}; the rest of the page is left
 * unchanged. {@code <!-- bench NAME | COLUMN | COLUMN -->} selects columns. The page is for users, so it shows the
 * measured values without the project's internal targets.
 */
final class PerformancePage {
    private static final Pattern PLACE =
            Pattern.compile("(?s)(<!-- bench ([a-z-]+)((?: \\| [^|>\\n]+)*) -->\n).*?(<!-- end -->)");

    private PerformancePage() {}

    /**
     * The page with the figures as they are now.
     *
     * @throws IllegalArgumentException naming a figure or column that the page asks for and nobody measured
     */
    static String update(String page, List<PublishedFigure> figures) {
        Map<String, PublishedFigure> byName =
                figures.stream().collect(Collectors.toMap(PublishedFigure::name, Function.identity()));
        return PLACE.matcher(page).replaceAll(place -> {
            PublishedFigure figure = byName.get(place.group(2));
            if (figure == null) {
                throw new IllegalArgumentException(
                        "the page has a place for the figure \"" + place.group(2) + "\"; there are " + byName.keySet());
            }
            return Matcher.quoteReplacement(place.group(1) + table(figure, columns(place.group(3))) + place.group(4));
        });
    }

    private static List<String> columns(String list) {
        return Pattern.compile(" \\| ").splitAsStream(list).skip(1).toList();
    }

    private static String table(PublishedFigure figure, List<String> columns) {
        List<Row> rows = columns.isEmpty() ? figure.rows() : chosen(figure, columns);
        List<Row> values = rows.stream().map(PerformancePage::withoutTargets).toList();
        String table = new MarkdownTable(values).text();
        LocalDate date = LocalDate.ofInstant(figure.begin(), ZoneOffset.UTC);
        String samples = figure.effort() == Effort.QUICK ? " with few samples" : "";
        return "\n" + table + "\nMeasured on " + date + samples + ": " + figure.machine() + ", load average "
                + MarkdownTable.number(figure.load()) + ".\n";
    }

    private static Row withoutTargets(Row row) {
        List<Measure> values = row.measures().stream()
                .map(measure -> Measure.of(measure.name(), measure.value(), measure.unit()))
                .toList();
        return new Row(row.subject(), values);
    }

    /** Rows that have none of the columns are left out. */
    private static List<Row> chosen(PublishedFigure figure, List<String> columns) {
        Set<String> measured = figure.rows().stream()
                .flatMap(row -> row.measures().stream())
                .map(Measure::name)
                .collect(Collectors.toSet());
        for (String column : columns) {
            if (!measured.contains(column)) {
                throw new IllegalArgumentException("the page asks for the column \"" + column + "\" of the figure \""
                        + figure.name() + "\"; there are " + measured);
            }
        }
        return figure.rows().stream()
                .map(row -> new Row(
                        row.subject(),
                        row.measures().stream()
                                .filter(measure -> columns.contains(measure.name()))
                                .toList()))
                .filter(row -> !row.measures().isEmpty())
                .toList();
    }
}
