package dev.metallbj.ratelimit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final int BURST = 25;
    private static final long INTERVAL = Duration.ofMinutes(5).toNanos();

    /** Close to the overflow, which System.nanoTime may pass. */
    private static final long START = Long.MAX_VALUE - INTERVAL / 2;

    private final TokenBucket bucket = new TokenBucket(BURST, Duration.ofNanos(INTERVAL), START);

    @Test
    void allowsABurstAndThenOneOperationPerInterval() {
        assertEquals(BURST, drain(0));
        assertEquals(0, drain(INTERVAL - 1));
        assertEquals(1, drain(INTERVAL));
        assertEquals(0, drain(INTERVAL + 1));
        assertEquals(1, drain(2 * INTERVAL), "rejected attempts cost nothing");
    }

    @Test
    void refillsOnlyUpToTheBurst() {
        drain(0);
        assertEquals(BURST, drain(1000 * INTERVAL));
    }

    @Test
    void continuesFromTheNewTimeWhenTheClockStepsBack() {
        drain(1000 * INTERVAL);
        assertEquals(0, drain(0));
        assertEquals(1, drain(INTERVAL));
    }

    @Test
    void leavesTheReserveUnlessTheBucketIsFull() {
        assertFalse(bucket.tryAcquire(BURST + 1, 0, START));
        assertTrue(bucket.tryAcquire(BURST - 5, 10, START));
        assertFalse(bucket.tryAcquire(2, 4, START));
        assertTrue(bucket.tryAcquire(2, 3, START));
        assertEquals(3, drain(0));
    }

    private int drain(long elapsed) {
        int acquired = 0;
        while (bucket.tryAcquire(START + elapsed)) {
            acquired++;
        }
        return acquired;
    }
}
