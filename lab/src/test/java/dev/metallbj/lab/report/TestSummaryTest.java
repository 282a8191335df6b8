package dev.metallbj.lab.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String NEEDS_ROOT = "<skipped message=\"network namespaces need root\"/>";
    private static final String NO_DOCKER = """
            <skipped type="org.opentest4j.TestAbortedException"><![CDATA[\
            org.opentest4j.TestAbortedException: Assumption failed: no Docker daemon
              at org.junit.jupiter.api.Assumptions.assumeTrue(Assumptions.java:1)]]></skipped>""";

    @TempDir
    Path root = Path.of("");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void writeAllowlist() throws IOException {
        Files.createDirectories(root.resolve("lab"));
        Files.writeString(root.resolve("lab/allowed-skips.txt"), "# comment\n\nno Docker\n");
    }

    @Test
    void listsSkipsOfAllModulesWithReasons() throws IOException {
        report("lab/target/failsafe-reports", "WireIT", 1, NEEDS_ROOT, NEEDS_ROOT);
        report("speaker/target/surefire-reports", "K3sTest", 20, NO_DOCKER, "");

        assertTrue(summarize(false));
        assertEquals("""
                Test classes: 2 (times in target/test-times.txt)
                Skipped tests: 3
                  WireIT (2): network namespaces need root
                  K3sTest (1): no Docker daemon
                """, output.toString(UTF_8));
        assertEquals(
                List.of("   20.0 s  K3sTest", "    1.0 s  WireIT"),
                Files.readAllLines(root.resolve("target/test-times.txt")));
    }

    @Test
    void ciAcceptsAllowedSkips() throws IOException {
        report("lab/target/failsafe-reports", "K3sIT", 1, NO_DOCKER);
        assertTrue(summarize(true));
    }

    @Test
    void ciRejectsOtherSkips() throws IOException {
        report("lab/target/failsafe-reports", "WireIT", 1, NEEDS_ROOT, "<skipped/>");

        assertFalse(summarize(true));
        assertTrue(output.toString(UTF_8).contains("network namespaces need root [not allowed in CI]"));
        assertTrue(output.toString(UTF_8).contains("no reason given [not allowed in CI]"));
    }

    @Test
    void ignoresReportsOfEarlierBuilds() throws IOException {
        Path old = report("lab/target/failsafe-reports", "WireIT", 1, NEEDS_ROOT);
        Files.setLastModifiedTime(old, FileTime.from(START.minusSeconds(1)));

        assertTrue(summarize(true));
        assertTrue(output.toString(UTF_8).contains("Skipped tests: 0"));
    }

    private boolean summarize(boolean ci) throws IOException {
        return TestSummary.summarize(root, START, ci, new PrintStream(output, true, UTF_8));
    }

    private Path report(String directory, String name, int seconds, String... cases) throws IOException {
        Path file = Files.createDirectories(root.resolve(directory)).resolve("TEST-" + name + ".xml");
        Files.writeString(
                file,
                "<testsuite name=\"dev.metallbj.%s\" time=\"%d\"><testcase>%s</testcase></testsuite>"
                        .formatted(name, seconds, String.join("</testcase><testcase>", cases)));
        return Files.setLastModifiedTime(file, FileTime.from(START));
    }
}
