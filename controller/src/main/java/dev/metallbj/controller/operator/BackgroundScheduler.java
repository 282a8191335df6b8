package dev.metallbj.controller.operator;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs infrequent tasks that block on the API server. Each run has its own short-lived thread, so a slow request does
 * not delay other tasks, and an idle controller needs no thread for them. Thread-safe.
 */
public final class BackgroundScheduler implements Executor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundScheduler.class);

    private final BiConsumer<Duration, Runnable> timer;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("background").factory());

    /** Creates a scheduler that waits on an existing timer, which runs a non-blocking task after a delay. */
    public BackgroundScheduler(BiConsumer<Duration, Runnable> timer) {
        this.timer = timer;
    }

    /** Runs the task once, unless the scheduler is closed. */
    @Override
    public void execute(Runnable task) {
        try {
            threads.execute(() -> runLogged(task));
        } catch (RejectedExecutionException e) {
            LOG.atDebug().log("skipped a background task during shutdown");
        }
    }

    /**
     * Runs a task now and then repeatedly. Runs never overlap, and each one sees the writes of the previous one.
     *
     * @param task returns the delay until its next run, or empty when it is done
     */
    public void repeat(Supplier<Optional<Duration>> task) {
        execute(() -> task.get().ifPresent(delay -> repeatAfter(delay, task)));
    }

    /** Like {@link #repeat}, but delays the first run. */
    public void repeatAfter(Duration delay, Supplier<Optional<Duration>> task) {
        timer.accept(delay, () -> repeat(task));
    }

    /** Returns whether {@link #close} was called. A request that fails from then on should not be reported. */
    public boolean isClosed() {
        return threads.isShutdown();
    }

    /** Interrupts the running tasks and starts no more. Does not wait. */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            if (!isClosed()) {
                LOG.atError().setCause(e).log("unexpected failure in a background task");
            }
        }
    }
}
