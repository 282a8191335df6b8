package dev.metallbj.lab.run;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for a condition whose changes are signaled with {@link Object#notifyAll}. */
public final class Notified {
    private Notified() {}

    /**
     * Waits until {@code condition} holds. It is evaluated with the monitor held.
     *
     * @param monitor notified on each change
     * @param limit the timeout
     * @return whether the condition holds, even after an interrupt; the interrupt flag stays set
     */
    public static boolean await(Object monitor, Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        synchronized (monitor) {
            try {
                for (long left = limit.toNanos();
                        !condition.getAsBoolean() && left > 0;
                        left = end - System.nanoTime()) {
                    TimeUnit.NANOSECONDS.timedWait(monitor, left);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return condition.getAsBoolean();
        }
    }
}
