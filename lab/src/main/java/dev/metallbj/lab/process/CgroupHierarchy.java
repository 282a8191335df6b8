package dev.metallbj.lab.process;

import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Locates the host's cgroups: one hierarchy for each controller with cgroup v1, and a single hierarchy with cgroup v2.
 * A host in hybrid mode counts as v1, because its controllers are attached to v1 hierarchies. Thread-safe.
 */
public final class CgroupHierarchy {
    /** The mount point of the v2 hierarchy, or the parent directory of the v1 hierarchies. */
    public static final Path ROOT = Path.of("/sys/fs/cgroup");

    /** The v2 controllers that nodes and resource limits use. A kernel for one CPU has no {@code cpuset}. */
    private static final List<String> V2_CONTROLLERS = List.of("cpu", "cpuset", "memory", "pids");

    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(10);

    private CgroupHierarchy() {}

    /** Returns whether the host uses cgroup v2 only. */
    public static boolean isV2() {
        return Files.exists(ROOT.resolve("cgroup.controllers"));
    }

    /** Returns the root cgroup of the hierarchy that has a controller, such as {@code memory}. */
    public static Path root(String controller) {
        return isV2() ? ROOT : ROOT.resolve(controller);
    }

    /**
     * Returns the reason why the current user cannot create cgroups, or empty if the user can. Changes nothing.
     *
     * @param controllers the controllers that the caller needs, including those that exist only with cgroup v1
     */
    public static Optional<String> unavailable(List<String> controllers) {
        if (!isV2()) {
            return controllers.stream()
                    .map(ROOT::resolve)
                    .filter(hierarchy -> !Files.isWritable(hierarchy.resolve("cgroup.procs")))
                    .findFirst()
                    .map(hierarchy -> "no writable cgroup v1 hierarchy at " + hierarchy);
        }
        if (!Files.isWritable(ROOT.resolve("cgroup.subtree_control"))) {
            return Optional.of("the cgroup v2 hierarchy at " + ROOT
                    + " is not writable; run as root, on the host or in a privileged container");
        }
        List<String> available = words(ROOT.resolve("cgroup.controllers"));
        return V2_CONTROLLERS.stream()
                .filter(controllers::contains)
                .filter(controller -> !available.contains(controller))
                .findFirst()
                .map(controller -> "the cgroup v2 controller " + controller + " is missing from " + ROOT
                        + "/cgroup.controllers; enable it in the kernel or delegate it to this container");
    }

    /**
     * Makes the controllers available to the children of the root cgroup. Does nothing on a v1 host.
     *
     * <p>With cgroup v2, only the host's real root may both contain processes and enable controllers for its children.
     * In a container with its own cgroup namespace, this method therefore first moves the container's processes to the
     * child cgroup {@code init}. Both changes outlive the run, because concurrent runs depend on them.
     *
     * @throws UncheckedIOException if the hierarchy is not writable, see {@link #unavailable}
     */
    public static void prepareRoot() {
        if (!isV2()) {
            return;
        }
        try {
            // The host's real root is the only cgroup without this file.
            if (Files.exists(ROOT.resolve("cgroup.type"))) {
                moveProcesses(ROOT, Files.createDirectories(ROOT.resolve("init")));
            }
            enableControllers(ROOT);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot enable the controllers " + V2_CONTROLLERS + " in " + ROOT, e);
        }
    }

    /** Makes the controllers of a v2 cgroup, which must not contain processes, available to its children. */
    public static void enableControllers(Path cgroup) throws IOException {
        Files.writeString(
                cgroup.resolve("cgroup.subtree_control"),
                words(cgroup.resolve("cgroup.controllers")).stream()
                        .filter(V2_CONTROLLERS::contains)
                        .map(controller -> "+" + controller)
                        .collect(Collectors.joining(" ")));
    }

    /** Returns the mount options of the v2 hierarchy, such as {@code rw,nsdelegate}. */
    static String v2MountOptions() {
        return read(Path.of("/proc/self/mounts"))
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields[1].equals(ROOT.toString()) && fields[2].equals("cgroup2"))
                .map(fields -> fields[3])
                .toList()
                .getLast();
    }

    /** Repeats until the source is empty, because a process may fork before it is moved. */
    private static void moveProcesses(Path source, Path target) throws IOException {
        Path processes = source.resolve("cgroup.procs");
        if (!Await.until(MOVE_TIMEOUT, () -> {
            List<String> pids = words(processes);
            pids.forEach(pid -> tryToMove(pid, target));
            return pids.isEmpty();
        })) {
            throw new IOException("cannot move the processes " + words(processes) + " to " + target
                    + " (0 is a process outside this PID namespace)");
        }
    }

    private static void tryToMove(String pid, Path target) {
        try {
            Files.writeString(target.resolve("cgroup.procs"), pid);
        } catch (IOException e) {
            // The process has exited. Otherwise it stays listed, and the caller reports it.
        }
    }

    private static List<String> words(Path file) {
        String content = read(file).strip();
        return content.isEmpty() ? List.of() : List.of(content.split("\\s+"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
