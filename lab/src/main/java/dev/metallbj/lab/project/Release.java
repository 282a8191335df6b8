package dev.metallbj.lab.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An earlier release, as listed in {@code lab/previous/releases.txt}. Immutable.
 *
 * @param name the release's name, such as {@code 0.3.0}
 * @param commit its abbreviated commit hash
 */
public record Release(String name, String commit) {
    private static final String FILE = "lab/previous/releases.txt";

    /** Returns all releases, oldest first. */
    public static List<Release> all() {
        try {
            return Files.readAllLines(ProjectFiles.get(FILE)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .map(fields -> new Release(fields[0], fields[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + FILE, e);
        }
    }

    /** Returns the latest release, which upgrades are tested from. */
    public static Release previous() {
        return all().getLast();
    }

    /**
     * Returns the release with a name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Release named(String name) {
        return all().stream()
                .filter(release -> release.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(FILE + " lists no release \"" + name + "\""));
    }

    /** Builds the release unless it is cached, and returns the directory with its {@code chart} and {@code image.tar}. */
    public Path build() {
        return BuildScript.run("lab/previous/build.sh", name);
    }
}
