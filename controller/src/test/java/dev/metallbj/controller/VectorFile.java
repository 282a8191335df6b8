package dev.metallbj.controller;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the parts of a file of test vectors to the controller's types. */
public final class VectorFile {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private VectorFile() {}

    /** Returns a step's pools, or empty if they are not a valid configuration. */
    public static Optional<List<Pool>> pools(JsonNode step) {
        return ConfigParser.parse(poolResources(step), List.of()) instanceof ParsedConfig.Valid valid
                ? Optional.of(valid.config().pools())
                : Optional.empty();
    }

    public static List<IPAddressPool> poolResources(JsonNode step) {
        List<IPAddressPool> resources = new ArrayList<>();
        for (JsonNode pool : step.path("pools")) {
            Map<String, Object> resource =
                    Map.of("metadata", Map.of("name", pool.get("name").asText()), "spec", pool.get("spec"));
            resources.add(SERIALIZATION.convertValue(resource, IPAddressPool.class));
        }
        return resources;
    }

    /** Converts a Service, whose metadata and spec are in one object. */
    public static Service service(JsonNode fields) {
        return SERIALIZATION.convertValue(Map.of("metadata", fields, "spec", fields), Service.class);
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
}
