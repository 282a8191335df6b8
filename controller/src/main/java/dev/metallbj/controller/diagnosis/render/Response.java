package dev.metallbj.controller.diagnosis.render;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The response to a command.
 *
 * @param isFailure whether the plugin exits with 1
 * @param data the value to serialize for JSON and YAML
 * @param text prints the response for a terminal
 */
public record Response(boolean isFailure, Object data, Consumer<TextPrinter> text) {
    /** The data of a list command. */
    public record Items<T>(List<T> items) {}

    /** Maps a list lazily, so that 10,000 rows are never in memory at once. */
    static <T, R> List<R> mapLazily(List<T> source, Function<T, R> mapper) {
        return new AbstractList<>() {
            @Override
            public R get(int index) {
                return mapper.apply(source.get(index));
            }

            @Override
            public int size() {
                return source.size();
            }
        };
    }
}
