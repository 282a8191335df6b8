package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the wait for the deletion of the speaker's Pod in virtual time. Times are in milliseconds. */
class WatchEventWaiterTest {
    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /** The monotonic clock overflows during the wait. */
    private static final long ORIGIN = Long.MAX_VALUE - 1_000;

    private Duration elapsed = Duration.ZERO;

    /** With a CPU limit, a poll of 10 ms can take a whole quota period of 100 ms. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the event has already arrived,          1,    0, true,     0",
        "the event arrives just after SIGTERM,   1,   45, true,    50",
        "the event is too late,                  1,  310, false,  300",
        "a throttled speaker reads it late,     10, 1750, true,  1800",
        "light throttling adds only its delay,   2, 9999, false,  600",
        "the handover needs the remaining time, 10, 1900, false, 1800"
    })
    void waitsLongerOnlyWhileThrottled(String name, int slowdown, long eventAt, boolean isSeen, long waited) {
        var waiter = new WatchEventWaiter(
                () -> ORIGIN + elapsed.toNanos(), nanos -> elapsed = elapsed.plusNanos(slowdown * nanos));

        assertEquals(isSeen, waiter.await(() -> elapsed.toMillis() >= eventAt, TIMEOUT), name);
        assertEquals(waited, elapsed.toMillis(), name);
    }
}
