package dev.metallbj.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.UnpackedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the license texts and the OCI labels of either image. */
@NeedsImage
class ImageNoticesIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void hasTheLicenseOfTheProjectAndOfEachLibrary(@TempDir Path directory) throws IOException {
        Path legal =
                UnpackedImage.unpack(ProjectFiles.image(), directory).root().resolve("opt/metallb/legal");
        assertEquals(-1, Files.mismatch(ProjectFiles.get("LICENSE"), legal.resolve("metallb-java.LICENSE")));

        List<String> notices = Files.readAllLines(legal.resolve("THIRD-PARTY-NOTICES"));
        List<JsonNode> libraries = JSON.readTree(
                        ProjectFiles.get("target/sbom/libraries.cdx.json").toFile())
                .path("components")
                .valueStream()
                .filter(library -> !library.path("group").asText().equals("dev.metallbj"))
                .toList();
        assertFalse(libraries.isEmpty());
        for (JsonNode library : libraries) {
            String name = library.path("name").asText() + "-"
                    + library.path("version").asText();
            assertTrue(notices.contains(name), name + " is not in the notices");
            assertTrue(
                    library.path("licenses").toString().matches(".*Apache[ -]2.*") || hasText(legal, name),
                    "add the license of " + name + " to image/legal");
        }
    }

    private static boolean hasText(Path legal, String library) throws IOException {
        try (Stream<Path> texts = Files.list(legal)) {
            return texts.anyMatch(
                    text -> library.startsWith(text.getFileName().toString().replace(".LICENSE", "-")));
        }
    }

    @Test
    void hasOciLabels() throws IOException {
        assertLabels("oci-archive:" + ProjectFiles.image());
    }

    /** Takes an image reference in Skopeo's syntax. */
    static void assertLabels(String image) throws IOException {
        JsonNode labels =
                JSON.readTree(Commands.run("skopeo", "inspect", image)).path("Labels");
        assertEquals(
                List.of("metallb-java", ProjectFiles.version(), "Apache-2.0"),
                Stream.of("title", "version", "licenses")
                        .map(key ->
                                labels.path("org.opencontainers.image." + key).asText())
                        .toList());
    }
}
