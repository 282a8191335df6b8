package dev.metallbj.lab.process;

import dev.metallbj.lab.linux.Libc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The resource usage of a process, as the kernel reports it (proc(5)).
 *
 * @param residentBytes its memory in RAM, including shared pages
 * @param anonymousBytes the part that is not backed by a file, and so cannot be reclaimed under pressure
 * @param peakResidentBytes the peak resident size since it started
 * @param threads the current number of threads
 * @param cpu the CPU time of all its threads since it started
 */
public record ProcessUsage(long residentBytes, long anonymousBytes, long peakResidentBytes, int threads, Duration cpu) {
    private static final long KIB = 1024;

    /**
     * Reads the current usage. The kernel needs about a millisecond to sum the memory exactly.
     *
     * @throws UncheckedIOException if the process has exited
     */
    public static ProcessUsage of(long pid) {
        Path directory = Path.of("/proc", Long.toString(pid));
        String memory = read(directory.resolve("smaps_rollup"));
        String status = read(directory.resolve("status"));
        return new ProcessUsage(
                number(memory, "Rss:") * KIB,
                number(memory, "Anonymous:") * KIB,
                number(status, "VmHWM:") * KIB,
                (int) number(status, "Threads:"),
                cpu(pid));
    }

    /** Reads only the CPU time, which is much cheaper. */
    public static Duration cpu(long pid) {
        try {
            return Libc.cpuTime(pid);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Counts the open file descriptors, including sockets. */
    public static int openFiles(long pid) {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return (int) files.count();
        } catch (IOException e) {
            throw new UncheckedIOException("the files of " + pid + " could not be listed; has the process exited?", e);
        }
    }

    /** Returns each thread's voluntary context switches, by its /proc directory. Each switch ends with a wake-up. */
    public static Map<Path, Long> waits(long pid) {
        Map<Path, Long> waits = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                waits.put(thread, number(read(thread.resolve("status")), "voluntary_ctxt_switches:"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the threads of " + pid + " could not be read; has the process exited?", e);
        }
        return waits;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " could not be read; has the process exited?", e);
        }
    }

    /** Parses the number after a key at the start of a line. */
    private static long number(String text, String key) {
        return text.lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()).trim().split(" ")[0])
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no line " + key));
    }
}
