package dev.metallbj.lab.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process permanently. The kernel reuses PIDs, but never with the same start time.
 *
 * @param pid greater than 0
 * @param startTime clock ticks since boot, field 22 of {@code /proc/PID/stat} (proc(5))
 */
public record ProcessId(long pid, long startTime) {
    private static final int STATE = 3;
    private static final int START_TIME = 22;

    /** Returns this JVM's process. */
    public static ProcessId self() {
        long pid = ProcessHandle.current().pid();
        return of(pid).orElseThrow(() -> new IllegalStateException("/proc/" + pid + "/stat cannot be read"));
    }

    /** Returns the process that currently has this PID, if any. */
    public static Optional<ProcessId> of(long pid) {
        return readStat(pid).map(ProcessId::parseStat);
    }

    /**
     * Parses a line of {@code /proc/PID/stat}.
     *
     * @throws IllegalArgumentException if the line is truncated
     */
    public static ProcessId parseStat(String stat) {
        try {
            return new ProcessId(
                    Long.parseLong(stat.substring(0, stat.indexOf(' '))), Long.parseLong(field(stat, START_TIME)));
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IllegalArgumentException("\"" + stat + "\" is not a line of /proc/PID/stat", e);
        }
    }

    /** Returns whether this process is still running. A zombie is not. */
    public boolean isAlive() {
        return readStat(pid)
                .filter(stat -> parseStat(stat).equals(this))
                .filter(stat -> !field(stat, STATE).equals("Z"))
                .isPresent();
    }

    /** Sends a signal if this process is still running. */
    public void signal(Signal signal) {
        if (!isAlive()) {
            return;
        }
        try {
            Libc.signal(pid, signal);
        } catch (IOException e) {
            // The process exited after the check.
        }
    }

    private static Optional<String> readStat(long pid) {
        try {
            return Optional.of(Files.readString(Path.of("/proc", Long.toString(pid), "stat")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a field, numbered from 1 as in proc(5). Field 2 may contain spaces and parentheses, so skip past it. */
    private static String field(String stat, int number) {
        return stat.substring(stat.lastIndexOf(')') + 2).trim().split(" ")[number - 3];
    }
}
