package dev.metallbj.controller.service;

import dev.metallbj.controller.service.thread.Scheduler;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Schedules the pass over all unsatisfied Services, and limits it to a fifth of the reconciler thread's time. With few
 * such Services, the pass therefore follows a change at once. Used on the reconciler thread; times are monotonic
 * nanoseconds.
 */
final class RetryTimer {
    /** The pause after a pass, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 4;

    /** A pass can also be long because the process was stalled. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

    private final Scheduler thread;
    private final Runnable pass;
    private OptionalLong next = OptionalLong.empty();
    private long pauseEnd;

    RetryTimer(Scheduler thread, Runnable pass) {
        this.thread = thread;
        this.pass = pass;
        this.pauseEnd = thread.nanoTime();
    }

    /** Runs the pass at this time or after the pause. Only the earliest time is kept, so each pass must ask again. */
    void runAt(long time) {
        if (next.isPresent() && next.getAsLong() - time <= 0) {
            return;
        }
        next = OptionalLong.of(time);
        schedule(time, time);
    }

    private void schedule(long time, long due) {
        long delay = due - thread.nanoTime();
        if (delay > 0) {
            thread.after(Duration.ofNanos(delay), () -> run(time));
        } else {
            // The events that are already queued go first, so that one pass covers them all.
            thread.execute(() -> run(time));
        }
    }

    private void run(long time) {
        long start = thread.nanoTime();
        if (!next.equals(OptionalLong.of(time))) {
            return;
        }
        if (pauseEnd - start > 0) {
            schedule(time, pauseEnd);
            return;
        }
        next = OptionalLong.empty();
        pass.run();
        long end = thread.nanoTime();
        pauseEnd = end + Math.min((end - start) * PAUSE_FACTOR, MAX_PAUSE.toNanos());
    }
}
