package dev.metallbj.lab.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The previous release, which is the last one in {@code lab/previous/releases.txt}. Immutable.
 *
 * @param name the release's name, such as {@code 0.9.0}
 * @param commit its abbreviated commit hash
 */
public record Release(String name, String commit) {
    private static final String FILE = "lab/previous/releases.txt";

    /** Returns the latest release, which upgrades are tested from. */
    public static Release previous() {
        try {
            return Files.readAllLines(ProjectFiles.get(FILE)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .map(fields -> new Release(fields[0], fields[1]))
                    .toList()
                    .getLast();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + FILE, e);
        }
    }

    /** Builds the release unless it is cached, and returns the directory with its {@code chart} and {@code image.tar}. */
    public Path build() {
        return BuildScript.run("lab/previous/build.sh");
    }
}
