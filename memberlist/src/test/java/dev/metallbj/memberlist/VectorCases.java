package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Loads the MetalLB test vectors from {@code -Dvectors=DIR}, by default from {@code ../shared/vectors}. */
public final class VectorCases {
    private VectorCases() {}

    /** Returns the whole file. Skips the calling test if the file is missing. */
    public static JsonNode file(String name) {
        Path file = locate(name);
        assumeTrue(Files.exists(file), () -> "no MetalLB test vectors: " + file + " is missing; set -Dvectors=DIR");
        try {
            return new ObjectMapper().readTree(file.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file's {@code cases}, or none if the file is missing, for tests that can run without them. */
    public static Iterable<JsonNode> ifThere(String name) {
        return Files.exists(locate(name)) ? of(name) : List.of();
    }

    /** Returns the file's {@code cases}, which must not be empty. */
    public static JsonNode of(String name) {
        JsonNode cases = file(name).path("cases");
        assertFalse(cases.isEmpty(), () -> name + " has no cases");
        return cases;
    }

    private static Path locate(String name) {
        // Maven sets the property. An IDE does not, and starts a test in the project's root or in the module.
        String parentOfRoot = Files.isDirectory(Path.of(".mvn")) ? ".." : "../..";
        return Path.of(System.getProperty("vectors", parentOfRoot + "/shared/vectors"), name)
                .toAbsolutePath();
    }
}
