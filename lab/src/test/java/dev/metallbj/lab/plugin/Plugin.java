package dev.metallbj.lab.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.KubectlWrapper;
import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs the plugin with its own home and temporary directories, and checks after each command that it has left no
 * process and no file behind. One thread.
 */
public final class Plugin implements AutoCloseable {
    static final Path SCRIPT = ProjectFiles.get("plugin/kubectl-metallb");

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The only programs on the plugin's PATH besides kubectl. There is no browser for {@code ui} to open. */
    private static final List<String> BASE_TOOLS = List.of(
            "awk", "cat", "date", "grep", "gzip", "head", "mkdir", "mktemp", "od", "rm", "sed", "sleep", "sort", "tail",
            "tar", "tr");

    private final Path directory;
    private final Path temporary;
    private final Map<String, String> environment;

    /** The exit code and output of a command. */
    public record Result(int exit, String out, String err) {
        /** Asserts the exit code, and that standard output contains each part. */
        public Result expect(int expectedExit, String... parts) {
            assertEquals(expectedExit, exit, this::toString);
            Stream.of(parts).forEach(part -> assertTrue(out.contains(part), () -> part + " is not in " + this));
            return this;
        }

        /** Asserts the exit code, and that the first line of standard error contains each part. */
        Result expectError(int expectedExit, String... parts) {
            assertEquals(expectedExit, exit, this::toString);
            String line = err.lines().findFirst().orElse("");
            Stream.of(parts).forEach(part -> assertTrue(line.contains(part), () -> part + " is not in " + this));
            return this;
        }
    }

    private Plugin(Path kubeconfig) throws IOException {
        directory = Files.createTempDirectory("plugin");
        temporary = Files.createDirectory(directory.resolve("tmp"));
        Path bin = Files.createDirectory(directory.resolve("bin"));
        for (String tool : BASE_TOOLS) {
            install(tool);
        }
        Files.createSymbolicLink(bin.resolve("kubectl-metallb"), SCRIPT);
        Files.createSymbolicLink(bin.resolve("kubectl_complete-metallb"), SCRIPT);
        environment = new HashMap<>(Map.of(
                "PATH", bin.toString(),
                "HOME", directory.toString(),
                "TMPDIR", temporary.toString(),
                "KUBECONFIG", kubeconfig.toString()));
    }

    /** Returns a plugin that uses this kubectl and its kubeconfig. */
    public static Plugin with(Kubectl kubectl) throws IOException {
        Plugin plugin = new Plugin(kubectl.kubeconfig());
        Files.createSymbolicLink(plugin.directory.resolve("bin/kubectl"), kubectl.executable());
        return plugin;
    }

    /** Returns a plugin for a lab without kubelets, whose controller's status page is on this local port. */
    public static Plugin forwardingTo(int port) throws IOException {
        return forwardingTo(port, Path.of("/nonexistent"));
    }

    /** Like {@link #forwardingTo(int)}, with access to an API server. */
    static Plugin forwardingTo(int port, Path kubeconfig) throws IOException {
        return withWrapper(KubectlWrapper.script("metallb-system", port), kubeconfig);
    }

    /** Runs one command on a host of a lab without kubelets, with the tools that {@code test} needs. */
    public static Result runOn(Lab lab, Host host, String arguments) {
        var page = new InetSocketAddress(InetAddress.getLoopbackAddress(), ComponentProcess.STATUS_PAGE_PORT);
        try (Relay outside = Relay.start(lab.segment().namespace(), page);
                Relay inside = Relay.startInside(host.namespace(), outside.port());
                Plugin plugin = forwardingTo(inside.port(), lab.apiServer().kubeconfig("controller"))) {
            plugin.install("bash");
            plugin.install("ip");
            return plugin.finish(host.namespace().call(() -> plugin.start(arguments)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a plugin whose kubectl is this script, in which {@code KUBECTL} stands for the real one. */
    static Plugin withWrapper(String wrapper, Path kubeconfig) throws IOException {
        Plugin plugin = new Plugin(kubeconfig);
        KubectlWrapper.install(wrapper, plugin.directory.resolve("bin"));
        return plugin;
    }

    /** Returns a plugin that finds no kubectl, for tests of the command line alone. */
    static Plugin withoutKubectl() throws IOException {
        return new Plugin(Path.of("/nonexistent"));
    }

    /** Adds a program to the plugin's PATH. */
    void install(String tool) throws IOException {
        Files.createSymbolicLink(
                directory.resolve("bin").resolve(tool), Commands.find(tool).orElseThrow());
    }

    /** Sets an environment variable for the following commands. */
    void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /** Runs kubectl itself, in the plugin's environment. */
    Result runKubectl(String arguments) {
        return finish(start("kubectl", List.of(arguments.split(" "))));
    }

    /** Writes the kuberc file in the plugin's home directory, and returns its path. */
    Path writeKuberc(String text) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory.resolve(".kube")).resolve("kuberc"), text);
    }

    /** Runs the script with BusyBox's shell and tools. Skips the test if BusyBox is missing. */
    void useBusyBox() throws IOException {
        Optional<Path> busybox = Commands.find("busybox");
        assumeTrue(busybox.isPresent(), "the command busybox is missing; install BusyBox");
        Path bin = directory.resolve("bin");
        for (String tool :
                Stream.concat(BASE_TOOLS.stream(), Stream.of("sh", "ip")).toList()) {
            Files.deleteIfExists(bin.resolve(tool));
            Files.createSymbolicLink(bin.resolve(tool), busybox.orElseThrow());
        }
        replaceScript(Files.readString(SCRIPT).replaceFirst("#!/bin/sh", "#!" + bin.resolve("sh")));
    }

    /** Runs the script of an earlier commit. Skips the test if the clone lacks it. */
    void useRelease(String commit) throws IOException {
        try {
            replaceScript(Commands.run(
                    "git", "-C", ProjectFiles.root().toString(), "show", commit + ":plugin/kubectl-metallb"));
        } catch (CommandException | UncheckedIOException e) {
            Assumptions.abort("this clone has no commit " + commit + "; run git fetch --unshallow");
        }
    }

    private void replaceScript(String text) throws IOException {
        Path script = Files.writeString(directory.resolve("script"), text);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        for (String name : List.of("bin/kubectl-metallb", "bin/kubectl_complete-metallb")) {
            Files.delete(directory.resolve(name));
            Files.createSymbolicLink(directory.resolve(name), script);
        }
    }

    /** Runs {@code kubectl metallb} with the space-separated arguments. */
    public Result run(String arguments) {
        return finish(start(arguments));
    }

    /** Runs shell completion for a command line that ends at the cursor, and returns the suggestions. */
    List<String> complete(String line) {
        Result result = finish(start("kubectl_complete-metallb", List.of(line.split(" ", -1))));
        assertEquals("", result.err());
        List<String> lines = result.expect(0).out().lines().toList();
        assertTrue(lines.getLast().matches(":\\d+"), result::toString);
        return lines.subList(0, lines.size() - 1).stream()
                .map(suggestion -> suggestion.split("\t", -1)[0])
                .toList();
    }

    /** Starts a command without waiting for it. Pass the process to {@link #finish}. */
    Process start(String arguments) {
        return start("kubectl-metallb", arguments.isEmpty() ? List.of() : List.of(arguments.split(" ")));
    }

    /** Like {@link #start(String)}, for a line that a user pastes into a shell in a clone of the repository. */
    Process startShell(String line) {
        return start(
                "/bin/sh",
                List.of("-c", "cd \"$0\" && " + line, ProjectFiles.root().toString()));
    }

    private Process start(String program, List<String> arguments) {
        List<String> argv = new ArrayList<>(
                List.of(directory.resolve("bin").resolve(program).toString()));
        argv.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(argv)
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what the running command has printed on standard output so far. */
    String output() {
        try {
            return Files.readString(directory.resolve("out"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a command to exit, and asserts that it has cleaned up. */
    Result finish(Process process) {
        try {
            boolean exited = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            List<ProcessHandle> leftovers =
                    ProcessHandle.allProcesses().filter(this::isOurs).toList();
            List<String> commands = leftovers.stream()
                    .map(leftover -> leftover.info().commandLine().orElse("?"))
                    .toList();
            leftovers.forEach(ProcessHandle::destroyForcibly);
            String out = output();
            String err = Files.readString(directory.resolve("err"));
            assertTrue(exited, () -> "timed out after printing " + out + err);
            assertEquals(List.of(), commands, "processes left behind");
            try (Stream<Path> files = Files.list(temporary)) {
                assertEquals(List.of(), files.toList(), "files left behind");
            }
            return new Result(process.exitValue(), out, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Identifies the plugin's processes by their TMPDIR, because an orphan is no longer a descendant. */
    private boolean isOurs(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/environ"), ISO_8859_1)
                    .contains("TMPDIR=" + temporary + "\0");
        } catch (IOException e) {
            return false; // It has exited, or it belongs to another user.
        }
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
