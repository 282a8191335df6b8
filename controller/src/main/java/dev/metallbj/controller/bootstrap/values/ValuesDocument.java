package dev.metallbj.controller.bootstrap.values;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the chart's ConfigMap, which holds a JSON array of complete objects under {@link #KEY}. Pure. */
final class ValuesDocument {

    static final String KEY = "objects.json";

    /** Marks the objects that were applied from the values. */
    static final String LABEL = "metallb.io/from-values";

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private ValuesDocument() {}

    /** The ConfigMap is invalid. The message names the field. */
    static final class InvalidDocumentException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidDocumentException(String message) {
            super(message);
        }
    }

    /**
     * Returns the objects in the order in which they must be applied.
     *
     * @param data the ConfigMap's data
     * @param namespace the controller's namespace; an object must not name another one
     * @throws InvalidDocumentException if the desired state is unknown, in which case nothing may be pruned
     */
    static List<DesiredObject> read(Map<String, String> data, String namespace) throws InvalidDocumentException {
        String text = data.get(KEY);
        if (text == null) {
            throw new InvalidDocumentException(
                    "it has no key " + KEY + ": it must hold a JSON array of IPAddressPools and L2Advertisements");
        }
        JsonNode array = parse(text);
        if (!array.isArray()) {
            throw new InvalidDocumentException(
                    KEY + " is not an array: it must hold a JSON array of IPAddressPools and L2Advertisements");
        }
        List<DesiredObject> desired = new ArrayList<>();
        Set<ValuesObjectName> names = new HashSet<>();
        for (JsonNode one : array) {
            DesiredObject object = read(one, KEY + "[" + desired.size() + "]", namespace);
            if (!names.add(object.name())) {
                throw new InvalidDocumentException(
                        KEY + "[" + desired.size() + "]: " + object.name() + " is listed twice: remove one");
            }
            desired.add(object);
        }
        desired.sort((a, b) -> a.name().kind().compareTo(b.name().kind()));
        return List.copyOf(desired);
    }

    private static JsonNode parse(String text) throws InvalidDocumentException {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new InvalidDocumentException(KEY + " is not valid JSON: " + e.getOriginalMessage());
        }
    }

    private static DesiredObject read(JsonNode object, String path, String namespace) throws InvalidDocumentException {
        String kindText = object.path("kind").asText();
        Optional<ObjectKind> kind = ObjectKind.of(kindText);
        if (kind.isEmpty() || !object.path("apiVersion").asText().equals(ObjectKind.API_VERSION)) {
            throw new InvalidDocumentException(path + ": apiVersion \""
                    + object.path("apiVersion").asText() + "\", kind \"" + kindText
                    + "\": must be " + ObjectKind.API_VERSION + " and IPAddressPool or L2Advertisement");
        }
        String name = object.path("metadata").path("name").asText();
        if (name.isEmpty()) {
            throw new InvalidDocumentException(path + ".metadata.name is empty: set the name of the " + kindText);
        }
        String own = object.path("metadata").path("namespace").asText();
        if (!own.isEmpty() && !own.equals(namespace)) {
            throw new InvalidDocumentException(path + ".metadata.namespace is \"" + own + "\": must be \"" + namespace
                    + "\", the controller's namespace, or empty");
        }
        ObjectNode copy = object.deepCopy();
        dropEmpty(copy);
        ObjectNode metadata = copy.withObjectProperty("metadata");
        metadata.put("namespace", namespace);
        metadata.withObjectProperty("labels").put(LABEL, "true");
        return new DesiredObject(new ValuesObjectName(kind.get(), name), copy.toString());
    }

    /**
     * Removes empty objects, except inside arrays. They have no meaning, and the API server turns a {@code spec} that
     * contains only an empty object into null and rejects it.
     */
    private static void dropEmpty(ObjectNode object) {
        object.forEach(value -> {
            if (value instanceof ObjectNode child) {
                dropEmpty(child);
            }
        });
        object.properties().removeIf(member -> member.getValue() instanceof ObjectNode child && child.isEmpty());
    }
}
