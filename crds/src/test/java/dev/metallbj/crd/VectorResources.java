package dev.metallbj.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Converts the objects in test vectors to custom resources. */
public final class VectorResources {
    private VectorResources() {}

    public static <T extends MetallbResource> List<T> objects(JsonNode configuration, String field, Class<T> type) {
        List<T> objects = new ArrayList<>();
        for (JsonNode object : configuration.path(field)) {
            JsonNode metadata = ((ObjectNode) object.deepCopy()).without("spec");
            objects.add(ResourceYaml.SERIALIZATION.convertValue(
                    Map.of("metadata", metadata, "spec", object.path("spec")), type));
        }
        return objects;
    }
}
