package dev.metallbj.speaker.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private static final long LONGEST = 240;

    private final PauseDetector stops = new PauseDetector(0);

    PauseDetectorTest() {
        stops.countAbove(LONGEST);
    }

    @Test
    void whoRunsOftenEnoughWasNotStopped() {
        for (long now = 100; now <= 5_000; now += 240) {
            stops.running(now);
        }
        assertFalse(stops.anySince(0, 5_000));
    }

    @Test
    void aStopIsSeenWhileItLastsAndAfterwards() {
        stops.running(100);
        assertFalse(stops.anySince(50, 340));
        assertTrue(stops.anySince(50, 341), "it may still be stopped");
        assertTrue(stops.running(5_000));
        assertFalse(stops.running(5_100));
        assertEquals(4_900, stops.lastLength());
        assertTrue(stops.anySince(4_999, 5_100));
        assertFalse(stops.anySince(5_000, 5_100));
    }

    /** It has looked at the clock, and does not run again before another loop has. */
    @Test
    void aLoopThatIsStoppedAsItSaysThatItRunsHidesNoStopAndMakesNone() {
        stops.running(5_000);
        stops.running(100);
        assertTrue(stops.anySince(100, 5_000));
        assertFalse(stops.anySince(5_000, 5_100));
    }

    @Test
    void whoHandlesFramesIsNotStoppedUntilItsLoopsHaveWaitedForSeconds() {
        long milli = 1_000_000;
        stops.countAbove(LONGEST * milli);
        for (long millis = 100; millis <= 3_000; millis += 100) {
            stops.capturing(millis * milli);
            assertEquals(millis > 2_100, stops.anySince(0, millis * milli), "after " + millis + " ms");
        }
    }

    @Test
    void aFrameEndsNoStop() {
        stops.capturing(500);
        assertTrue(stops.anySince(0, 500));
        stops.running(510);
        assertTrue(stops.anySince(0, 520));
    }

    @Test
    void withoutAnybodyWhoCouldTakeOverNoStopCounts() {
        stops.countAbove(PauseDetector.HARMLESS);
        stops.running(1_000_000);
        assertFalse(stops.anySince(0, 9_000_000));
    }
}
