package dev.metallbj.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Loads the MetalLB test vectors from {@code -Dvectors=DIR}, by default from {@code ../shared/vectors}. */
public final class VectorFile {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private VectorFile() {}

    /** Returns a file's content, or skips the calling test if the file is missing. */
    public static String text(String name) throws IOException {
        Path file = locate(name);
        assumeTrue(Files.exists(file), () -> "no MetalLB test vectors: " + file + " is missing; set -Dvectors=DIR");
        return Files.readString(file);
    }

    /** Returns the elements of a top-level array, which must not be empty. */
    public static List<JsonNode> list(String name, String member) throws IOException {
        List<JsonNode> list = new ArrayList<>();
        new ObjectMapper().readTree(text(name)).path(member).forEach(list::add);
        assertFalse(list.isEmpty(), () -> name + " has no " + member);
        return list;
    }

    /** Returns a step's pools, or empty if they are not a valid configuration. */
    public static Optional<List<Pool>> pools(JsonNode step) {
        List<IPAddressPool> resources = new ArrayList<>();
        for (JsonNode pool : step.path("pools")) {
            Map<String, Object> resource =
                    Map.of("metadata", Map.of("name", pool.get("name").asText()), "spec", pool.get("spec"));
            resources.add(SERIALIZATION.convertValue(resource, IPAddressPool.class));
        }
        return ConfigParser.parse(resources, List.of()) instanceof ParsedConfig.Valid valid
                ? Optional.of(valid.config().pools())
                : Optional.empty();
    }

    public static Map<String, Map<String, String>> namespaces(JsonNode step) {
        Map<String, Map<String, String>> namespaces = new HashMap<>();
        for (JsonNode namespace : step.path("namespaces")) {
            namespaces.put(namespace.get("name").asText(), labels(namespace.path("labels")));
        }
        return namespaces;
    }

    public static Map<String, String> labels(JsonNode node) {
        Map<String, String> labels = new TreeMap<>();
        node.properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return labels;
    }

    public static List<ServicePort> ports(JsonNode node) {
        List<ServicePort> ports = new ArrayList<>();
        node.forEach(port -> ports.add(
                new ServicePort(port.get("protocol").asText(), port.get("port").asInt())));
        return ports;
    }

    public static List<String> texts(JsonNode node) {
        List<String> texts = new ArrayList<>();
        node.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    private static Path locate(String name) {
        // Maven sets the property. An IDE does not, and starts a test in the project's root or in the module.
        String parentOfRoot = Files.isDirectory(Path.of(".mvn")) ? ".." : "../..";
        return Path.of(System.getProperty("vectors", parentOfRoot + "/shared/vectors"), name)
                .toAbsolutePath();
    }
}
