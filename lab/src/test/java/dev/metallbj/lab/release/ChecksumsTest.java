package dev.metallbj.lab.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code release/sum.sh}, which adds a file to the {@code SHA256SUMS} of a release. */
class ChecksumsTest {
    private static final String OTHER = "0".repeat(64) + "  install.yaml";

    @TempDir
    Path directory = Path.of("");

    @Test
    void addingAFileAgainReplacesOnlyItsChecksum() throws IOException {
        Path sums = Files.writeString(directory.resolve("SHA256SUMS"), OTHER + "\n");
        for (String text : List.of("one", "two")) {
            Path file = Files.writeString(directory.resolve("ADVISORIES.md"), text);
            add(file);
            String own = Commands.run("sha256sum", file.toString()).split(" ")[0] + "  ADVISORIES.md";
            assertEquals(List.of(own, OTHER), Files.readAllLines(sums));
        }
    }

    @Test
    void doesNothingWithoutAChecksumFile() throws IOException {
        add(Files.writeString(directory.resolve("ADVISORIES.md"), "one"));
        assertFalse(Files.exists(directory.resolve("SHA256SUMS")));
    }

    private static void add(Path file) {
        Commands.run(ProjectFiles.get("release/sum.sh").toString(), file.toString());
    }
}
