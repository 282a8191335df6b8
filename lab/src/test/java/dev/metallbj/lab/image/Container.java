package dev.metallbj.lab.image;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.probe.Http;
import dev.metallbj.lab.process.CgroupHierarchy;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.UnpackedImage;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Runs the image with runc as containerd would: with a read-only root, a tmpfs on /tmp, and a node's network. Not
 * thread-safe.
 */
final class Container implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final String id;
    private final Path state;
    private final Namespace namespace;
    private final Child child;

    /**
     * The container's settings, as in a Pod spec.
     *
     * @param user both the UID and the GID
     * @param capabilities its complete capability set
     * @param argv the command and its flags
     * @param files a directory that is mounted read-only at the same path
     */
    record Spec(
            String name,
            int user,
            List<String> capabilities,
            List<String> argv,
            Map<String, String> environment,
            Path files) {}

    private Container(String id, Path state, Namespace namespace, Child child) {
        this.id = id;
        this.state = state;
        this.namespace = namespace;
        this.child = child;
    }

    /** Starts a container without waiting for it. */
    static Container start(Run run, Processes processes, UnpackedImage image, Namespace namespace, Spec spec)
            throws IOException {
        String id = "lab-" + run.id() + "-" + spec.name;
        Path bundle = Files.createDirectory(run.directory().resolve("bundle-" + spec.name));
        Commands.run("runc", "spec", "--bundle", bundle.toString());
        Path config = bundle.resolve("config.json");
        ObjectNode json = (ObjectNode) JSON.readTree(config.toFile());
        configure(json, image, namespace, spec);
        JSON.writeValue(config.toFile(), json);
        Path state = run.directory().resolve("runc");
        // Otherwise runc would switch a container's root cgroup to threaded mode, which rules out memory limits.
        CgroupHierarchy.prepareRoot();
        Child child = processes.start(Command.of(
                spec.name, List.of("runc", "--root", state.toString(), "run", "--bundle", bundle.toString(), id)));
        return new Container(id, state, namespace, child);
    }

    private static void configure(ObjectNode json, UnpackedImage image, Namespace namespace, Spec spec) {
        json.putObject("root").put("path", image.root().toString()).put("readonly", true);
        ObjectNode process = (ObjectNode) json.get("process");
        process.put("terminal", false).put("noNewPrivileges", true);
        process.putObject("user").put("uid", spec.user).put("gid", spec.user);
        process.set("args", JSON.valueToTree(spec.argv));
        ArrayNode environment = (ArrayNode) process.get("env");
        spec.environment.forEach((key, value) -> environment.add(key + "=" + value));
        ObjectNode capabilities = process.putObject("capabilities");
        for (String set : List.of("bounding", "effective", "permitted")) {
            capabilities.set(set, JSON.valueToTree(spec.capabilities));
        }
        ArrayNode mounts = (ArrayNode) json.get("mounts");
        mounts.addObject()
                .put("destination", "/tmp")
                .put("type", "tmpfs")
                .put("source", "tmpfs")
                .putArray("options")
                .add("nosuid")
                .add("nodev")
                .add("size=8m");
        mounts.addObject()
                .put("destination", spec.files.toString())
                .put("type", "bind")
                .put("source", spec.files.toString())
                .putArray("options")
                .add("bind")
                .add("ro");
        for (var one : json.at("/linux/namespaces")) {
            if (one.get("type").asText().equals("network")) {
                ((ObjectNode) one).put("path", namespace.file().toString());
            }
        }
    }

    /**
     * Waits until the container is ready.
     *
     * @throws IllegalStateException if it exits or the wait times out; the message includes the end of its log
     */
    void awaitReady() {
        if (!Await.until(READY_TIMEOUT, () -> !child.isAlive() || isReady()) || !child.isAlive()) {
            throw new IllegalStateException(child + " is not ready:\n" + child.logTail(20));
        }
    }

    private boolean isReady() {
        try {
            String url = "http://127.0.0.1:" + ComponentProcess.HEALTH_PORT + "/readyz";
            return Http.get(namespace, url, Duration.ofSeconds(5), Map.of()).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns a value from the process's /proc/PID/status, such as {@code CapEff}. */
    String status(String key) throws IOException {
        String pid = JSON.readTree(Commands.run("runc", "--root", state.toString(), "state", id))
                .get("pid")
                .asText();
        return Files.readAllLines(Path.of("/proc", pid, "status")).stream()
                .filter(line -> line.startsWith(key + ":"))
                .map(line -> line.substring(key.length() + 1).trim())
                .findFirst()
                .orElseThrow();
    }

    /** Returns the lines logged so far. */
    List<LogLine> log() {
        try {
            return Files.readAllLines(child.log()).stream().map(LogLine::parse).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits for a matching log line and returns it.
     *
     * @throws IllegalStateException if the container exits or the wait times out; the message includes the log
     */
    LogLine awaitLog(Predicate<LogLine> condition) {
        Await.until(READY_TIMEOUT, () -> !child.isAlive() || find(condition).isPresent());
        return find(condition)
                .orElseThrow(() ->
                        new IllegalStateException(child + " did not log the expected line:\n" + child.logTail(30)));
    }

    private Optional<LogLine> find(Predicate<LogLine> condition) {
        return log().stream().filter(condition).findFirst();
    }

    /** Sends SIGTERM, as the kubelet does, and returns the exit code. */
    int stop() {
        return child.stop(STOP_TIMEOUT);
    }

    @Override
    public void close() {
        Commands.run("runc", "--root", state.toString(), "delete", "--force", id);
    }
}
