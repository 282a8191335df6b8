package dev.metallbj.lab.run;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a state that nothing reports. Everything that can be waited for without asking again and again is, elsewhere. */
public final class Await {
    private static final long FIRST_PAUSE_MILLIS = 1;
    private static final long LONGEST_PAUSE_MILLIS = 50;

    private Await() {}

    /**
     * Asks until {@code condition} holds, at first every millisecond, then ever more rarely, at least every 50 ms.
     *
     * @param limit from now
     * @return whether it came to hold; false also when the thread was interrupted, which stays set
     */
    public static boolean until(Duration limit, BooleanSupplier condition) {
        return ask(FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS, limit, condition);
    }

    /**
     * Asks at an even pace, where asking often would cost the one asked more than it should.
     *
     * @param pause between two questions
     * @param limit from now
     * @return whether it came to hold; false also when the thread was interrupted, which stays set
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
     * As {@link #every}, for what nothing can go on without.
     *
     * @param complaint what there is instead, with an end that says what it should be
     * @throws IllegalStateException if it did not come to hold
     */
    public static void require(Duration pause, Duration limit, BooleanSupplier condition, Supplier<String> complaint) {
        if (!every(pause, limit, condition)) {
            throw new IllegalStateException("after " + limit.toSeconds() + " s: " + complaint.get());
        }
    }

    /**
     * Asks until two answers in a row are the same; returns them.
     *
     * @param quiet between two questions: nothing more is to be expected when nothing has changed for so long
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

    /** Lets time pass that has to: between samples, or until a program has come to rest. */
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
