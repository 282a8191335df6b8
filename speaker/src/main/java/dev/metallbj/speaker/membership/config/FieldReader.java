package dev.metallbj.speaker.membership.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.runtime.cli.ValueType;
import dev.metallbj.text.Truncation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the fields of a JSON object. As in MetalLB, names are case-insensitive, and {@code null} counts as absent. An
 * invalid field is reported and keeps its default.
 */
final class FieldReader {
    private static final ValueType<Duration> DURATION = ValueType.duration();
    private static final Duration MIN_DURATION = Duration.ofMillis(1);
    private static final Duration MAX_DURATION = Duration.ofHours(24);
    private static final int MAX_VALUE_LENGTH = 60;

    private final Map<String, JsonNode> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Consumer<String> problems;

    /**
     * @param problems receives messages that begin with the field's name
     */
    FieldReader(JsonNode object, Consumer<String> problems) {
        object.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        this.problems = problems;
    }

    /** Reads a duration string from 1 ms to 24 h. */
    Duration duration(String name, Duration fallback) {
        Optional<JsonNode> field = take(name);
        if (field.isEmpty()) {
            return fallback;
        }
        Optional<Duration> value = field.filter(JsonNode::isTextual).flatMap(text -> parse(text.textValue()));
        if (value.isEmpty()
                || value.get().compareTo(MIN_DURATION) < 0
                || value.get().compareTo(MAX_DURATION) > 0) {
            String form = "a duration such as \"200ms\", \"5s\" or \"1m30s\", from \"1ms\" to \"24h\"";
            reject(name, field.get(), form, print(fallback));
            return fallback;
        }
        return value.get();
    }

    /** Reads an integer within the inclusive bounds. */
    int integer(String name, int fallback, int min, int max) {
        Optional<JsonNode> field = take(name);
        if (field.isEmpty()) {
            return fallback;
        }
        JsonNode value = field.get();
        boolean inRange = value.isIntegralNumber()
                && value.canConvertToInt()
                && value.intValue() >= min
                && value.intValue() <= max;
        if (!inRange) {
            reject(name, value, "an integer from " + min + " to " + max, String.valueOf(fallback));
            return fallback;
        }
        return value.intValue();
    }

    boolean bool(String name, boolean fallback) {
        Optional<JsonNode> field = take(name);
        if (field.isEmpty()) {
            return fallback;
        }
        if (!field.get().isBoolean()) {
            reject(name, field.get(), "true or false", String.valueOf(fallback));
            return fallback;
        }
        return field.get().booleanValue();
    }

    Profile profile(String name, Profile fallback) {
        Optional<JsonNode> field = take(name);
        if (field.isEmpty()) {
            return fallback;
        }
        Optional<Profile> value = Profile.named(field.get().asText());
        if (value.isEmpty()) {
            reject(name, field.get(), "one of " + Profile.names(), fallback.toString());
        }
        return value.orElse(fallback);
    }

    /** Reports all fields that were not read as unknown. */
    void reportUnknownFields() {
        fields.forEach((name, value) -> problems.accept(Truncation.truncate(name, MAX_VALUE_LENGTH)
                + ": unknown field, ignored; use memberlist parameter names such as ProbeInterval"));
    }

    /** Formats a duration in the syntax of the file. */
    static String print(Duration duration) {
        return DURATION.printer().apply(duration);
    }

    private Optional<JsonNode> take(String name) {
        return Optional.ofNullable(fields.remove(name)).filter(value -> !value.isNull());
    }

    private void reject(String name, JsonNode value, String expected, String fallback) {
        problems.accept(name + ": " + Truncation.truncate(value.toString(), MAX_VALUE_LENGTH)
                + " is not valid; it must be " + expected + ". The default " + fallback + " is used");
    }

    private static Optional<Duration> parse(String text) {
        try {
            return Optional.of(DURATION.reader().apply(text));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.empty();
        }
    }
}
