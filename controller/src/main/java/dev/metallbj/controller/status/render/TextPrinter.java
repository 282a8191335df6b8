package dev.metallbj.controller.status.render;

import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.text.Unseen;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Formats blocks as lines for a terminal. Control characters are escaped, because the text may come from any user. */
public final class TextPrinter {
    private static final int COLUMN_GAP = 3;

    private final boolean hasColor;
    private final boolean isWide;
    private final Consumer<String> output;
    private boolean isFirst = true;

    /** @param output receives each line, without a line break */
    public TextPrinter(boolean hasColor, boolean isWide, Consumer<String> output) {
        this.hasColor = hasColor;
        this.isWide = isWide;
        this.output = output;
    }

    public void print(List<Block> blocks) {
        for (Block block : blocks) {
            switch (block) {
                case Block.Line line -> emit(colored(line.level(), Unseen.escaped(line.text())));
                case Block.Plain plain -> plain.lines().forEach(line -> emit(Unseen.escaped(line)));
                case Block.Problems problems -> {
                    if (!problems.heading().isEmpty() && !problems.problems().isEmpty()) {
                        heading(problems.heading());
                    }
                    problems.problems().forEach(this::print);
                }
                case Block.Section section -> {
                    if (!section.lines().isEmpty()) {
                        heading(section.heading());
                    }
                    section.lines().forEach(line -> emit("  " + Unseen.escaped(line)));
                }
                case Block.Table table -> print(table);
            }
        }
    }

    private void print(Problem problem) {
        String label = problem.level().name();
        String indent = " ".repeat(label.length() + 2);
        emit(colored(problem.level(), label) + "  " + Unseen.escaped(problem.text()));
        emit(indent + "Fix: " + Unseen.escaped(problem.remedy()));
        if (problem.serviceCount() > 0) {
            emit(indent + "Services: " + Phrases.list(problem.services(), problem.serviceCount()));
        }
    }

    private void print(Block.Table table) {
        if (table.rows().isEmpty()) {
            return;
        }
        int[] widths = new int[isWide ? table.columns().size() : table.narrow()];
        Arrays.setAll(widths, i -> table.columns().get(i).length());
        for (List<String> row : table.rows()) {
            Arrays.setAll(widths, i -> Math.max(widths[i], cell(row.get(i)).length()));
        }
        heading("");
        printRow(table.columns(), widths);
        table.rows().forEach(row -> printRow(row, widths));
    }

    private void printRow(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = cell(row.get(i));
            line.append(cell).repeat(' ', i == widths.length - 1 ? 0 : widths[i] - cell.length() + COLUMN_GAP);
        }
        emit(line.toString());
    }

    private static String cell(String text) {
        return text.isEmpty() ? "-" : Unseen.escaped(text);
    }

    private void heading(String heading) {
        if (!isFirst) {
            emit("");
        }
        if (!heading.isEmpty()) {
            emit(heading);
        }
    }

    private String colored(Level level, String text) {
        int color = switch (level) {
            case OK -> 32;
            case UNKNOWN -> 39;
            case WARNING -> 33;
            case ERROR -> 31;
        };
        return hasColor ? "\u001b[" + color + "m" + text + "\u001b[0m" : text;
    }

    private void emit(String line) {
        isFirst = false;
        output.accept(line);
    }

    /** Formats an age as kubectl does: {@code 45s}, {@code 5m}, {@code 3h} or {@code 12d}. */
    static String age(Instant since, Instant now) {
        Duration age = Duration.between(since, now);
        if (age.toMinutes() < 2) {
            return Math.max(0, age.toSeconds()) + "s";
        }
        return age.toHours() < 2 ? age.toMinutes() + "m" : age.toDays() < 2 ? age.toHours() + "h" : age.toDays() + "d";
    }
}
