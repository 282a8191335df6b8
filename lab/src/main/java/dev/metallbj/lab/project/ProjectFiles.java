package dev.metallbj.lab.project;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the project files that the lab uses, such as build scripts, distributions and manifests. */
public final class ProjectFiles {
    private ProjectFiles() {}

    /**
     * Returns the nearest ancestor of the working directory that contains {@code lab/apiserver/build.sh}.
     *
     * @throws IllegalStateException if there is none
     */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve("lab/apiserver/build.sh"))) {
                return directory;
            }
        }
        throw new IllegalStateException(start + " is not inside the project; start the lab from inside the project");
    }

    /** Returns a file or directory that must exist, such as {@code lab/manifests}. */
    public static Path get(String relative) {
        Path path = root().resolve(relative);
        if (!Files.exists(path)) {
            throw new IllegalStateException(path + " does not exist; build the project first");
        }
        return path;
    }

    /** Returns the project's version. */
    public static String version() {
        return BuildScript.run("lab/setup/version.sh").toString();
    }

    /** Returns the image archive that {@code make image} builds. */
    public static Path image() {
        return root().resolve("target/image/metallb-java-" + version() + ".tar");
    }

    /** Returns the directory of the built components: the property {@code metallb.dist}, or {@code target/dist}. */
    public static Path dist() {
        String property = System.getProperty("metallb.dist", "");
        return property.isEmpty() ? root().resolve("target/dist") : Path.of(property);
    }
}
