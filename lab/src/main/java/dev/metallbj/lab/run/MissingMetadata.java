package dev.metallbj.lab.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the native binary's reports of missing metadata in the logs of a run. */
final class MissingMetadata {
    /** Where {@code lab/cluster/init.sh} keeps the logs of all Pods, including deleted ones. */
    private static final String POD_LOGS = "pod-logs";

    private MissingMetadata() {}

    /** Returns each report once, after the name of its log. */
    static List<String> find(Path runDirectory) {
        List<String> reports = new ArrayList<>();
        try {
            search(runDirectory, 1, reports);
            search(runDirectory.resolve(POD_LOGS), Integer.MAX_VALUE, reports);
        } catch (IOException | UncheckedIOException e) {
            reports.add("the logs cannot be read: " + e);
        }
        return reports.stream().distinct().toList();
    }

    private static void search(Path directory, int depth, List<String> reports) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory, depth)) {
            for (Path log :
                    files.filter(file -> file.toString().endsWith(".log")).toList()) {
                try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                    lines.filter(line -> line.contains("RegistrationError"))
                            .forEach(line -> reports.add(directory.relativize(log) + ": " + line));
                }
            }
        }
    }
}
