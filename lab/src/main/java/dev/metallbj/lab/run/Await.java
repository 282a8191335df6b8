package dev.metallbj.lab.run;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for conditions that have no change notification. Prefer a notification where one exists. */
public final class Await {
    private static final long MIN_INTERVAL_MILLIS = 1;
    private static final long MAX_INTERVAL_MILLIS = 50;

    private Await() {}

    /**
     * Polls until {@code condition} holds, at intervals that grow from 1 ms to 50 ms.
     *
     * @return false on timeout, or if the thread was interrupted; the interrupt flag stays set
     */
    public static boolean until(Duration timeout, BooleanSupplier condition) {
        return poll(MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS, timeout, condition);
    }

    /**
     * Polls at a fixed interval, for conditions that are too expensive to check frequently.
     *
     * @return false on timeout, or if the thread was interrupted; the interrupt flag stays set
     */
    public static boolean every(Duration pause, Duration timeout, BooleanSupplier condition) {
        return poll(pause.toMillis(), pause.toMillis(), timeout, condition);
    }

    /**
     * Polls until {@code condition} has held in every poll for {@code steady}. A state that keeps flapping never
     * satisfies this.
     *
     * @param timeout from now, including {@code steady}
     * @return whether the condition became stable; false also if the thread was interrupted
     */
    public static boolean stable(Duration steady, Duration timeout, BooleanSupplier condition) {
        long end = System.nanoTime() + timeout.toNanos();
        while (until(Duration.ofNanos(end - System.nanoTime()), condition)) {
            if (!until(steady, () -> !condition.getAsBoolean())) {
                return !Thread.currentThread().isInterrupted();
            }
            if (System.nanoTime() - end > 0) {
                break;
            }
        }
        return false;
    }

    /**
     * Like {@link #every}, but throws on timeout.
     *
     * @param failureMessage describes the actual and the expected state
     * @throws IllegalStateException if the condition does not hold in time
     */
    public static void require(
            Duration pause, Duration timeout, BooleanSupplier condition, Supplier<String> failureMessage) {
        if (!every(pause, timeout, condition)) {
            throw new IllegalStateException("after " + timeout.toSeconds() + " s: " + failureMessage.get());
        }
    }

    /**
     * Polls until two consecutive results are equal, and returns that result.
     *
     * @param quiet the interval; a value that is unchanged for this long counts as settled
     * @throws IllegalStateException if that takes longer than {@code timeout}
     */
    public static <T> T settled(Duration quiet, Duration timeout, Supplier<T> probe) {
        long end = System.nanoTime() + timeout.toNanos();
        T last = probe.get();
        while (System.nanoTime() - end < 0) {
            pause(quiet);
            T now = probe.get();
            if (now.equals(last)) {
                return now;
            }
            last = now;
        }
        throw new IllegalStateException("still changing after " + timeout.toSeconds() + " s: " + last);
    }

    /** Sleeps for a fixed time, for example between samples or until a component is idle. */
    public static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static boolean poll(long minInterval, long maxInterval, Duration timeout, BooleanSupplier condition) {
        long end = System.nanoTime() + timeout.toNanos();
        long pause = minInterval;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return condition.getAsBoolean();
            }
            pause = Math.min(maxInterval, pause * 2);
        }
        return true;
    }
}
