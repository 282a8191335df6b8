package dev.metallbj.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the steps of make targets in a dry run. */
class MakefileIT {

    @ParameterizedTest
    @ValueSource(strings = {"demo", "test", "test-remaining", "bench"})
    void libpcapIsInstalledBeforeTheTrainingRun(String target) {
        String steps = steps(target);
        int packages = steps.indexOf(" network");
        assertTrue(packages >= 0 && packages < steps.indexOf("-Dtraining.skip=false"), steps);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dist", "fmt", "check"})
    void installsOnlyTheJdkAndMaven(String target) {
        String steps = steps(target);
        assertTrue(steps.contains("mvn -B"), steps);
        assertEquals(
                List.of("lab/setup/packages.sh java"),
                steps.lines()
                        .filter(line -> line.contains("packages.sh") || line.contains("build.sh"))
                        .toList());
    }

    @Test
    void testAllRunsTheListedClassesAndThenTheOthers() {
        String steps = steps("test-all");
        List<String> selections = Pattern.compile("-Dfailsafe\\.(\\w+)='.*/(lab/.*?)'")
                .matcher(steps)
                .results()
                .map(option -> option.group(1) + " " + option.group(2))
                .toList();
        assertEquals(
                List.of(
                        "includesFile lab/quick-tests.txt",
                        "excludesFile lab/quick-tests.txt",
                        "includesFile lab/native-tests.txt"),
                selections,
                steps);
    }

    @Test
    void theWorkflowRunsEveryTierOfTheCiScript() throws IOException {
        List<String> tiers = words("^(?:run_in_foreground|start_in_background) (.*)", ".ci/run");
        assertTrue(tiers.contains("test"), tiers::toString);
        assertEquals(tiers, words("\"([a-z2 -]+)\"(?=.*\\]'\\))", ".github/workflows/test.yml"));
    }

    /** Returns the words in the first group of each match, sorted. */
    private static List<String> words(String pattern, String file) throws IOException {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(Files.readString(ProjectFiles.get(file)))
                .results()
                .flatMap(match -> Stream.of(match.group(1).split(" ")))
                .sorted()
                .toList();
    }

    @Test
    void onlyTestAllRunsTheSlowTests() {
        List<String> runs = steps("test-all")
                .lines()
                .filter(line -> line.contains(" verify "))
                .toList();
        assertTrue(runs.size() >= 2 && runs.stream().allMatch(run -> run.contains(" -Pslow ")), runs::toString);
        for (String target : List.of("test", "test-remaining", "e2e-cluster")) {
            assertFalse(steps(target).contains("-Pslow"), target);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "test-remaining", "e2e-cluster", "demo"})
    void buildsTheNativeBinaryOnlyOnRequest(String target) {
        assertFalse(steps(target).contains("image/native/build.sh"), target);
        assertTrue(steps(target, "1").contains("image/native/build.sh"), target);
    }

    @Test
    void releaseTestsRunBeforePublishing() {
        String steps = steps("release");
        int tests = steps.indexOf("-Prelease-tests");
        assertTrue(tests >= 0 && tests < steps.indexOf("release/publish.sh"), steps);
    }

    private static String steps(String target) {
        return steps(target, "");
    }

    private static String steps(String target, String nativeSwitch) {
        // With JDK set, make does not run the script that searches for one. SLOW and NATIVE may be inherited.
        // IS_ROOT selects the steps that root gets, whichever user runs the test.
        return Commands.run(
                "make",
                "--dry-run",
                "--directory=" + ProjectFiles.root(),
                target,
                "SLOW=",
                "IS_ROOT=0",
                "NATIVE=" + nativeSwitch,
                "JDK=" + System.getProperty("java.home"));
    }
}
