package dev.metallbj.lab.router;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A routing daemon on its own host, which stops with the lab. The default configurations in {@code lab/routers} use AS
 * 64513 for the router and AS 64512 for the nodes.
 */
public abstract sealed class Router permits Frr, Bird, GoBgp, ExaBgp {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Processes processes;
    private final Host host;
    private final String defaultFile;
    private final List<Child> daemons = new ArrayList<>();

    Router(Processes processes, Host host, String defaultFile) {
        this.processes = processes;
        this.host = host;
        this.defaultFile = defaultFile;
    }

    /** Returns the reason why routers cannot run on this machine, or empty if they can. */
    public static Optional<String> unavailable() {
        return Stream.of("vtysh", "birdc", "gobgpd", "exabgp")
                .filter(command -> Commands.find(command).isEmpty())
                .findFirst()
                .map(command -> command + " is missing: lab/setup/packages.sh routers installs it");
    }

    /** Returns the router's current paths for a prefix. */
    public abstract Set<ReceivedRoute> routes(String prefix);

    abstract void launch(String configuration);

    /** Starts the router and waits until it listens. */
    public void start() {
        start(UnaryOperator.identity());
    }

    /** Starts the router with an edited configuration and waits until it listens. */
    public void start(UnaryOperator<String> edit) {
        launch(edit.apply(read(ProjectFiles.get("lab/routers/" + defaultFile))).replace("ROUTER_ID", address()));
        await(() -> !run("ss", "-Hltn", "sport = 179").isBlank());
    }

    /** Kills the daemons to simulate a crash. */
    public void kill() {
        daemons.reversed().forEach(Child::kill);
        daemons.clear();
    }

    public Host host() {
        return host;
    }

    public String address() {
        return host.addresses().v4();
    }

    /** Returns the next hops of {@link #routes}. */
    public Set<String> nextHops(String prefix) {
        return routes(prefix).stream().map(ReceivedRoute::nextHop).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public String toString() {
        return host.name();
    }

    final void daemon(String name, String... argv) {
        daemons.add(processes.start(
                Command.of(host.name() + "-" + name, List.of(argv)).in(host.namespace())));
    }

    final void await(BooleanSupplier isUp) {
        Await.require(
                Duration.ofMillis(50),
                START_TIMEOUT,
                isUp,
                () -> this + " did not start:\n" + daemons.getLast().logTail(20));
    }

    final String run(String... argv) {
        return Commands.run(
                Stream.concat(Stream.of("ip", "netns", "exec", host.namespace().name()), Stream.of(argv))
                        .toArray(String[]::new));
    }

    final Path directory() {
        return processes.run().directory().resolve(host.name() + "-router");
    }

    final String file(String name) {
        return directory().resolve(name).toString();
    }

    final String write(String name, String text) {
        try {
            return Files.writeString(Files.createDirectories(directory()).resolve(name), text)
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses the output of a command, skipping any text before the JSON. */
    static JsonNode json(String text) {
        try {
            return JSON.readTree(text.replaceFirst("^[^{\\[]*", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }

    static String joined(JsonNode numbers, String separator) {
        return numbers.valueStream().map(JsonNode::asText).collect(Collectors.joining(separator));
    }

    static String family(String prefix) {
        return prefix.contains(":") ? "ipv6" : "ipv4";
    }
}
