package dev.metallbj.lab.chart;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The keys in the chart's {@code values.schema.json}, with their types and descriptions. */
final class ValuesSchema {

    /** How the chart treats a key. */
    enum Effect {
        /** The key has nested keys, which are checked. */
        GROUP,
        /** The key has an effect. Its content is not checked for unknown keys. */
        USED,
        /** The key is accepted for compatibility with MetalLB's charts, but has no effect. */
        NONE,
        /** Like {@link #NONE}, but the feature that the key configured no longer exists. */
        GONE
    }

    /**
     * A key in the schema.
     *
     * @param type the JSON type, without {@code null}
     */
    record Key(Effect effect, String type, String description) {}

    private final TreeMap<String, Key> keys = new TreeMap<>();

    /**
     * Reads the schema.
     *
     * @throws UncheckedIOException if the file cannot be read
     */
    static ValuesSchema read(Path file) {
        try {
            ValuesSchema schema = new ValuesSchema();
            schema.add(new ObjectMapper().readTree(Files.readString(file)), "");
            return schema;
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    private void add(JsonNode node, String prefix) {
        for (Map.Entry<String, JsonNode> property : node.path("properties").properties()) {
            JsonNode value = property.getValue();
            String path = prefix + property.getKey();
            boolean group = value.has("properties") && !value.has("x-effect");
            Effect effect = value.has("x-effect")
                    ? Effect.valueOf(value.path("x-effect").asText().toUpperCase(Locale.ROOT))
                    : group ? Effect.GROUP : Effect.USED;
            keys.put(
                    path, new Key(effect, type(value), value.path("description").asText()));
            if (group) {
                add(value, path + ".");
            }
        }
    }

    private static String type(JsonNode node) {
        JsonNode type = node.path("type");
        return type.isArray() ? type.get(0).asText() : type.asText();
    }

    /** Returns the keys, sorted by path. */
    Map<String, Key> keys() {
        return keys;
    }
}
