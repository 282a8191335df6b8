package dev.metallbj.memberlist;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for conditions that another thread brings about. */
final class Await {
    private Await() {}

    /** Waits until the condition holds, and returns the elapsed milliseconds. */
    static long until(Duration timeout, Supplier<String> failureMessage, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new AssertionError("not within " + timeout.toMillis() + " ms: " + failureMessage.get());
            }
            sleep(2);
        }
        return (System.nanoTime() - start) / 1_000_000;
    }

    static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
