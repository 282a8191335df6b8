package dev.metallbj.lab.bench.measure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats a benchmark's rows as a Markdown table, with padded columns so that it is readable as plain text. */
public final class MarkdownTable {
    private static final String EMPTY_CELL = "–";

    private final List<List<String>> lines = new ArrayList<>();

    /** Uses the columns of all rows in order of first appearance. A row may lack some of them. */
    public MarkdownTable(List<Row> rows) {
        Map<String, String> columns = new LinkedHashMap<>();
        rows.forEach(row -> row.measures().forEach(m -> columns.putIfAbsent(m.name(), heading(m))));
        List<String> head = new ArrayList<>(List.of("scenario"));
        head.addAll(columns.values());
        lines.add(head);
        rows.forEach(row -> lines.add(cells(row, columns.keySet())));
    }

    private static String heading(Measure measure) {
        return measure.unit().isEmpty() ? measure.name() : measure.name() + " (" + measure.unit() + ")";
    }

    private static List<String> cells(Row row, Iterable<String> columns) {
        List<String> cells = new ArrayList<>(List.of(row.subject()));
        for (String column : columns) {
            cells.add(row.measures().stream()
                    .filter(measure -> measure.name().equals(column))
                    .findFirst()
                    .map(MarkdownTable::cell)
                    .orElse(EMPTY_CELL));
        }
        return cells;
    }

    private static String cell(Measure measure) {
        String value = number(measure.value());
        if (measure.limit().isEmpty()) {
            return value;
        }
        String verdict = measure.missed() ? "**missed**, target" : "target";
        return value + " (" + verdict + (measure.isMinimum() ? " ≥ " : " < ")
                + number(measure.limit().getAsDouble()) + ")";
    }

    /** Formats a number with about three significant digits, which is more than a second run would reproduce. */
    public static String number(double value) {
        double size = Math.abs(value);
        if (size >= 1000) {
            return String.format(Locale.ROOT, "%,d", Math.round(value));
        }
        if (value == Math.rint(value)) {
            return Long.toString((long) value);
        }
        String format = size >= 100 ? "%.0f" : size >= 10 ? "%.1f" : size >= 1 ? "%.2f" : "%.3f";
        return String.format(Locale.ROOT, format, value);
    }

    /** Returns the table, with a newline after each row. */
    public String text() {
        int[] widths = new int[lines.getFirst().size()];
        lines.forEach(line -> {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], line.get(i).length());
            }
        });
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            append(text, lines.get(i), widths);
            if (i == 0) {
                rule(text, widths);
            }
        }
        return text.toString();
    }

    private static void append(StringBuilder text, List<String> line, int[] widths) {
        for (int i = 0; i < widths.length; i++) {
            String cell = line.get(i);
            text.append("| ").append(cell).repeat(' ', widths[i] - cell.length() + 1);
        }
        text.append("|\n");
    }

    private static void rule(StringBuilder text, int[] widths) {
        for (int width : widths) {
            text.append("|").repeat('-', width + 2);
        }
        text.append("|\n");
    }
}
