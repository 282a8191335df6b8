package dev.metallbj.lab.demo;

import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Assertions for demo steps. Each throws {@link StepFailedException}. */
public final class Check {
    private Check() {}

    /** Checks a condition, and reports {@code expected} and {@code seen} if it is false. */
    public static void that(boolean holds, String expected, Object seen) {
        if (!holds) {
            throw new StepFailedException(expected, seen.toString());
        }
    }

    /** Checks that two values are equal. */
    public static void equal(String what, Object expected, Object seen) {
        that(expected.equals(seen), what + " is " + expected, seen);
    }

    /**
     * Waits until a condition holds.
     *
     * @param current is polled for the current value, and must not throw
     * @return the value that satisfied the condition
     */
    public static <T> T await(Duration limit, String expected, Supplier<T> current, Predicate<T> holds) {
        AtomicReference<T> seen = new AtomicReference<>(current.get());
        boolean held = holds.test(seen.get())
                || Await.until(limit, () -> {
                    seen.set(current.get());
                    return holds.test(seen.get());
                });
        that(held, expected + " within " + Durations.seconds(limit), seen.get());
        return seen.get();
    }
}
