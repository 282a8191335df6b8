package dev.metallbj.lab.probe;

import java.util.concurrent.locks.LockSupport;

/**
 * Ticks at a fixed rate without drift. Ticks that a stalled thread has missed are skipped, because a burst of probes
 * afterwards would not measure the time in between. Use from one thread.
 */
final class FixedRateTimer {
    private final long interval;
    private long due = System.nanoTime();

    /** Creates a ticker with a positive interval in nanoseconds. */
    FixedRateTimer(long interval) {
        this.interval = interval;
    }

    /** Waits for the next tick, which may already be due. Returns early if the thread is interrupted. */
    void await() {
        long now = System.nanoTime();
        while (now - due < 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(due - now);
            now = System.nanoTime();
        }
        due = next(due, now, interval);
    }

    /** Returns the first tick after {@code now} that is at least one interval after {@code due}. */
    static long next(long due, long now, long interval) {
        long missed = Math.max(0, (now - due) / interval);
        return due + (missed + 1) * interval;
    }
}
