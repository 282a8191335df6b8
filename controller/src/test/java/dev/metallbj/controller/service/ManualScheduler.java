package dev.metallbj.controller.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.service.thread.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Runs tasks on the test's thread, in virtual time. */
final class ManualScheduler implements Scheduler {
    private static final int MAX_TASKS_PER_RUN = 10_000;

    private record Task(long time, long order, Runnable work) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::order));
    private long now;
    private long submitted;

    @Override
    public void execute(Runnable task) {
        after(Duration.ZERO, task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
        tasks.add(new Task(now + Math.max(0, delay.toNanos()), submitted++, task));
    }

    @Override
    public long nanoTime() {
        return now;
    }

    /** Runs all tasks that are due within this time, and fails if they do not come to an end. */
    void run(Duration time) {
        long end = now + time.toNanos();
        for (int count = 0; !tasks.isEmpty() && tasks.element().time() <= end; count++) {
            assertTrue(count < MAX_TASKS_PER_RUN, "the tasks do not come to an end");
            Task task = tasks.remove();
            now = Math.max(now, task.time());
            task.work().run();
        }
        now = Math.max(now, end);
    }

    /** Advances the clock while a task runs. */
    void spend(Duration time) {
        now += time.toNanos();
    }
}
