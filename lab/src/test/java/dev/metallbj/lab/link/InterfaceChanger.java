package dev.metallbj.lab.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.network.Namespace;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Changes interfaces and measures the time from the end of the command until the change is observed. */
final class InterfaceChanger {
    /** Generous, because a shared machine can stall for seconds. The actual time is printed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Namespace namespace;
    private final Supplier<String> seen;

    /** @param seen describes the state of the component under test, for failure messages */
    InterfaceChanger(Namespace namespace, Supplier<String> seen) {
        this.namespace = namespace;
        this.seen = seen;
    }

    /**
     * Runs an {@code ip} command, waits until the condition is true, and prints the elapsed time.
     *
     * @param what describes the change in the output
     */
    void apply(String what, BooleanSupplier condition, String command) {
        namespace.ip(command.split(" "));
        await(what, System.nanoTime(), condition);
    }

    /** Waits until the condition is true, and prints the time elapsed since a {@link System#nanoTime} value. */
    void await(String what, long since, BooleanSupplier condition) {
        while (!condition.getAsBoolean() && System.nanoTime() - since < TIMEOUT.toNanos()) {
            LockSupport.parkNanos(200_000);
        }
        assertTrue(
                condition.getAsBoolean(),
                () -> what + "  was not observed within " + TIMEOUT + "; seen: " + seen.get() + "; kernel state: "
                        + namespace.ip("-o", "link"));
        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - since);
        System.out.printf("%-60s %8.1f ms%n", what, micros / 1000.0);
    }
}
