package dev.metallbj.lab.run;

import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.ProcessId;
import dev.metallbj.lab.linux.Signal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Removes exactly the resources that a run recorded. The same code handles a normal exit and the cleanup after a killed
 * run, so it is exercised constantly. Every step is idempotent.
 */
final class RunCleaner {
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);
    private static final Path NAMESPACES = Path.of("/run/netns");

    private RunCleaner() {}

    /** Removes the runs in {@code runs} whose owner is no longer alive. The caller holds the lock. */
    static void removeIn(Path runs) throws IOException {
        List<Path> directories;
        try (Stream<Path> files = Files.list(runs)) {
            directories = files.filter(Files::isDirectory).toList();
        }
        for (Path directory : directories) {
            Records records = Records.open(directory);
            // A run without an owner was killed right after it created its directory, which it does under the lock.
            if (records.owner().filter(ProcessId::isAlive).isEmpty()) {
                System.err.println("lab: cleaning up after the killed run " + directory.getFileName());
                remove(records);
            }
        }
    }

    /**
     * Removes one run. Processes go first, because they keep namespaces, cgroups and files in use. The records go last,
     * and stay if anything else remains, so that the next run retries.
     */
    static void remove(Records records) {
        boolean gone = kill(records.recordedProcesses());
        for (String namespace : records.recordedNamespaces()) {
            gone &= deleteNamespace(namespace);
        }
        for (Path cgroup : records.recordedCgroups()) {
            gone &= retryUntilRemoved("cgroup " + cgroup, () -> {
                // A process that was started very recently may have recorded itself and joined the cgroup only now.
                records.recordedProcesses().forEach(process -> process.signal(Signal.KILL));
                return deleteCgroup(cgroup);
            });
        }
        if (gone) {
            retryUntilRemoved("directory " + records.directory(), () -> deleteDirectory(records.directory()));
        }
    }

    private static boolean kill(List<ProcessId> processes) {
        processes.forEach(process -> process.signal(Signal.KILL));
        boolean gone = true;
        for (ProcessId process : processes) {
            gone &= retryUntilRemoved("process " + process.pid(), () -> !process.isAlive());
        }
        return gone;
    }

    private static boolean deleteNamespace(String name) {
        if (!Files.exists(NAMESPACES.resolve(name))) {
            return true;
        }
        try {
            Commands.run("ip", "netns", "delete", name);
            return true;
        } catch (CommandException e) {
            System.err.println("lab: network namespace " + name + " remains: " + e.getMessage());
            return false;
        }
    }

    /** Retries for a while, because a resource stays busy briefly after its process exits. */
    private static boolean retryUntilRemoved(String what, BooleanSupplier attempt) {
        boolean gone = Await.until(REMOVAL_TIMEOUT, attempt);
        if (!gone) {
            System.err.println("lab: " + what + " remains");
        }
        return gone;
    }

    /** Also deletes the child cgroups that a kubelet creates. The control files disappear with their cgroup. */
    private static boolean deleteCgroup(Path cgroup) {
        if (!Files.exists(cgroup)) {
            return true;
        }
        try (Stream<Path> files = Files.walk(cgroup)) {
            for (Path group : files.filter(Files::isDirectory)
                    .sorted(Comparator.reverseOrder())
                    .toList()) {
                Files.deleteIfExists(group);
            }
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false; // it still contains a process
        }
    }

    private static boolean deleteDirectory(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
            return true;
        } catch (NoSuchFileException e) {
            return !Files.exists(directory);
        } catch (IOException | UncheckedIOException e) {
            return false; // a file was added during the walk
        }
    }
}
