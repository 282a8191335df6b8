package dev.metallbj.runtime.cli;

import dev.metallbj.config.IpAddress;
import dev.metallbj.text.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Parses and prints the values of a flag.
 *
 * @param placeholder represents the value in {@code --help}, for example {@code PORT}
 * @param expected describes a valid value, and completes the message "must be ..."
 * @param reader parses a value, and throws {@link IllegalArgumentException} if it is invalid
 * @param printer formats the default value for {@code --help}
 * @param standsAlone whether the flag may be given without a value, which then means {@code true}
 */
public record ValueType<T>(
        String placeholder,
        String expected,
        Function<String, T> reader,
        Function<T, String> printer,
        boolean standsAlone) {

    /** Accepts any string, including the empty one. */
    public static ValueType<String> text(String placeholder) {
        return new ValueType<>(placeholder, "text", text -> text, text -> text, false);
    }

    /** Accepts a decimal integer from {@code min} to {@code max}, inclusive. */
    public static ValueType<Integer> integer(String placeholder, int min, int max) {
        String expected = "a number from " + min + " to " + max;
        return new ValueType<>(placeholder, expected, text -> readInteger(text, min, max), String::valueOf, false);
    }

    /** Accepts a TCP or UDP port. The flag's description defines the meaning of 0. */
    public static ValueType<Integer> port() {
        return integer("PORT", 0, 65535);
    }

    /** Accepts an IP address without a port, or the empty string for none. */
    public static ValueType<Optional<IpAddress>> address() {
        return new ValueType<>(
                "ADDRESS",
                "an IP address such as 127.0.0.1",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(IpAddress.parse(text)),
                address -> address.map(IpAddress::toString).orElse(""),
                false);
    }

    /** Accepts Go's booleans: 1, t, true, 0, f and false, in lower, upper or title case. */
    public static ValueType<Boolean> bool() {
        return new ValueType<>("", "true or false", ValueType::readBoolean, String::valueOf, true);
    }

    /** Accepts a non-negative Go duration such as {@code 1m30s}. Only {@code 0} needs no unit. */
    public static ValueType<Duration> duration() {
        return new ValueType<>(
                "DURATION", "a duration such as 300ms, 10s or 1m30s", GoDuration::parse, GoDuration::print, false);
    }

    /** Accepts a Go duration from {@code min} to {@code max}, inclusive. */
    public static ValueType<Duration> duration(Duration min, Duration max) {
        String expected = "a duration from " + GoDuration.print(min) + " to " + GoDuration.print(max);
        return new ValueType<>("DURATION", expected, text -> readDuration(text, min, max), GoDuration::print, false);
    }

    /** Accepts the lower-case name of an enum constant. */
    public static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type) {
        List<E> constants = List.of(type.getEnumConstants());
        String choices = constants.stream().map(ValueType::lower).collect(Collectors.joining("|"));
        return new ValueType<>(
                choices, "one of " + choices, text -> readConstant(constants, text), ValueType::lower, false);
    }

    /** Accepts a comma-separated list. Whitespace around the items and empty items are dropped. */
    public static ValueType<List<String>> list(String placeholder) {
        return new ValueType<>(
                placeholder, "a comma-separated list", ValueType::readList, list -> String.join(",", list), false);
    }

    /** Returns the same type for a flag whose default is to have no value. */
    public ValueType<Optional<T>> optional() {
        return new ValueType<>(
                placeholder,
                expected,
                text -> Optional.of(reader.apply(text)),
                value -> value.map(printer).orElse(""),
                standsAlone);
    }

    private static int readInteger(String text, int min, int max) {
        int value = Integer.parseInt(text);
        if (value < min || value > max) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    private static Duration readDuration(String text, Duration min, Duration max) {
        Duration value = GoDuration.parse(text);
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    private static boolean readBoolean(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw new IllegalArgumentException();
        };
    }

    private static <E extends Enum<E>> E readConstant(List<E> constants, String text) {
        for (E constant : constants) {
            if (lower(constant).equals(text)) {
                return constant;
            }
        }
        throw new IllegalArgumentException();
    }

    private static List<String> readList(String text) {
        List<String> items = new ArrayList<>();
        for (String item : Arrays.asList(text.split(",", -1))) {
            if (!item.isBlank()) {
                items.add(item.strip());
            }
        }
        return List.copyOf(items);
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
