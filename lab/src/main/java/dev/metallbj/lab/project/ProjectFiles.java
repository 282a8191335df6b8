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

    /** Returns whether the lab runs the native binary instead of the JVM, which {@code NATIVE=1} selects. */
    public static boolean isNative() {
        return "1".equals(System.getenv("NATIVE"));
    }

    /** Returns the archive of the image under test. */
    public static Path image() {
        return isNative() ? root().resolve("target/native/metallb-java-" + version() + ".tar") : jvmImage();
    }

    /** Returns the image archive that {@code make image} builds. */
    public static Path jvmImage() {
        return root().resolve("target/image/metallb-java-" + version() + ".tar");
    }

    /** Returns the directory of the components under test. The property {@code metallb.dist} overrides it. */
    public static Path dist() {
        String property = System.getProperty("metallb.dist", "");
        if (!property.isEmpty()) {
            return Path.of(property);
        }
        return isNative() ? nativeDist() : root().resolve("target/dist");
    }

    /** Returns the directory of the components that {@code make native} builds. */
    public static Path nativeDist() {
        return root().resolve("target/native/components");
    }
}
