package dev.metallbj.controller.service.thread;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that owns the allocator and all other assignment state. JOSDK runs its reconciliations on it. Other
 * work, such as configuration changes, write results and timers, is queued in order of arrival.
 */
public final class ReconcilerThread implements Scheduler, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReconcilerThread.class);

    private final ScheduledThreadPoolExecutor executor;

    /** Creates the executor. The thread starts with the first task. */
    public ReconcilerThread() {
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "reconciler");
            thread.setDaemon(true);
            return thread;
        });
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Returns the executor for JOSDK, which shuts it down when the operator stops. */
    public ExecutorService service() {
        return executor;
    }

    /** Queues the task. Any thread; does nothing once the thread is closed. */
    @Override
    public void execute(Runnable task) {
        after(Duration.ZERO, task);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        try {
            var _ = executor.schedule(guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.atDebug().log("dropped a task that was submitted after shutdown");
        }
    }

    /** Runs the task repeatedly, with a delay of {@code period} between runs. */
    public void every(Duration period, Runnable task) {
        try {
            var _ = executor.scheduleWithFixedDelay(
                    guarded(task), period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.atDebug().log("dropped a task that was submitted after shutdown");
        }
    }

    /** Stops immediately. The running task is interrupted, and queued tasks are dropped. */
    @Override
    public void close() {
        executor.shutdownNow();
    }

    /** Logs a task's exception, which the executor would otherwise swallow and which would cancel a periodic task. */
    private static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.atError().setCause(e).log("unexpected failure in the reconciler thread");
            }
        };
    }
}
