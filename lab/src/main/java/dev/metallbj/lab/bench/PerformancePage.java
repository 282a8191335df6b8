package dev.metallbj.lab.bench;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tables in {@code docs/reference/performance.md}: each stands between {@code <!-- bench NAME -->} and {@code <!-- end -->} and is made from the
 * published figure of that name; the rest of the page is written by people. {@code <!-- bench NAME | COLUMN | COLUMN -->} shows these columns
 * only. A figure without a place is in the JSON alone.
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
        String samples = figure.effort() == Effort.QUICK ? "Few samples (QUICK), on " : "On ";
        return "\n" + new MarkdownTable(rows).text() + "\n" + samples + figure.machine() + ", load average "
                + MarkdownTable.number(figure.load()) + " before.\n";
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
