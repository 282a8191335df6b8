package dev.metallbj.crd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads a file of test vectors and the custom resources in its cases. Skips the test if the file is missing. */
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
        Path file = locate(name);
        assumeTrue(Files.exists(file), () -> "no MetalLB test vectors: " + file + " is missing; set -Dvectors=DIR");
        return new ObjectMapper().readTree(Files.readString(file, UTF_8));
    }

    private static Path locate(String name) {
        // Maven sets the property. An IDE does not, and starts a test in the project's root or in the module.
        String parentOfRoot = Files.isDirectory(Path.of(".mvn")) ? ".." : "../..";
        return Path.of(System.getProperty("vectors", parentOfRoot + "/shared/vectors"), name)
                .toAbsolutePath();
    }
}
