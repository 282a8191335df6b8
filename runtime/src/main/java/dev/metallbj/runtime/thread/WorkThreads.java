package dev.metallbj.runtime.thread;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates executors with named daemon threads. They accept any number of tasks, so callers must limit what they submit.
 * Thread-safe.
 */
public final class WorkThreads {
    /** An idle thread waits this long before it exits, because tasks often come in bursts. */
    private static final long KEEP_ALIVE_SECONDS = 10;

    private WorkThreads() {}

    /**
     * Creates a pool whose threads exit when they are idle.
     *
     * @param name the name of all its threads
     */
    public static ThreadPoolExecutor onDemand(String name, int maxThreads) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                maxThreads,
                maxThreads,
                KEEP_ALIVE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                daemon(name));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Creates a pool in which no task waits for another: it starts a thread unless one is idle. */
    public static ThreadPoolExecutor cached(String name) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), daemon(name));
    }

    /** Creates a scheduler whose single thread exits when no task is running or scheduled. */
    public static ScheduledThreadPoolExecutor scheduledOnDemand(String name) {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, daemon(name));
        thread.setKeepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return thread;
    }

    /**
     * Creates an executor with one thread that starts with the first task and never exits. Use it for frequent tasks.
     */
    public static ThreadPoolExecutor lasting(String name) {
        return new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemon(name));
    }

    private static ThreadFactory daemon(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
