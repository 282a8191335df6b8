package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates records from JSON of any shape. A missing or invalid value becomes empty, false or null, and an invalid one
 * is also recorded, so that the other fields are still read. Unknown fields are ignored.
 */
final class LenientRecordReader {
    /** A field of the wrong type. The components have the same meaning as in {@code ConfigProblem}. */
    record SchemaViolation(String field, String value, String explanation) {}

    private static final int MAX_FIELD_LENGTH = 200;

    /** Each violation costs another pass over the object. One that has more is read as empty. */
    private static final int MAX_VIOLATIONS = 100;

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .withCoercionConfigDefaults(coercion -> List.of(CoercionInputShape.values())
                    .forEach(shape -> coercion.setCoercion(shape, CoercionAction.Fail)))
            .withConfigOverride(
                    String.class, type -> type.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .withConfigOverride(
                    List.class, type -> type.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY, Nulls.FAIL)))
            .withConfigOverride(
                    Map.class,
                    type -> type.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY, Nulls.AS_EMPTY)))
            .build();

    private final List<SchemaViolation> violations = new ArrayList<>();

    List<SchemaViolation> violations() {
        return violations;
    }

    /** Reads a record whose components are strings, booleans, Longs, records, or lists and maps of those. */
    <R> R read(Class<R> type, String field, JsonNode json) {
        if (!json.isObject() && !json.isNull()) {
            violations.add(new SchemaViolation(field, "", "must be a map of fields"));
        }
        JsonNode valid = json.isObject() && violations.size() < MAX_VIOLATIONS ? json : MAPPER.createObjectNode();
        try {
            return MAPPER.treeToValue(valid, type);
        } catch (JsonMappingException e) {
            clear(field, valid, e);
            return read(type, field, valid);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree has no syntax errors", e);
        }
    }

    /** Records the value that Jackson has rejected, and replaces it with an empty one. */
    private void clear(String root, JsonNode json, JsonMappingException e) {
        String field = root;
        JsonNode parent = json;
        JsonNode value = json;
        for (JsonMappingException.Reference step : e.getPath()) {
            String name = step.getFieldName();
            field += name == null ? "[" + step.getIndex() + "]" : "." + name;
            parent = value;
            value = name == null ? value.path(step.getIndex()) : value.path(name);
        }
        // A number that is out of range causes another exception than a wrong type.
        Class<?> expected = e instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : Long.class;
        violations.add(new SchemaViolation(
                Truncation.prefix(field, MAX_FIELD_LENGTH),
                value.isNull() || field.startsWith("spec.password") ? "" : value.asText(),
                value.isNull() ? "is empty; remove it" : explain(expected)));
        JsonMappingException.Reference last = e.getPath().getLast();
        if (parent instanceof ArrayNode list) {
            list.set(last.getIndex(), expected.equals(String.class) ? list.textNode("") : list.objectNode());
        } else {
            ((ObjectNode) parent).putNull(last.getFieldName());
        }
    }

    private static String explain(Class<?> expected) {
        return switch (expected.getSimpleName()) {
            case "String" -> "must be a string; put it in quotes";
            case "boolean" -> "must be true or false, without quotes";
            case "Long" -> "must be an integer in the field's range, without quotes";
            case "ArrayList" -> "must be a list; begin each entry with a dash";
            default -> expected.isRecord() ? "must be a map of fields" : "must be a map of strings to strings";
        };
    }
}
