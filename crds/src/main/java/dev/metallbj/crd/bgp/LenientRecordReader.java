package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.text.Truncation;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates records from JSON of any shape. A missing or invalid value becomes empty, false or null, and an invalid one
 * is also recorded. Unknown fields are ignored.
 */
final class LenientRecordReader {
    /** A field of the wrong type. The components have the same meaning as in {@code ConfigProblem}. */
    record SchemaViolation(String field, String value, String explanation) {}

    /** The JSON names and the types of a record's components, in the order of its constructor's parameters. */
    private record Shape(List<String> names, List<Type> types, Constructor<?> constructor) {}

    private static final int MAX_FIELD_LENGTH = 200;

    /** The status page reads tens of thousands of objects, for which reflection would be slow. */
    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            try {
                return new Shape(
                        components.stream().map(LenientRecordReader::jsonName).toList(),
                        components.stream().map(RecordComponent::getGenericType).toList(),
                        type.getConstructor(components.stream()
                                .map(RecordComponent::getType)
                                .toArray(Class<?>[]::new)));
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(type + " is not a public record", e);
            }
        }
    };

    private final List<SchemaViolation> violations = new ArrayList<>();

    List<SchemaViolation> violations() {
        return violations;
    }

    /** Reads a record whose components are strings, booleans, Longs, records, or lists and maps of those. */
    <R> R read(Class<R> type, String field, JsonNode json) {
        fits(json.isObject(), field, json, "must be a map of fields");
        Shape shape = SHAPES.get(type);
        List<String> names = shape.names();
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            values.add(value(shape.types().get(i), field + "." + names.get(i), json.path(names.get(i))));
        }
        try {
            return type.cast(shape.constructor().newInstance(values.toArray()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type + " is not a public record that takes any values", e);
        }
    }

    private static String jsonName(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        return renamed == null ? component.getName() : renamed.value();
    }

    private @Nullable Object value(Type type, String field, JsonNode json) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType().equals(List.class)
                    ? list(generic.getActualTypeArguments()[0], field, json)
                    : map(field, json);
        }
        if (type.equals(String.class)) {
            return text(field, json);
        }
        if (type.equals(boolean.class)) {
            return fits(json.isBoolean(), field, json, "must be true or false, without quotes") && json.asBoolean();
        }
        if (type.equals(Long.class)) {
            boolean whole = json.canConvertToExactIntegral() && json.canConvertToLong();
            return fits(whole, field, json, "must be an integer in the field's range, without quotes")
                    ? json.asLong()
                    : null;
        }
        return isAbsent(json) ? null : read((Class<?>) type, field, json);
    }

    private String text(String field, JsonNode json) {
        return fits(json.isTextual(), field, json, "must be a string; put it in quotes") ? json.asText() : "";
    }

    private List<Object> list(Type type, String field, JsonNode json) {
        if (!fits(json.isArray(), field, json, "must be a list; begin each entry with a dash")) {
            return List.of();
        }
        List<Object> entries = new ArrayList<>();
        for (int i = 0; i < json.size(); i++) {
            String place = field + "[" + i + "]";
            if (isAbsent(json.get(i))) {
                addViolation(place, "", "is empty; remove it");
            } else {
                entries.add(requireNonNull(value(type, place, json.get(i))));
            }
        }
        return List.copyOf(entries);
    }

    private Map<String, String> map(String field, JsonNode json) {
        fits(json.isObject(), field, json, "must be a map of strings to strings");
        Map<String, String> entries = new HashMap<>();
        json.properties()
                .forEach(entry -> entries.put(entry.getKey(), text(field + "." + entry.getKey(), entry.getValue())));
        return Map.copyOf(entries);
    }

    private boolean fits(boolean fits, String field, JsonNode json, String explanation) {
        if (!fits && !isAbsent(json)) {
            boolean mayHoldPassword = field.equals("spec") || field.startsWith("spec.password");
            addViolation(field, mayHoldPassword ? "" : json.asText(), explanation);
        }
        return fits;
    }

    private void addViolation(String field, String value, String explanation) {
        violations.add(new SchemaViolation(Truncation.prefix(field, MAX_FIELD_LENGTH), value, explanation));
    }

    private static boolean isAbsent(JsonNode json) {
        return json.isMissingNode() || json.isNull();
    }
}
