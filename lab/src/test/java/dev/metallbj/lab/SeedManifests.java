package dev.metallbj.lab;

import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates optional manifests from real installations, which tests use in addition to {@code lab/manifests}. */
public final class SeedManifests {
    private SeedManifests() {}

    /** Returns the directory {@code seed-manifests} beside the test vectors, if it exists. */
    public static Optional<Path> find() {
        String vectors = System.getProperty("vectors", "");
        Path directory = vectors.isEmpty()
                ? ProjectFiles.root().resolveSibling("shared/seed-manifests")
                : Path.of(vectors).resolveSibling("seed-manifests");
        return Optional.of(directory).filter(Files::isDirectory);
    }
}
