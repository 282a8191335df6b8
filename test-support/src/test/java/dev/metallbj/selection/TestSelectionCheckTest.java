package dev.metallbj.selection;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSelectionCheckTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NEXT_START = START.plusSeconds(60);
    private static final String REACTOR = "[MavenProject: dev.metallbj:metallb-java:1.2.3 @ /src/pom.xml,"
            + " MavenProject: dev.metallbj:metallb-test-support:1.2.3 @ /src/test-support/pom.xml,"
            + " MavenProject: dev.metallbj:metallb-crds:1.2.3 @ /src/crds/pom.xml]";
    private static final String ONE_TEST = "<testsuite><testcase name=\"parses\"/></testsuite>";

    @TempDir
    Path root = Path.of("");

    @BeforeEach
    void createModules() throws IOException {
        Files.createDirectories(root.resolve("test-support/src/test/java"));
        Files.createDirectories(root.resolve("crds/src/test/java"));
    }

    @Test
    void theLastModuleToFinishFailsIfNoTestRan() throws IOException {
        assertTrue(finish(START, "crds"));
        assertFalse(finish(START, "test-support"));
    }

    @Test
    void aTestInOneModuleIsEnough() throws IOException {
        report("test-support", ONE_TEST);
        assertTrue(finish(START, "test-support"));
        assertTrue(finish(START, "crds"));
    }

    @Test
    void aReportWithoutATestDoesNotCount() throws IOException {
        report("crds", "<testsuite tests=\"0\"/>");
        assertTrue(finish(START, "test-support"));
        assertFalse(finish(START, "crds"));
    }

    @Test
    void ignoresTheReportsAndResultsOfEarlierBuilds() throws IOException {
        report("test-support", ONE_TEST);
        finish(START, "test-support");
        finish(START, "crds");

        assertTrue(finish(NEXT_START, "test-support"));
        assertFalse(finish(NEXT_START, "crds"));
    }

    @Test
    void rejectsAReactorInAnUnknownFormat() {
        assertThrows(IllegalArgumentException.class, () -> new TestSelectionCheck(root, START, "[crds]"));
    }

    private boolean finish(Instant start, String module) throws IOException {
        return new TestSelectionCheck(root, start, REACTOR).finish(module, reports(module));
    }

    private void report(String module, String xml) throws IOException {
        Path file = Files.writeString(Files.createDirectories(reports(module)).resolve("TEST-ConfigTest.xml"), xml);
        Files.setLastModifiedTime(file, FileTime.from(START));
    }

    private Path reports(String module) {
        return root.resolve(module).resolve("target/surefire-reports");
    }
}
