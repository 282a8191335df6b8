package dev.metallbj.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.UnpackedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the native image contains what docs/development/native-image.md describes. */
@NeedsImage
@Tag("native")
class NativeArchiveIT {
    @Test
    void hasTheBinaryLicensesAndAListOfLibraries(@TempDir Path directory) throws IOException {
        Path home = UnpackedImage.unpack(ProjectFiles.image(), directory).root().resolve("opt/metallb");

        try (Stream<Path> files = Files.list(home)) {
            assertEquals(
                    List.of("bin", "legal", "libraries.cdx.json", "native"),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
        assertTrue(Files.readString(home.resolve("legal/metallb-java.LICENSE")).contains("Apache License"));
        try (Stream<Path> files = Files.walk(home.resolve("legal"))) {
            String paths = files.toList().toString();
            assertTrue(paths.contains("legal/java.base/") && paths.matches(".*/jackson-core-[^,]*/NOTICE.*"), paths);
        }
        List<String> libraries = new ObjectMapper()
                .readTree(home.resolve("libraries.cdx.json").toFile())
                .path("components")
                .valueStream()
                .map(component -> component.path("name").asText())
                .toList();
        assertTrue(
                libraries.containsAll(List.of("kubernetes-client", "operator-framework-core", "pcap4j-core")),
                libraries::toString);
    }
}
