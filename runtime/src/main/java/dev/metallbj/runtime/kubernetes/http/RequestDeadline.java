package dev.metallbj.runtime.kubernetes.http;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives the requests of the calling thread a deadline that can be postponed while they are in flight. fabric8 itself
 * passes only a fixed timeout to the HTTP client. Deadlines are in {@link System#nanoTime}.
 */
public final class RequestDeadline {
    private static final ThreadLocal<LongSupplier> CURRENT = new ThreadLocal<>();

    private RequestDeadline() {}

    /** Runs a request that is cancelled at this deadline, unless its own timeout comes first. */
    public static <T> T within(LongSupplier deadline, Supplier<T> request) {
        CURRENT.set(deadline);
        try {
            return request.get();
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns the deadline of a request that the calling thread starts at this time. Any thread may read it. */
    static LongSupplier of(long start, Duration timeout) {
        LongSupplier current = CURRENT.get();
        return current == null
                ? () -> start + timeout.toNanos()
                : () -> start + Math.min(timeout.toNanos(), current.getAsLong() - start);
    }
}
