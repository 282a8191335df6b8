package dev.metallbj.lab.training;

import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Waits for as long as some processes make progress, however little CPU time the machine gives them. Time in which one
 * of them runs or waits for a CPU does not count as idle. Single-threaded.
 *
 * @param processes returns the current processes
 * @param idleLimit the total time for which all of them may sleep
 * @param cpuLimit the CPU time that they may use together, which ends a busy loop
 */
record ProgressWait(Supplier<Stream<ProcessHandle>> processes, Duration idleLimit, Duration cpuLimit) {
    /** Watches every process that this JVM has started. */
    static final ProgressWait LAB = new ProgressWait(
            () -> ProcessHandle.current().descendants(), Duration.ofSeconds(90), Duration.ofMinutes(3));

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    /** Polls until {@code condition} holds. Returns false if a limit is reached first, or on an interrupt. */
    boolean until(BooleanSupplier condition) {
        Duration cpuAtStart = cpuTime(processes.get().toList());
        Duration idle = Duration.ZERO;
        long sampledAt = System.nanoTime();
        while (!Await.every(POLL_INTERVAL, SAMPLE_INTERVAL, condition)) {
            List<ProcessHandle> current = processes.get().toList();
            long now = System.nanoTime();
            if (current.stream().noneMatch(ProgressWait::isRunnable)) {
                idle = idle.plusNanos(now - sampledAt);
            }
            sampledAt = now;
            if (idle.compareTo(idleLimit) >= 0
                    || cpuTime(current).minus(cpuAtStart).compareTo(cpuLimit) >= 0
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
        }
        return true;
    }

    private static Duration cpuTime(List<ProcessHandle> processes) {
        return processes.stream()
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static boolean isRunnable(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            return threads.anyMatch(ProgressWait::isRunnable);
        } catch (IOException | UncheckedIOException e) {
            return false; // The process has exited.
        }
    }

    private static boolean isRunnable(Path thread) {
        try {
            return Files.readString(thread.resolve("status")).contains("\nState:\tR");
        } catch (IOException e) {
            return false; // The thread has exited.
        }
    }
}
