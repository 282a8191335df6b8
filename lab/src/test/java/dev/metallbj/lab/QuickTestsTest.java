package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the list of {@code make test}, because Maven silently ignores a class that was renamed. */
class QuickTestsTest {
    @Test
    void everyListedClassExists() throws IOException {
        List<String> missing = Files.readAllLines(ProjectFiles.get("lab/quick-tests.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .filter(line ->
                        !Files.exists(ProjectFiles.get("lab/src/test/java").resolve(line)))
                .toList();
        assertEquals(List.of(), missing, "update lab/quick-tests.txt");
    }
}
