package dev.metallbj.runtime.jvm;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Objects;

/**
 * Runs a main class from a jar that is not on the class path. The image's training run needs that, because an AOT cache
 * is valid only for the class path with which it was recorded (ADR 16). The components never call this class.
 */
public final class JarLauncher {
    /** The system property with the jar's {@code file:} URL. */
    public static final String JAR_PROPERTY = "metallb.launch.jar";

    /** The system property with the name of the main class. */
    public static final String CLASS_PROPERTY = "metallb.launch.class";

    private JarLauncher() {}

    /** Passes the arguments to the main class, which must not return while it still needs the jar. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        URL jar = URI.create(property(JAR_PROPERTY)).toURL();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar})) {
            loader.loadClass(property(CLASS_PROPERTY))
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args);
        }
    }

    private static String property(String name) {
        return Objects.requireNonNull(System.getProperty(name), "the system property " + name + " is not set");
    }
}
