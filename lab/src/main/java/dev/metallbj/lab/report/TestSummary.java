package dev.metallbj.lab.report;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ends a test run: lists the skipped tests with their reasons, and writes the time of each class to
 * {@code target/test-times.txt}. In CI, where {@code $CI} is {@code true}, it exits with 1 if a reason is not on the
 * allowlist.
 */
public final class TestSummary {
    private static final String ALLOWLIST = "lab/allowed-skips.txt";
    private static final String TIMES = "target/test-times.txt";

    private TestSummary() {}

    /** Takes the start of the build as an ISO 8601 instant. Older reports belong to earlier builds and are ignored. */
    public static void main(String[] args) throws IOException {
        boolean ci = Boolean.parseBoolean(System.getenv("CI"));
        System.exit(summarize(ProjectFiles.root(), Instant.parse(args[0]), ci, System.out) ? 0 : 1);
    }

    /** Returns whether the build may pass. */
    static boolean summarize(Path root, Instant start, boolean ci, PrintStream out) throws IOException {
        List<ClassReport> reports = reportsSince(root, start);
        writeTimes(root.resolve(TIMES), reports);
        out.println("Test classes: " + reports.size() + " (times in " + TIMES + ")");
        out.println("Skipped tests: "
                + reports.stream()
                        .mapToInt(report -> report.skipReasons().size())
                        .sum());

        List<String> allowlist = Files.readAllLines(root.resolve(ALLOWLIST)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        boolean passes = true;
        for (ClassReport report : reports) {
            var counts = report.skipReasons().stream().collect(groupingBy(reason -> reason, TreeMap::new, counting()));
            for (var skip : counts.entrySet()) {
                boolean rejected = ci && allowlist.stream().noneMatch(skip.getKey()::startsWith);
                passes &= !rejected;
                out.println("  " + report.name() + " (" + skip.getValue() + "): " + skip.getKey()
                        + (rejected ? " [not allowed in CI]" : ""));
            }
        }
        if (!passes) {
            out.println("Provide what the marked tests need, or add their reasons to " + ALLOWLIST + ".");
        }
        return passes;
    }

    private static List<ClassReport> reportsSince(Path root, Instant start) throws IOException {
        var isReport = root.getFileSystem().getPathMatcher("glob:*/target/{surefire,failsafe}-reports/TEST-*.xml");
        List<ClassReport> reports = new ArrayList<>();
        try (Stream<Path> files = Files.find(
                root,
                4,
                (file, attributes) -> isReport.matches(root.relativize(file))
                        && !attributes.lastModifiedTime().toInstant().isBefore(start))) {
            for (Path file : files.sorted().toList()) {
                reports.add(ClassReport.read(file));
            }
        }
        return reports;
    }

    private static void writeTimes(Path file, List<ClassReport> reports) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(
                file,
                reports.stream()
                        .sorted(Comparator.comparingDouble(ClassReport::seconds).reversed())
                        .map(report -> String.format(Locale.ROOT, "%7.1f s  %s", report.seconds(), report.name()))
                        .toList());
    }
}
