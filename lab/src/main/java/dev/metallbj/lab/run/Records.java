package dev.metallbj.lab.run;

import dev.metallbj.lab.linux.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records each resource of a run in a small file. The record is written before the resource is created, so a killed run
 * may leave an extra record but never an unrecorded resource.
 */
public final class Records {
    private final Path directory;

    private Records(Path directory) {
        this.directory = directory;
    }

    static Records create(Path directory, ProcessId owner) throws IOException {
        Files.createDirectory(directory);
        Records records = new Records(directory);
        Files.writeString(directory.resolve("owner"), owner.pid() + " " + owner.startTime());
        for (Kind kind : Kind.values()) {
            Files.createDirectory(records.directoryOf(kind));
        }
        return records;
    }

    static Records open(Path directory) {
        return new Records(directory);
    }

    private enum Kind {
        PROCESSES,
        NAMESPACES,
        CGROUPS
    }

    Path directory() {
        return directory;
    }

    /**
     * Returns the directory to which each new process writes its {@code /proc/PID/stat} line before it executes its
     * command. If the parent wrote the record, killing the parent at the wrong moment would lose it.
     */
    public Path processes() {
        return directoryOf(Kind.PROCESSES);
    }

    /** Records a network namespace before {@code ip netns add} creates it. */
    public void namespace(String name) {
        write(Kind.NAMESPACES, name, name);
    }

    /** Records a cgroup before it is created. */
    public void cgroup(Path cgroup) {
        write(Kind.CGROUPS, cgroup.toString().substring(1).replace('/', '_'), cgroup.toString());
    }

    /** Returns the JVM that began the run, or empty if it was killed before it recorded itself. */
    Optional<ProcessId> owner() {
        try {
            String[] words = Files.readString(directory.resolve("owner")).trim().split(" ");
            return Optional.of(new ProcessId(Long.parseLong(words[0]), Long.parseLong(words[1])));
        } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    List<ProcessId> recordedProcesses() {
        List<ProcessId> processes = new ArrayList<>();
        for (String stat : read(Kind.PROCESSES)) {
            if (!stat.isBlank()) { // blank if it was killed while writing its record
                processes.add(ProcessId.parseStat(stat));
            }
        }
        return processes;
    }

    List<String> recordedNamespaces() {
        return read(Kind.NAMESPACES);
    }

    List<Path> recordedCgroups() {
        return read(Kind.CGROUPS).stream().map(Path::of).toList();
    }

    private Path directoryOf(Kind kind) {
        return directory.resolve(
                switch (kind) {
                    case PROCESSES -> "processes";
                    case NAMESPACES -> "namespaces";
                    case CGROUPS -> "cgroups";
                });
    }

    private void write(Kind kind, String name, String content) {
        try {
            Files.writeString(directoryOf(kind).resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException("a record for " + content + " could not be written", e);
        }
    }

    private List<String> read(Kind kind) {
        Path records = directoryOf(kind);
        if (!Files.isDirectory(records)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(records)) {
            List<String> contents = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                contents.add(Files.readString(file));
            }
            return contents;
        } catch (IOException e) {
            throw new UncheckedIOException("the records in " + records + " could not be read", e);
        }
    }
}
