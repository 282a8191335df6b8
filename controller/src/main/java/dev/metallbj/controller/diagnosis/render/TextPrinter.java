package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.text.ControlCharacters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Prints lines for a terminal. Control characters are escaped, because the text may come from any user. */
public final class TextPrinter {
    private static final int COLUMN_GAP = 3;

    private final boolean hasColor;
    private final boolean isWide;
    private final boolean hasHeaders;
    private final Consumer<String> output;
    private boolean isFirst = true;

    /** Creates a printer that passes each line to {@code output}, without a line break. */
    public TextPrinter(boolean hasColor, boolean isWide, boolean hasHeaders, Consumer<String> output) {
        this.hasColor = hasColor;
        this.isWide = isWide;
        this.hasHeaders = hasHeaders;
        this.output = output;
    }

    void line(String text) {
        emit(ControlCharacters.escape(text));
    }

    void line(Level level, String text) {
        emit(colored(level, ControlCharacters.escape(text)));
    }

    /** Prints a line after a blank line, unless it is empty. */
    void paragraph(String text) {
        if (!text.isEmpty()) {
            separate();
            line(text);
        }
    }

    /** Prints indented lines under a heading, if there are any. */
    <T> void section(String heading, List<T> items, Function<T, String> format) {
        paragraph(items.isEmpty() ? "" : heading);
        items.forEach(item -> line("  " + format.apply(item)));
    }

    void problems(List<Problem> problems) {
        for (Problem problem : problems) {
            String label = problem.level().name();
            String indent = " ".repeat(label.length() + 2);
            emit(colored(problem.level(), label) + "  " + ControlCharacters.escape(problem.text()));
            line(indent + "Fix: " + problem.remedy());
            if (problem.serviceCount() > 0) {
                line(indent + "Services: " + Phrases.list(problem.services(), problem.serviceCount()));
            }
        }
    }

    <T> Table<T> table(List<T> rows) {
        return new Table<>(rows);
    }

    /** A table in the style of kubectl. A cell may be any value, a list or an {@link Optional}. */
    final class Table<T> {
        private final List<T> rows;
        private final List<String> names = new ArrayList<>();
        private final List<Function<T, ?>> cells = new ArrayList<>();

        private Table(List<T> rows) {
            this.rows = rows;
        }

        Table<T> column(String name, Function<T, ?> cell) {
            names.add(name);
            cells.add(cell);
            return this;
        }

        /** Adds a column that only {@code -o wide} shows. */
        Table<T> wide(String name, Function<T, ?> cell) {
            return isWide ? column(name, cell) : this;
        }

        /** Prints the table, if it has rows. */
        void print() {
            if (rows.isEmpty()) {
                return;
            }
            List<List<String>> lines = Response.mapLazily(rows, this::format);
            int[] widths = names.stream().mapToInt(String::length).toArray();
            lines.forEach(line ->
                    Arrays.setAll(widths, i -> Math.max(widths[i], line.get(i).length())));
            separate();
            if (hasHeaders) {
                print(names, widths);
            }
            lines.forEach(line -> print(line, widths));
        }

        private List<String> format(T row) {
            return cells.stream().map(cell -> cell(cell.apply(row))).toList();
        }

        private void print(List<String> row, int[] widths) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length - 1; i++) {
                String cell = row.get(i);
                line.append(cell).repeat(' ', widths[i] - cell.length() + COLUMN_GAP);
            }
            emit(line + row.getLast());
        }
    }

    private static String cell(Object value) {
        String text = switch (value) {
            case Optional<?> optional -> optional.map(TextPrinter::cell).orElse("");
            case List<?> list ->
                Phrases.list(Response.mapLazily(list, String::valueOf)).replace(", ", ",");
            default -> value.toString();
        };
        return text.isEmpty() ? "-" : ControlCharacters.escape(text);
    }

    private String colored(Level level, String text) {
        int color = switch (level) {
            case OK -> 32;
            case NOTE, UNKNOWN -> 39;
            case WARNING -> 33;
            case ERROR -> 31;
        };
        return hasColor ? "\u001b[" + color + "m" + text + "\u001b[0m" : text;
    }

    private void separate() {
        if (!isFirst) {
            emit("");
        }
    }

    private void emit(String line) {
        isFirst = false;
        output.accept(line);
    }
}
