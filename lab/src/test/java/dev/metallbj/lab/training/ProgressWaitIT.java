package dev.metallbj.lab.training;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waits beside real processes that sleep or compute. */
@Timeout(60)
class ProgressWaitIT {
    private static final Duration SHORT = Duration.ofMillis(10);
    private static final Duration LONG = Duration.ofHours(1);
    private static final String BUSY = "while :; do :; done";

    @Test
    void aBusyProcessIsAwaitedBeyondTheIdleLimit() throws IOException {
        long start = System.nanoTime();
        assertTrue(await(BUSY, SHORT, LONG, () -> System.nanoTime() - start > 1_500_000_000L));
    }

    @Test
    void aSleepingProcessReachesTheIdleLimit() throws IOException {
        assertFalse(await("exec sleep 600", SHORT, LONG, () -> false));
    }

    @Test
    void aBusyLoopReachesTheCpuLimit() throws IOException {
        assertFalse(await(BUSY, LONG, SHORT, () -> false));
    }

    private static boolean await(String script, Duration idleLimit, Duration cpuLimit, BooleanSupplier condition)
            throws IOException {
        Process process = new ProcessBuilder("nice", "sh", "-c", script).start();
        try {
            return new ProgressWait(() -> Stream.of(process.toHandle()), idleLimit, cpuLimit).until(condition);
        } finally {
            process.destroyForcibly();
        }
    }
}
