package dev.metallbj.selection;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Fails a build in which {@code -Dtest} or {@code -Dit.test} selects no test in any module. Surefire's own check would
 * fail in each module that lacks the test.
 *
 * <p>Maven builds modules in parallel. Each one therefore records its result in a file, and the last one to finish
 * decides.
 */
public final class TestSelectionCheck {
    private static final String ARTIFACT_PREFIX = "metallb-";
    private static final Pattern MODULE = Pattern.compile("dev\\.metallbj:" + ARTIFACT_PREFIX + "([\\w-]+):");

    private final Path root;
    private final Instant start;
    private final List<String> modules;

    /**
     * @param start the start of the build; older reports and results belong to earlier builds
     * @param reactor a string with the Maven coordinates of all modules of the build
     */
    TestSelectionCheck(Path root, Instant start, String reactor) {
        this.root = root;
        this.start = start;
        this.modules = MODULE.matcher(reactor)
                .results()
                .map(match -> match.group(1))
                .filter(module -> Files.isDirectory(root.resolve(module).resolve("src/test/java")))
                .toList();
        if (modules.isEmpty()) {
            throw new IllegalArgumentException("no module with tests in " + reactor);
        }
    }

    /**
     * Runs in a module's directory, and exits with 1 if the build must fail. The arguments are the start of the build
     * as an ISO 8601 instant, the reactor, the module's report directory, and the error message.
     */
    public static void main(String[] args) throws IOException {
        Path module = Path.of("").toAbsolutePath();
        var check = new TestSelectionCheck(module.resolve(".."), Instant.parse(args[0]), args[1]);
        if (!check.finish(module.getFileName().toString(), Path.of(args[2]))) {
            System.err.println(args[3]);
            System.exit(1);
        }
    }

    /** Records a module's result. Returns false if all modules have finished and none of them has run a test. */
    boolean finish(String module, Path reports) throws IOException {
        Path results =
                Files.createDirectories(root.resolve("target/test-selection").resolve(reports.getFileName()));
        String noTest = start + " no test";
        Files.writeString(results.resolve(module), hasNewTestCase(reports) ? start + " tested" : noTest);
        for (String other : modules) {
            Path result = results.resolve(other);
            if (!Files.exists(result) || !Files.readString(result).equals(noTest)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasNewTestCase(Path reports) throws IOException {
        if (!Files.isDirectory(reports)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(reports, "TEST-*.xml")) {
            for (Path file : files) {
                if (!Files.getLastModifiedTime(file).toInstant().isBefore(start)
                        && Files.readString(file).contains("<testcase")) {
                    return true;
                }
            }
        }
        return false;
    }
}
