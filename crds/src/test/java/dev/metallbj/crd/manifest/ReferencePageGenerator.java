package dev.metallbj.crd.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates the field tables of {@code docs/reference/configuration.md} from the CRDs of {@link ManifestGenerator}.
 * Each kind's table goes between the markers {@code <!-- fields PLURAL.metallb.io -->} and {@code <!-- end -->}. Label
 * selectors share one table. The tables omit an unused spec, the status object itself, and the standard fields of a condition.
 */
final class ReferencePageGenerator {
    private static final String SELECTOR = "label selector";
    private static final String END = "<!-- end -->";

    private ReferencePageGenerator() {}

    /**
     * Returns the page with all tables regenerated.
     *
     * @param manifests the result of {@link ManifestGenerator#generate}
     * @throws IllegalStateException if the page has no markers for a kind
     */
    static String update(String page, Map<String, String> manifests) throws IOException {
        ObjectMapper yaml = new ObjectMapper(new YAMLFactory());
        String updated = page;
        List<String> selector = new ArrayList<>();
        for (String manifest : manifests.values()) {
            JsonNode crd = yaml.readTree(manifest);
            JsonNode versions = crd.at("/spec/versions");
            JsonNode schema = versions.get(versions.size() - 1).at("/schema/openAPIV3Schema");
            List<String> rows = new ArrayList<>();
            JsonNode spec = schema.at("/properties/spec");
            if (spec.has("properties")) {
                addRows("spec", spec, Set.of(), rows, selector);
            }
            addChildRows("status.", schema.at("/properties/status"), rows, selector);
            updated = replace(updated, crd.at("/metadata/name").asText(), rows);
        }
        return replace(updated, "selectors", selector);
    }

    private static void addRows(
            String path, JsonNode schema, Set<String> required, List<String> rows, List<String> selector) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        rows.add("| `" + path + "` | " + type(schema) + (required.contains(name) ? ", required" : "") + " | "
                + formatDefault(schema) + " | " + formatDescription(schema) + " |");
        JsonNode inner = schema.has("items") ? schema.get("items") : schema;
        String prefix = path + (schema.has("items") ? "[]" : "");
        if (isSelector(inner)) {
            if (selector.isEmpty()) {
                addChildRows("", inner, selector, selector);
            }
            return;
        }
        if (!path.equals("status.conditions")) {
            addChildRows(prefix + ".", inner, rows, selector);
        }
    }

    private static void addChildRows(String prefix, JsonNode schema, List<String> rows, List<String> selector) {
        Set<String> required = new HashSet<>();
        schema.path("required").forEach(one -> required.add(one.asText()));
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            addRows(prefix + property.getKey(), property.getValue(), required, rows, selector);
        }
    }

    private static boolean isSelector(JsonNode schema) {
        return schema.path("properties").has("matchExpressions");
    }

    private static String type(JsonNode schema) {
        if (schema.has("items")) {
            return "list of " + plural(type(schema.get("items")));
        }
        if (isSelector(schema)) {
            return "[" + SELECTOR + "](#label-selectors)";
        }
        if (schema.has("enum")) {
            List<String> values = new ArrayList<>();
            schema.get("enum").forEach(value -> values.add("`" + value.asText() + "`"));
            return String.join(", ", values);
        }
        if (schema.has("additionalProperties")) {
            return "map of strings";
        }
        String limits = schema.has("minimum") || schema.has("maximum")
                ? " " + number(schema, "minimum") + " to " + number(schema, "maximum")
                : "";
        return switch (schema.path("type").asText()) {
            case "string" -> "string";
            case "boolean" -> "boolean";
            case "integer" -> "integer" + limits;
            default -> schema.path("type").asText();
        };
    }

    private static String number(JsonNode schema, String limit) {
        return schema.has(limit) ? String.valueOf(schema.get(limit).asLong()) : "any";
    }

    private static String plural(String type) {
        return switch (type) {
            case "string" -> "strings";
            case "object" -> "objects";
            default -> type.replace(SELECTOR, SELECTOR + "s");
        };
    }

    private static String formatDefault(JsonNode schema) {
        return schema.has("default") ? "`" + schema.get("default").asText() + "`" : "";
    }

    private static String formatDescription(JsonNode schema) {
        return schema.path("description").asText().replace("|", "\\|").replace("*", "\\*");
    }

    private static String replace(String page, String marker, List<String> rows) {
        String mark = "<!-- fields " + marker + " -->\n";
        int begin = page.indexOf(mark);
        int end = page.indexOf(END, begin + mark.length());
        if (begin < 0 || end < 0) {
            throw new IllegalStateException(
                    "docs/reference/configuration.md lacks the markers " + mark.strip() + " ... " + END);
        }
        return page.substring(0, begin + mark.length())
                + "\n| Field | Type | Default | Description |\n|---|---|---|---|\n"
                + String.join("\n", rows)
                + "\n\n"
                + page.substring(end);
    }
}
