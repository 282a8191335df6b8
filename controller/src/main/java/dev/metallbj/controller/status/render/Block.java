package dev.metallbj.controller.status.render;

import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Problem;
import java.util.List;
import java.util.function.Function;

/** A part of a response's text. {@link TextPrinter} formats it. */
public sealed interface Block {
    /** A line in the color of its level. */
    record Line(Level level, String text) implements Block {}

    /** Lines without color or indentation. */
    record Plain(List<String> lines) implements Block {}

    /** Problems with their severity, fix and affected Services. Prints nothing if there are none. */
    record Problems(String heading, List<Problem> problems) implements Block {}

    /** Indented lines under an optional heading. Prints nothing if there are none. */
    record Section(String heading, List<String> lines) implements Block {}

    /**
     * A table in the style of kubectl. Prints nothing if it has no rows.
     *
     * @param narrow the number of columns that are shown without {@code -o wide}
     */
    record Table(List<String> columns, int narrow, List<List<String>> rows) implements Block {
        /** @param header the column names, separated by commas; those after a {@code |} are shown only with {@code -o wide} */
        static <T> Table of(String header, List<T> items, Function<T, List<String>> cells) {
            return new Table(
                    List.of(header.split("[,|]", -1)),
                    header.split("\\|", -1)[0].split(",", -1).length,
                    Response.lazily(items, cells));
        }
    }
}
