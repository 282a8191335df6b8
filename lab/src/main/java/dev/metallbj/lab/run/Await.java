package dev.metallbj.lab.run;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for conditions that have no change notification. Prefer a notification where one exists. */
public final class Await {
    private static final long FIRST_PAUSE_MILLIS = 1;
    private static final long LONGEST_PAUSE_MILLIS = 50;

    private Await() {}

    /**
     * Polls until {@code condition} holds, at intervals that grow from 1 ms to 50 ms.
     *
     * @param limit the timeout
     * @return false on timeout, or if the thread was interrupted; the interrupt flag stays set
     */
    public static boolean until(Duration limit, BooleanSupplier condition) {
        return ask(FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS, limit, condition);
    }

    /**
     * Polls at a fixed interval, for conditions that are too expensive to check frequently.
     *
     * @param pause the interval
     * @param limit the timeout
     * @return false on timeout, or if the thread was interrupted; the interrupt flag stays set
     */
    public static boolean every(Duration pause, Duration limit, BooleanSupplier condition) {
        return ask(pause.toMillis(), pause.toMillis(), limit, condition);
    }

    /**
     * Polls until {@code condition} has held in every poll for {@code steady}. A state that keeps flapping never
     * satisfies this.
     *
     * @param limit from now, including {@code steady}
     * @return whether the condition became stable; false also if the thread was interrupted
     */
    public static boolean stable(Duration steady, Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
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
     * @param complaint describes the actual and the expected state
     * @throws IllegalStateException if the condition does not hold in time
     */
    public static void require(Duration pause, Duration limit, BooleanSupplier condition, Supplier<String> complaint) {
        if (!every(pause, limit, condition)) {
            throw new IllegalStateException("after " + limit.toSeconds() + " s: " + complaint.get());
        }
    }

    /**
     * Polls until two consecutive results are equal, and returns that result.
     *
     * @param quiet the interval; a value that is unchanged for this long counts as final
     * @throws IllegalStateException if that takes longer than {@code limit}
     */
    public static <T> T settled(Duration quiet, Duration limit, Supplier<T> question) {
        long end = System.nanoTime() + limit.toNanos();
        T last = question.get();
        while (System.nanoTime() - end < 0) {
            pause(quiet);
            T now = question.get();
            if (now.equals(last)) {
                return now;
            }
            last = now;
        }
        throw new IllegalStateException("still changing after " + limit.toSeconds() + " s: " + last);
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

    private static boolean ask(long firstPause, long longestPause, Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        long pause = firstPause;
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
            pause = Math.min(longestPause, pause * 2);
        }
        return true;
    }
}
