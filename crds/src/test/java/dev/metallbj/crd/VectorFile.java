package dev.metallbj.crd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** A file of test vectors, and the custom resources in its cases. Without the file the test is skipped. */
public final class VectorFile {
    private VectorFile() {}

    public static <T extends MetallbResource> List<T> objects(JsonNode configuration, String field, Class<T> type) {
        List<T> objects = new ArrayList<>();
        for (JsonNode object : configuration.path(field)) {
            JsonNode metadata = ((ObjectNode) object.deepCopy()).without("spec");
            objects.add(ResourceYaml.SERIALIZATION.convertValue(
                    Map.of("metadata", metadata, "spec", object.path("spec")), type));
        }
        return objects;
    }

    public static JsonNode read(String name) throws IOException {
        Path file = Path.of(System.getProperty("vectors", "vectors"), name);
        if (!Files.isReadable(file)) {
            String reason = "skipped: no vectors at " + file + "; -Dvectors=DIR names their folder";
            System.out.println(reason);
            Assumptions.abort(reason);
        }
        return new ObjectMapper().readTree(Files.readString(file, UTF_8));
    }
}
