package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the lists of {@code make test} and {@code make test-native}, because Maven silently ignores a class that was renamed. */
class QuickTestsTest {
    @ParameterizedTest
    @ValueSource(strings = {"lab/quick-tests.txt", "lab/native-tests.txt"})
    void everyListedClassExists(String list) throws IOException {
        List<String> missing = Files.readAllLines(ProjectFiles.get(list)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .filter(line ->
                        !Files.exists(ProjectFiles.get("lab/src/test/java").resolve(line)))
                .toList();
        assertEquals(List.of(), missing, "update " + list);
    }
}
