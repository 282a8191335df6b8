package dev.metallbj.image.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Holds the Kubernetes objects of the training run, and their changes. It validates nothing. Thread-safe. */
final class ObjectStore {
    /** A watch event. {@code resource} is the plural in the URL, such as {@code services}. */
    record Change(String resource, String type, ObjectNode object) {}

    private final Map<String, Map<String, ObjectNode>> resources = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();

    /** Returns the number of changes, which is also the latest resourceVersion. */
    synchronized int version() {
        return changes.size();
    }

    /** Waits for the change that follows a resourceVersion. */
    synchronized Change changeAfter(int version) throws InterruptedException {
        while (changes.size() <= version) {
            wait();
        }
        return changes.get(version);
    }

    synchronized List<ObjectNode> list(String resource) {
        return List.copyOf(objects(resource).values());
    }

    /** Returns a copy of an object. The training run uses one namespace, so the name identifies it. */
    synchronized Optional<ObjectNode> get(String resource, String name) {
        return Optional.ofNullable(objects(resource).get(name)).map(ObjectNode::deepCopy);
    }

    /** Creates or replaces an object, and sets the metadata that an API server would. */
    synchronized ObjectNode put(String resource, ObjectNode object) {
        ObjectNode metadata = object.withObject("/metadata");
        if (!metadata.has("name")) {
            metadata.put("name", metadata.path("generateName").asText() + version());
        }
        if (!metadata.has("uid")) {
            metadata.put("uid", UUID.randomUUID().toString()).put("generation", 1);
            metadata.put(
                    "creationTimestamp",
                    Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        }
        for (Map.Entry<String, JsonNode> entry : object.path("stringData").properties()) {
            object.withObject("/data")
                    .put(entry.getKey(), entry.getValue().asText().getBytes(StandardCharsets.UTF_8));
        }
        object.remove("stringData");
        boolean isNew = objects(resource).put(metadata.get("name").asText(), object) == null;
        return record(resource, isNew ? "ADDED" : "MODIFIED", object);
    }

    synchronized Optional<ObjectNode> patch(String resource, String name, JsonNode patch) {
        return get(resource, name).map(object -> put(resource, (ObjectNode) merge(object, patch)));
    }

    synchronized Optional<ObjectNode> delete(String resource, String name) {
        return Optional.ofNullable(objects(resource).remove(name))
                .map(object -> record(resource, "DELETED", object.deepCopy()));
    }

    private Map<String, ObjectNode> objects(String resource) {
        return resources.computeIfAbsent(resource, _ -> new LinkedHashMap<>());
    }

    private ObjectNode record(String resource, String type, ObjectNode object) {
        object.withObject("/metadata").put("resourceVersion", Integer.toString(version() + 1));
        changes.add(new Change(resource, type, object));
        notifyAll();
        return object;
    }

    /** Applies a JSON merge patch (RFC 7386). As in a strategic merge patch, named list items are merged too. */
    private static JsonNode merge(JsonNode target, JsonNode patch) {
        if (target instanceof ObjectNode object && patch.isObject()) {
            for (Map.Entry<String, JsonNode> field : patch.properties()) {
                if (field.getValue().isNull()) {
                    object.remove(field.getKey());
                } else if (!field.getKey().startsWith("$")) {
                    JsonNode old = object.has(field.getKey()) ? object.get(field.getKey()) : object.objectNode();
                    object.set(field.getKey(), merge(old, field.getValue()));
                }
            }
            return object;
        }
        if (target.size() == 1 && patch.size() == 1 && target.path(0).has("name")) {
            merge(target.get(0), patch.get(0));
            return target;
        }
        return patch;
    }
}
