package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks when a Ready condition justifies a move, and when a boot ends (behaviour 5.12). */
class ReadinessTrackerTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final ReadinessTracker tracker = new ReadinessTracker(Duration.ZERO);

    @Test
    void theFirstConditionsCountAsOld() {
        follow(-5, "a");
        assertEquals(Set.of("a"), tracker.recentlyNotReady());
        assertTrue(updateOutranked("a", -5));
        assertEquals(ReadinessTracker.NEVER, tracker.nextDue(-5 * SECOND));
    }

    @Test
    void eachNodeHasItsOwnTimer() {
        follow(0);
        follow(10, "a");
        follow(25, "a", "b");
        assertEquals(Set.of("a", "b"), tracker.recentlyNotReady());
        assertEquals(30 * SECOND, tracker.nextDue(25 * SECOND));
        assertEquals(Set.of(), tracker.lastinglyNotReady(29 * SECOND));
        assertEquals(Set.of("a"), tracker.lastinglyNotReady(30 * SECOND));
        assertEquals(45 * SECOND, tracker.nextDue(30 * SECOND));
    }

    @Test
    void aNodeThatReturnsFirstOutranksTheOthersOnlyAfter75Seconds() {
        follow(0, "a", "b", "c");
        assertFalse(updateOutranked("b", 0));
        follow(100, "b", "c");
        follow(174, "b");
        assertEquals(Set.of("a", "b", "c"), tracker.recentlyNotReady());
        assertFalse(updateOutranked("b", 174));
        follow(175, "b");
        assertTrue(updateOutranked("b", 175));
        follow(176);
        assertEquals(Set.of(), tracker.recentlyNotReady());
    }

    @Test
    void aNodeThatReturnsOutranksOneThatFailedLongBefore() {
        follow(0, "a");
        follow(100, "a", "b");
        follow(105, "a");
        assertEquals(Set.of("a"), tracker.recentlyNotReady());
    }

    @Test
    void aNodeStaysOutrankedWhileTheOtherSpeakerIsReplaced() {
        follow(0, "a");
        assertTrue(updateOutranked("a", 0));
        assertTrue(tracker.updateOutranked("a", Members.of(Set.of("a")), 0));
        follow(1);
        assertFalse(updateOutranked("a", 1));
    }

    @Test
    void aNewTransitionTimeShowsAReturnThatWasMissed() {
        follow(0);
        // A list delivers the Nodes one by one.
        tracker.follow(Set.of(), Map.of("a", "2027-01-01T00:00:00Z", "b", "", "c", ""), true, SECOND);
        tracker.follow(Set.of("b"), Map.of("a", "2027-01-01T00:00:00Z", "c", ""), true, SECOND);
        assertEquals(Set.of("a", "b"), tracker.recentlyNotReady());
    }

    @Test
    void aNodeWithoutASpeakerOutranksNoOther() {
        follow(0, "a", "b");
        assertFalse(tracker.updateOutranked("a", Members.of(Set.of("a", "b")), 0));
    }

    @Test
    void theBootDelayBeginsWhenTheNodeIsReady() {
        ReadinessTracker booted = new ReadinessTracker(Duration.ofSeconds(60));
        booted.follow(Set.of("a"), Map.of(), false, 0);
        booted.follow(Set.of(), Map.of("a", ""), true, 100 * SECOND);
        booted.follow(Set.of(), Map.of("a", ""), true, 130 * SECOND);
        assertEquals(160 * SECOND, booted.nextDue(130 * SECOND));
        assertTrue(booted.isBooting(159 * SECOND));
        assertFalse(booted.isBooting(160 * SECOND));
        assertFalse(tracker.isBooting(0));
    }

    private void follow(int second, String... notReady) {
        Map<String, String> ready = new HashMap<>(Map.of("a", "", "b", "", "c", ""));
        ready.keySet().removeAll(Set.of(notReady));
        tracker.follow(Set.of(notReady), ready, true, second * SECOND);
    }

    private boolean updateOutranked(String node, int second) {
        return tracker.updateOutranked(node, Members.EVERY_NODE, second * SECOND);
    }
}
