package dev.metallbj.runtime.kubernetes.events;

import static dev.metallbj.runtime.kubernetes.events.EventRateLimiter.BURST;
import static dev.metallbj.runtime.kubernetes.events.EventRateLimiter.REFILL_INTERVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventRateLimiterTest {
    private static final ObjectRef WEB = ObjectRef.service("default", "web", "uid-1", "1");
    private static final ObjectRef DNS = ObjectRef.service("default", "dns", "uid-2", "1");

    private final EventRateLimiter limiter = new EventRateLimiter();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void limitsRepetitionsToABurstAndThenOnePerInterval() {
        assertEquals(1 + BURST, repeat("SplitBrainAvoided", "n2 still replies"));
        now = now.plus(REFILL_INTERVAL).minusSeconds(1);
        assertEquals(0, repeat("SplitBrainAvoided", "n2 still replies"));
        now = now.plusSeconds(1);
        assertEquals(1, repeat("SplitBrainAvoided", "n2 still replies"));
    }

    @Test
    void repeatedWarningDoesNotSuppressOtherReasonsOrObjects() {
        repeat("SplitBrainAvoided", "n2 still replies");
        assertTrue(allows(WEB, "nodeAssigned", "announcing from n1"));
        assertTrue(allows(DNS, "SplitBrainAvoided", "n2 still replies"));
    }

    @Test
    void repeatedWarningDoesNotSuppressAChangedMessage() {
        repeat("AllocationFailed", "the pool is exhausted");
        assertTrue(allows(WEB, "AllocationFailed", "there is no pool"));
        assertTrue(allows(WEB, "AllocationFailed", "the pool is exhausted"));
    }

    @Test
    void limitsMessagesThatKeepChanging() {
        for (int i = 0; i < BURST; i++) {
            assertTrue(allows(WEB, "announceFailed", "cause " + i));
        }
        assertFalse(allows(WEB, "announceFailed", "another cause"));
        assertFalse(allows(WEB, "announceFailed", "another cause"));
        assertTrue(allows(WEB, "nodeAssigned", "announcing from n1"));
        now = now.plus(REFILL_INTERVAL);
        assertTrue(allows(WEB, "announceFailed", "another cause"));
    }

    @Test
    void keepsTheLimitOfABusyObjectWhileOthersAreEvicted() {
        repeat("SplitBrainAvoided", "n2 still replies");
        for (int i = 0; i < 10_000; i++) {
            assertTrue(allows(ObjectRef.service("default", "web-" + i, "other-" + i, "1"), "IPAllocated", "assigned"));
            assertFalse(allows(WEB, "SplitBrainAvoided", "n2 still replies"));
        }
    }

    /** Returns how many of 100 equal Events are allowed. */
    private long repeat(String reason, String message) {
        return IntStream.range(0, 100).filter(_ -> allows(WEB, reason, message)).count();
    }

    private boolean allows(ObjectRef object, String reason, String message) {
        return limiter.tryAcquire(new PendingEvent(object, EventRecorder.Type.WARNING, reason, message, Map.of(), now));
    }
}
