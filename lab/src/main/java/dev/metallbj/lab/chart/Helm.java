package dev.metallbj.lab.chart;

import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.BuildScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs Helm with its own home directory, isolated from the user's configuration. Thread-safe; calls block until Helm
 * exits.
 */
public final class Helm {
    private static final long TIMEOUT_SECONDS = 180;

    private final Path executable;
    private final Path home;
    private final Optional<Path> kubeconfig;

    private Helm(Path program, Path home, Optional<Path> kubeconfig) {
        this.executable = program;
        this.home = home;
        this.kubeconfig = kubeconfig;
    }

    /**
     * The result of a Helm command.
     *
     * @param code the exit code
     * @param output standard output
     * @param errors standard error
     */
    public record Result(int code, String output, String errors) {}

    /**
     * Returns a Helm without cluster access, for rendering.
     *
     * @param home a directory for Helm's files
     * @throws IllegalStateException if Helm can be neither found nor installed
     */
    public static Helm withoutCluster(Path home) {
        return new Helm(find(), home, Optional.empty());
    }

    /** Returns a Helm for a cluster. Commands time out after three minutes. */
    public static Helm of(Path home, Path kubeconfig) {
        return new Helm(find(), home, Optional.of(kubeconfig));
    }

    /** Returns Helm 4 for a cluster. It uses server-side apply, unless the release was installed without it. */
    public static Helm version4(Path home, Path kubeconfig) {
        return new Helm(find("--v4"), home, Optional.of(kubeconfig));
    }

    /** Installs Helm into the cache directory if it is not there, and reports that on standard error. */
    private static Path find(String... version) {
        return BuildScript.run("lab/helm/build.sh", version).resolve("helm");
    }

    /** Returns the path of the executable. */
    public Path executable() {
        return executable;
    }

    /**
     * Runs Helm and returns its standard output.
     *
     * @throws IllegalStateException if the exit code is not 0; the message includes standard error
     */
    public String run(String... arguments) {
        Result result = tryRun(arguments);
        if (result.code != 0) {
            throw new IllegalStateException(
                    "helm " + String.join(" ", arguments) + " exited with " + result.code + ": " + result.errors);
        }
        return result.output;
    }

    /** Runs Helm and returns the result, even if it fails. */
    public Result tryRun(String... arguments) {
        List<String> argv = new ArrayList<>(List.of(executable.toString()));
        argv.addAll(List.of(arguments));
        try {
            Path output = Files.createTempFile(home, "helm", ".out");
            Path errors = Files.createTempFile(home, "helm", ".err");
            ProcessBuilder builder =
                    new ProcessBuilder(argv).redirectOutput(output.toFile()).redirectError(errors.toFile());
            builder.environment().putAll(environment());
            Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException(argv + " did not exit within " + TIMEOUT_SECONDS + " s");
            }
            return new Result(process.exitValue(), Files.readString(output), Files.readString(errors));
        } catch (IOException e) {
            throw new UncheckedIOException(argv.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private Map<String, String> environment() {
        return Map.of(
                "HELM_CACHE_HOME", home.resolve("cache").toString(),
                "HELM_CONFIG_HOME", home.resolve("config").toString(),
                "HELM_DATA_HOME", home.resolve("data").toString(),
                "KUBECONFIG",
                        kubeconfig
                                .map(Path::toString)
                                .orElse(home.resolve("none").toString()),
                // Helm runs no other tools, so the system's directory is enough.
                "PATH",
                        Commands.find("true")
                                .map(Path::getParent)
                                .map(Path::toString)
                                .orElse("/usr/bin"));
    }
}
