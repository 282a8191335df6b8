package dev.metallbj.speaker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads the MetalLB test vectors from {@code -Dvectors=DIR}, by default from {@code ../shared/vectors}. */
public final class VectorCases {
    private VectorCases() {}

    /** Returns the file's content. Skips the calling test if the vectors are missing. */
    public static String text(String name) {
        Path file = locate(name);
        assumeTrue(Files.exists(file), () -> "no MetalLB test vectors: " + file + " is missing; set -Dvectors=DIR");
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the parsed file. Skips the calling test if the vectors are missing. */
    public static JsonNode file(String name) {
        try {
            return new ObjectMapper().readTree(text(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
