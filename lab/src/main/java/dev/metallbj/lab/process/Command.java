package dev.metallbj.lab.process;

import dev.metallbj.lab.network.Namespace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Describes a process to start. Immutable; each modifier returns a copy.
 *
 * @param name the name of the process in messages, and of its log file
 * @param argv the executable and its arguments
 * @param environment added to this JVM's environment
 * @param namespace its network namespace, or empty for this JVM's
 * @param cgroup its resource limits, or empty for this JVM's
 * @param lineConsumers receive each line of output in order, on a dedicated thread
 */
public record Command(
        String name,
        List<String> argv,
        Map<String, String> environment,
        Optional<Namespace> namespace,
        Optional<Cgroup> cgroup,
        List<Consumer<String>> lineConsumers) {

    public Command {
        argv = List.copyOf(argv);
        environment = Map.copyOf(environment);
        lineConsumers = List.copyOf(lineConsumers);
    }

    /** Creates a command that inherits this JVM's environment, namespace and cgroup. */
    public static Command of(String name, List<String> argv) {
        return new Command(name, argv, Map.of(), Optional.empty(), Optional.empty(), List.of());
    }

    /** Sets environment variables. */
    public Command withEnvironment(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(more);
        return new Command(name, argv, all, namespace, cgroup, lineConsumers);
    }

    /** Runs the process in a network namespace, with that namespace's /sys. */
    public Command in(Namespace inside) {
        return new Command(name, argv, environment, Optional.of(inside), cgroup, lineConsumers);
    }

    /** Runs the process with resource limits. */
    public Command within(Cgroup limits) {
        return new Command(name, argv, environment, namespace, Optional.of(limits), lineConsumers);
    }

    /** Also passes each line of output to {@code consumer}. */
    public Command onLine(Consumer<String> consumer) {
        List<Consumer<String>> all = new ArrayList<>(lineConsumers);
        all.add(consumer);
        return new Command(name, argv, environment, namespace, cgroup, all);
    }
}
