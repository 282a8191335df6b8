package dev.metallbj.lab.chart;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The default values of MetalLB's charts, from {@code metallb-keys.txt}. */
final class MetalLbDefaults {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String VERSIONS = "# Versions: ";
    private static final List<String> LINES = lines();

    /**
     * A key in MetalLB's values.
     *
     * @param first the first of the {@link #versions} that has this value
     * @param last the last version that has it
     * @param value empty if the key appears only in a comment
     */
    private record Key(String first, String last, String path, Optional<JsonNode> value) {}

    private MetalLbDefaults() {}

    /** Returns one version for each distinct set of defaults, oldest first. */
    static List<String> versions() {
        return LINES.stream()
                .filter(line -> line.startsWith(VERSIONS))
                .map(line -> List.of(line.substring(VERSIONS.length()).split(" ")))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the keys of all versions. */
    static List<String> paths() {
        return keys().stream().map(Key::path).distinct().toList();
    }

    /** Returns the keys that have a value in a version, with their values. */
    static Map<String, JsonNode> of(String version) {
        List<String> versions = versions();
        int index = versions.indexOf(version);
        Map<String, JsonNode> values = new TreeMap<>();
        for (Key key : keys()) {
            if (versions.indexOf(key.first) <= index && index <= versions.indexOf(key.last)) {
                key.value.ifPresent(value -> values.put(key.path, value));
            }
        }
        return values;
    }

    /** Returns JSON that is equivalent to a version's complete {@code values.yaml}. */
    static String file(String version) {
        ObjectNode file = JSON.createObjectNode();
        of(version).forEach((path, value) -> {
            ObjectNode section = file;
            String[] parts = path.split("\\.");
            for (int i = 0; i < parts.length - 1; i++) {
                section = section.withObject("/" + parts[i]);
            }
            section.set(parts[parts.length - 1], value);
        });
        return file.toString();
    }

    private static List<Key> keys() {
        List<Key> keys = new ArrayList<>();
        for (String line : LINES) {
            if (!line.startsWith("#")) {
                String[] parts = line.split("\\s+", 5);
                keys.add(new Key(
                        parts[0],
                        parts[1],
                        parts[2],
                        parts.length > 3 ? Optional.of(json(parts[4])) : Optional.empty()));
            }
        }
        return keys;
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }

    private static List<String> lines() {
        try {
            return Files.readAllLines(Path.of(
                    MetalLbDefaults.class.getResource("metallb-keys.txt").toURI()));
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("metallb-keys.txt", e);
        }
    }
}
