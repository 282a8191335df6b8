package dev.metallbj.vectors;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Loads the results recorded from MetalLB, from {@code lab/vectors} or from {@code -Dvectors=DIR}. Reading a file that
 * is missing skips the calling test.
 */
public final class Vectors {
    private Vectors() {}

    public static boolean exists(String name) {
        return Files.exists(locate(name));
    }

    public static String text(String name) {
        assumeTrue(exists(name), () -> "no MetalLB test vectors: " + locate(name) + " is missing; check -Dvectors");
        try {
            return Files.readString(locate(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the help texts from a scrape, unless the recording that it will be compared with has them. */
    public static String comparableScrape(String scrape, String recording) {
        return recording.contains("# HELP ") ? scrape : scrape.replaceAll("(?m)^# HELP .*\n", "");
    }

    public static JsonNode json(String name) {
        try {
            return new ObjectMapper().readTree(text(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the elements of a top-level array, which must not be empty. */
    public static List<JsonNode> list(String name, String member) {
        List<JsonNode> elements = json(name).path(member).valueStream().toList();
        assertFalse(elements.isEmpty(), () -> name + " has no " + member);
        return elements;
    }

    /** Returns the elements of the array {@code cases}, which must not be empty. */
    public static List<JsonNode> cases(String name) {
        return list(name, "cases");
    }

    private static Path locate(String name) {
        // Maven starts a test in its module, but an IDE may start it in the project's root.
        String root = Files.isDirectory(Path.of(".mvn")) ? "." : "..";
        return Path.of(System.getProperty("vectors", root + "/lab/vectors"), name)
                .toAbsolutePath();
    }
}
