package dev.metallbj.lab.cluster;

import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.network.Relay;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs Debian's {@code docker-registry} on a segment, over plain HTTP, until the run ends. Thread-safe. */
public final class Registry {
    private static final int PORT = 5000;

    /** The registry's address for hosts on the segment. */
    public static final String ADDRESS = AddressPlan.CONTROL_PLANE.v4() + ":" + PORT;

    private static final String COMMAND = "docker-registry";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PUSH_TIMEOUT = Duration.ofMinutes(2);

    /** The kinds of data that the registry stores for a repository. */
    public enum Part {
        /** Layers and configurations, by digest. */
        BLOBS("_layers/sha256"),
        /** Image manifests and indexes, by digest. */
        MANIFESTS("_manifests/revisions/sha256"),
        /** Tags, by name. */
        TAGS("_manifests/tags");

        private final String directory;

        Part(String directory) {
            this.directory = directory;
        }
    }

    private final Relay relay;
    private final Path data;

    private Registry(Relay relay, Path data) {
        this.relay = relay;
        this.data = data;
    }

    /**
     * Starts the registry at the control plane's address.
     *
     * @param users the lines of an htpasswd file with bcrypt passwords; if empty, authentication is disabled
     * @throws IllegalStateException if it fails to start; the message includes the end of its log
     */
    public static Registry start(NetworkSegment segment, Processes processes, List<String> users) {
        try {
            Path directory = Files.createDirectory(processes.run().directory().resolve("registry"));
            Path data = directory.resolve("data");
            Path passwords = Files.write(directory.resolve("htpasswd"), users);
            String access = users.isEmpty() ? "" : "auth: {htpasswd: {realm: lab, path: " + passwords + "}}\n";
            Path configuration = Files.writeString(
                    directory.resolve("config.yml"),
                    "version: 0.1\nstorage: {filesystem: {rootdirectory: " + data + "}}\nhttp: {addr: \"" + ADDRESS
                            + "\"}\n" + access);
            Child child = processes.start(Command.of(COMMAND, List.of(COMMAND, "serve", configuration.toString()))
                    .in(segment.namespace()));
            if (!Await.until(
                            TIMEOUT, () -> !child.isAlive() || child.logTail(20).contains("listening on"))
                    || !child.isAlive()) {
                throw new IllegalStateException(
                        "the registry did not start; the end of its log:\n" + child.logTail(10));
            }
            Relay relay = Relay.start(segment.namespace(), new InetSocketAddress(AddressPlan.CONTROL_PLANE.v4(), PORT));
            processes.run().onClose(relay);
            return new Registry(relay, data);
        } catch (IOException e) {
            throw new UncheckedIOException("the registry's directory could not be created", e);
        }
    }

    /** Returns the registry's address for processes on the host. */
    public String hostAddress() {
        return "localhost:" + relay.port();
    }

    /**
     * Pushes an image.
     *
     * @param archive an OCI archive with one image
     * @param name for example {@code you/metallb-java:1.2.3}
     */
    public void push(Path archive, String name) {
        List<String> arguments = List.of(
                "copy", "--dest-tls-verify=false", "oci-archive:" + archive, "docker://" + hostAddress() + "/" + name);
        CommandLine.run(Path.of("skopeo"), arguments, "", Map.of(), PUSH_TIMEOUT);
    }

    /**
     * Lists the stored items from disk, including those of an incomplete push.
     *
     * @param repository for example {@code you/metallb}; an unknown repository has no items
     */
    public List<String> stored(String repository, Part part) {
        String[] names = data.resolve("docker/registry/v2/repositories")
                .resolve(repository)
                .resolve(part.directory)
                .toFile()
                .list();
        return names == null ? List.of() : Stream.of(names).sorted().toList();
    }
}
