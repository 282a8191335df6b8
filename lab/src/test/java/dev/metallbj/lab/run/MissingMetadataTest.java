package dev.metallbj.lab.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingMetadataTest {
    @Test
    void searchesTheLogsOfProcessesAndPods(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve("speaker.log"), "started\nMissingJNIRegistrationError: a\n".repeat(2));
        Path container = Files.createDirectories(run.resolve("pod-logs/pod/controller"));
        Files.writeString(container.resolve("0.log"), "MissingReflectionRegistrationError: b\n");

        assertEquals(
                List.of(
                        "speaker.log: MissingJNIRegistrationError: a",
                        "pod/controller/0.log: MissingReflectionRegistrationError: b"),
                MissingMetadata.find(run));
    }
}
