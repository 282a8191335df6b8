package dev.metallbj.lab.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a project script that installs a tool into the cache, if necessary, and prints its path. Thread-safe. */
public final class BuildScript {
    private BuildScript() {}

    /**
     * Runs a script. Its progress goes to standard error.
     *
     * @param script relative to the project root, such as {@code lab/apiserver/build.sh}
     * @return the path that it printed
     * @throws IllegalStateException if it fails
     */
    public static Path run(String script, String... arguments) {
        List<String> argv = new ArrayList<>(List.of(ProjectFiles.get(script).toString()));
        argv.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(argv)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
            int code = process.waitFor();
            if (code != 0) {
                throw new IllegalStateException(script + " exited with " + code + "; see its output above");
            }
            return Path.of(printed);
        } catch (IOException e) {
            throw new UncheckedIOException(script + " could not be run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + script + " ran", e);
        }
    }
}
