package dev.metallbj.lab.process;

import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A CPU and memory limit as the kubelet sets it for a container: one cgroup with cgroup v2, or one in each of the v1
 * hierarchies cpu, cpuacct and memory. It is removed with its run. Thread-safe.
 */
public final class Cgroup {
    private static final List<String> CONTROLLERS = List.of("cpu", "cpuacct", "memory");
    private static final long PERIOD_MICROS = 100_000; // the kubelet's default

    private final boolean v2 = CgroupHierarchy.isV2();
    private final String name;

    private Cgroup(String name) {
        this.name = name;
    }

    /** Returns the reason why limits cannot be set on this machine, or empty if they can. */
    public static Optional<String> unavailable() {
        return CgroupHierarchy.unavailable(CONTROLLERS);
    }

    /**
     * Creates a cgroup.
     *
     * @param name unique in the run
     * @param milliCpu the CPU limit in millicores, at least 10
     * @param memoryBytes the memory limit, greater than 0; the kernel kills a process if it is exceeded
     * @throws UncheckedIOException if the machine has no writable cgroups, see {@link #unavailable}
     */
    public static Cgroup create(Run run, String name, int milliCpu, long memoryBytes) {
        if (milliCpu < 10 || memoryBytes <= 0) {
            throw new IllegalArgumentException(
                    "a limit is at least 10 millicores and one byte, not " + milliCpu + " and " + memoryBytes);
        }
        CgroupHierarchy.prepareRoot();
        Cgroup cgroup = new Cgroup("metallb-lab-" + run.id() + "-" + name);
        try {
            for (String controller : CONTROLLERS) {
                run.records().cgroup(cgroup.directory(controller));
                // Two controllers may share a hierarchy, and therefore a directory.
                Files.createDirectories(cgroup.directory(controller));
            }
            if (!cgroup.v2) {
                cgroup.write("cpu", "cpu.cfs_period_us", PERIOD_MICROS);
            }
            cgroup.writeQuota(milliCpu);
            cgroup.writeMemoryLimit(memoryBytes);
        } catch (IOException e) {
            throw new UncheckedIOException("cgroup " + cgroup.name + " could not be created", e);
        }
        return cgroup;
    }

    /**
     * Changes the CPU limit immediately.
     *
     * @param milliCpu the limit in millicores, at least 10
     */
    public void limitCpu(int milliCpu) {
        try {
            writeQuota(milliCpu);
        } catch (IOException e) {
            throw new UncheckedIOException("the CPU limit of cgroup " + name + " could not be changed", e);
        }
    }

    private void writeQuota(int milliCpu) throws IOException {
        long quotaMicros = milliCpu * PERIOD_MICROS / 1000;
        if (v2) {
            Files.writeString(directory("cpu").resolve("cpu.max"), quotaMicros + " " + PERIOD_MICROS);
        } else {
            write("cpu", "cpu.cfs_quota_us", quotaMicros);
        }
    }

    private void writeMemoryLimit(long bytes) throws IOException {
        Files.writeString(memoryLimitFile(), Long.toString(bytes));
        // By default the kubelet denies swap to containers. The file exists only with cgroup v2 and swap accounting.
        if (Files.exists(directory("memory").resolve("memory.swap.max"))) {
            write("memory", "memory.swap.max", 0);
        }
    }

    /** Returns the file that holds the memory limit in bytes. */
    public Path memoryLimitFile() {
        return directory("memory").resolve(v2 ? "memory.max" : "memory.limit_in_bytes");
    }

    /** Returns the files to which a process writes its PID to join the cgroup. */
    List<Path> processFiles() {
        return CONTROLLERS.stream()
                .map(controller -> directory(controller).resolve("cgroup.procs"))
                .distinct()
                .toList();
    }

    /** Returns the number of processes that the kernel has killed at the memory limit. */
    public long oomKills() {
        return line("memory", v2 ? "memory.events" : "memory.oom_control", "oom_kill ");
    }

    /**
     * Returns the peak memory usage in bytes. It stays at the limit once the page cache has filled the cgroup. With
     * cgroup v2 this needs Linux 5.19 or later.
     */
    public long memoryPeak() {
        return number("memory", v2 ? "memory.peak" : "memory.max_usage_in_bytes");
    }

    /** Returns the working set in bytes, as in {@code kubectl top}: the usage without inactive file pages. */
    public long workingSet() {
        return v2
                ? number("memory", "memory.current") - line("memory", "memory.stat", "inactive_file ")
                : number("memory", "memory.usage_in_bytes") - line("memory", "memory.stat", "total_inactive_file ");
    }

    /** Returns how often a process has had to wait for a page from the disk. */
    public long majorPageFaults() {
        return line("memory", "memory.stat", "pgmajfault ");
    }

    /** Returns the CPU time that the cgroup has used. */
    public Duration cpuTime() {
        return v2
                ? Duration.of(line("cpu", "cpu.stat", "usage_usec "), ChronoUnit.MICROS)
                : Duration.ofNanos(number("cpuacct", "cpuacct.usage"));
    }

    /** Returns the total time for which the CPU quota has throttled the cgroup. */
    public Duration throttled() {
        return v2
                ? Duration.of(line("cpu", "cpu.stat", "throttled_usec "), ChronoUnit.MICROS)
                : Duration.ofNanos(line("cpu", "cpu.stat", "throttled_time "));
    }

    private Path directory(String controller) {
        return CgroupHierarchy.root(controller).resolve(name);
    }

    private void write(String controller, String file, long value) throws IOException {
        Files.writeString(directory(controller).resolve(file), Long.toString(value));
    }

    private long number(String controller, String file) {
        return Long.parseLong(read(controller, file).trim());
    }

    private long line(String controller, String file, String start) {
        return read(controller, file)
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToLong(line -> Long.parseLong(line.substring(start.length()).trim()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(file + " of " + name + " has no line " + start));
    }

    private String read(String controller, String file) {
        try {
            return Files.readString(directory(controller).resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " of cgroup " + name + " could not be read", e);
        }
    }

    @Override
    public String toString() {
        return "cgroup " + name;
    }
}
