package dev.metallbj.lab.cluster;

import dev.metallbj.lab.process.CgroupHierarchy;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates a node's cgroup in every hierarchy of the host. The node's kubelet creates the cgroups of Pods below it. All
 * of them are removed with the run. Thread-safe.
 */
final class NodeCgroups {
    private static final List<String> V1_CONTROLLERS = List.of("cpu", "cpuacct", "cpuset", "memory", "pids");

    private NodeCgroups() {}

    /** Returns the reason why cgroups cannot be created for nodes, or empty if they can. */
    static Optional<String> unavailable() {
        return CgroupHierarchy.unavailable(V1_CONTROLLERS);
    }

    /**
     * Creates the node's cgroups.
     *
     * @param node the node's name, unique in the run
     * @return the cgroup name, which is the same in each hierarchy
     */
    static String create(Run run, String node) {
        String name = "metallb-lab-" + run.id() + "-" + node;
        try {
            if (CgroupHierarchy.isV2()) {
                CgroupHierarchy.prepareRoot();
                CgroupHierarchy.enableControllers(createGroup(run, CgroupHierarchy.ROOT.resolve(name)));
            } else {
                for (Path hierarchy : hierarchies()) {
                    fillCpuset(hierarchy, createGroup(run, hierarchy.resolve(name)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the cgroups of " + node + " could not be created", e);
        }
        return name;
    }

    private static Path createGroup(Run run, Path group) throws IOException {
        run.records().cgroup(group);
        return Files.createDirectories(group);
    }

    /** Lists the v1 hierarchies, which are recognizable by their {@code tasks} file. */
    private static List<Path> hierarchies() throws IOException {
        List<Path> hierarchies = new ArrayList<>();
        try (var directories = Files.newDirectoryStream(CgroupHierarchy.ROOT, Files::isDirectory)) {
            for (Path directory : directories) {
                if (Files.exists(directory.resolve("tasks"))) {
                    hierarchies.add(directory);
                }
            }
        }
        return hierarchies;
    }

    /** A new cpuset cgroup has no CPUs, so it accepts no process until they are copied from its parent. */
    private static void fillCpuset(Path hierarchy, Path group) throws IOException {
        for (String file : List.of("cpuset.cpus", "cpuset.mems")) {
            if (Files.exists(hierarchy.resolve(file))) {
                Files.writeString(group.resolve(file), Files.readString(hierarchy.resolve(file)));
            }
        }
    }
}
