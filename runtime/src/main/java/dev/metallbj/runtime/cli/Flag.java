package dev.metallbj.runtime.cli;

/**
 * The declaration of a flag.
 *
 * @param name the name without dashes
 * @param environment the variable that applies when the flag is absent, or empty for none
 * @param type how the value is parsed and printed
 * @param fallback the default value
 * @param description one sentence for {@code --help}
 */
public record Flag<T>(String name, String environment, ValueType<T> type, T fallback, String description) {

    /** Declares a flag without an environment variable. */
    public static <T> Flag<T> of(String name, ValueType<T> type, T fallback, String description) {
        return new Flag<>(name, "", type, fallback, description);
    }

    /** Returns a copy with an environment variable that applies when the flag is absent. */
    public Flag<T> orElseFrom(String variable) {
        return new Flag<>(name, variable, type, fallback, description);
    }
}
