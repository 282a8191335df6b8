package dev.metallbj.controller.service.thread;

import java.time.Duration;
import java.util.concurrent.Executor;

/** Runs tasks one at a time, and provides the clock that their delays refer to. Callable from any thread. */
public interface Scheduler extends Executor {

    /** Runs the task once, not before {@code delay} has passed. */
    void after(Duration delay, Runnable task);

    /** Returns the time in monotonic nanoseconds. */
    long nanoTime();
}
