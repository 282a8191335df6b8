package dev.metallbj.lab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/** Writes many numbered objects concurrently. */
public final class ParallelWrites {
    // More concurrency does not speed up an API server on two cores.
    private static final int CONCURRENCY = 8;

    private ParallelWrites() {}

    /**
     * Calls {@code write} for each number from {@code from} (inclusive) to {@code to} (exclusive), and waits for all.
     *
     * @throws IllegalStateException if a write fails; others may have succeeded
     */
    public static void forEach(int from, int to, IntConsumer write) {
        try (ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY)) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = from; i < to; i++) {
                int index = i;
                all.add(threads.submit(() -> write.accept(index)));
            }
            for (Future<?> one : all) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("one of " + (to - from) + " objects could not be written", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while writing objects", e);
        }
    }
}
