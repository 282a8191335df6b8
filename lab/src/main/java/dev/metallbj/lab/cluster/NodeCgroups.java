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
 * of them are removed with the run. Any thread.
 */
final class NodeCgroups {
    private static final List<String> V1_CONTROLLERS = List.of("cpu", "cpuacct", "cpuset", "memory", "pids");

    private NodeCgroups() {}

    /** Why nodes cannot have groups on this machine; empty if they can. */
    static Optional<String> unavailable() {
        return CgroupHierarchy.unavailable(V1_CONTROLLERS);
    }

    /**
     * Makes the groups.
     *
     * @param node unique in the run
     * @return their name, the same in each hierarchy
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
            throw new UncheckedIOException("the cgroups of " + node + " could not be made", e);
        }
        return name;
    }

    private static Path createGroup(Run run, Path group) throws IOException {
        run.records().cgroup(group);
        return Files.createDirectories(group);
    }

    /** Those of version 1: their groups list threads too. */
    private static List<Path> hierarchies() throws IOException {
        List<Path> hierarchies = new ArrayList<>();
        try (var folders = Files.newDirectoryStream(CgroupHierarchy.ROOT, Files::isDirectory)) {
            for (Path folder : folders) {
                if (Files.exists(folder.resolve("tasks"))) {
                    hierarchies.add(folder);
                }
            }
        }
        return hierarchies;
    }

    /** A new group of this controller has no CPU and takes no process. */
    private static void fillCpuset(Path hierarchy, Path group) throws IOException {
        for (String file : List.of("cpuset.cpus", "cpuset.mems")) {
            if (Files.exists(hierarchy.resolve(file))) {
                Files.writeString(group.resolve(file), Files.readString(hierarchy.resolve(file)));
            }
        }
    }
}
