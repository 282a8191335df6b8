package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks when Ready conditions count as settled, and when a boot ends (behaviour 5.12). */
class ReadinessTrackerTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final ReadinessTracker tracker = new ReadinessTracker(Duration.ZERO);

    @Test
    void theFirstConditionsCountAsSettled() {
        follow(-5, "a");
        assertEquals(Set.of("a"), tracker.lastinglyNotReady());
        assertEquals(ReadinessTracker.NEVER, tracker.nextDue(-5 * SECOND));
    }

    @Test
    void aLaterConditionLastsAfterTheQuietPeriod() {
        follow(0);
        follow(10, "a");
        assertEquals(Set.of("a"), tracker.recentlyNotReady());
        assertEquals(Set.of(), tracker.lastinglyNotReady());
        assertEquals(30 * SECOND, tracker.nextDue(10 * SECOND));
        follow(30, "a");
        assertEquals(Set.of("a"), tracker.lastinglyNotReady());
    }

    @Test
    void aNodeThatReturnsFirstDoesNotOutrankTheOthers() {
        follow(0, "a", "b");
        follow(100, "b");
        assertEquals(Set.of("a", "b"), tracker.recentlyNotReady());
        assertEquals(Set.of("b"), tracker.lastinglyNotReady());
        assertTrue(tracker.hasSettledAsNotReady("a"));
        follow(105);
        assertEquals(Set.of(), tracker.recentlyNotReady());
        assertFalse(tracker.hasSettledAsNotReady("a"));
    }

    @Test
    void aFlappingNodeHidesAnotherFailureForAMinuteAtMost() {
        follow(0);
        for (int second = 0; second < 60; second += 10) {
            follow(second, "failed");
            follow(second + 5, "failed", "flapping");
        }
        assertEquals(Set.of(), tracker.lastinglyNotReady());
        follow(60, "failed");
        assertEquals(Set.of("failed"), tracker.lastinglyNotReady());
    }

    @Test
    void theBootDelayBeginsWhenTheNodeIsReady() {
        ReadinessTracker booted = new ReadinessTracker(Duration.ofSeconds(60));
        booted.follow(Set.of("a"), false, 0);
        booted.follow(Set.of(), true, 100 * SECOND);
        booted.follow(Set.of(), true, 130 * SECOND);
        assertEquals(160 * SECOND, booted.nextDue(130 * SECOND));
        assertTrue(booted.isBooting(159 * SECOND));
        assertFalse(booted.isBooting(160 * SECOND));
        assertFalse(tracker.isBooting(0));
    }

    private void follow(int second, String... notReady) {
        tracker.follow(Set.of(notReady), true, second * SECOND);
    }
}
