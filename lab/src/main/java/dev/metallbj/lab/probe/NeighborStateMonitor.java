package dev.metallbj.lab.probe;

import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the state changes in a client's neighbor cache, such as {@code REACHABLE}, {@code STALE}, {@code PROBE} and
 * {@code FAILED}, until it is closed. Linux uses the states of RFC 4861 section 7.3.2 for ARP too. Thread-safe.
 */
public final class NeighborStateMonitor implements AutoCloseable {
    private final List<Change> changes = new ArrayList<>();
    private final Child monitor;

    private record Change(long at, String line) {}

    private NeighborStateMonitor(Processes processes, ClientHost client) {
        Command command = Command.of(client + "-neighbours", List.of("ip", "monitor", "neigh"))
                .in(client.host().namespace())
                .onLine(this::record);
        this.monitor = processes.start(command);
    }

    /** Starts to record. */
    public static NeighborStateMonitor watch(Processes processes, ClientHost client) {
        return new NeighborStateMonitor(processes, client);
    }

    private synchronized void record(String line) {
        changes.add(new Change(System.nanoTime(), line));
    }

    /**
     * Returns the states that an IP's entry has entered.
     *
     * @param since a {@link System#nanoTime}
     */
    public synchronized List<String> of(String ip, long since) {
        return changes.stream()
                .filter(change -> change.at - since >= 0 && change.line.startsWith(ip + " "))
                .map(change -> change.line
                        .substring(change.line.trim().lastIndexOf(' ') + 1)
                        .trim())
                .toList();
    }

    @Override
    public void close() {
        monitor.kill();
    }
}
