package dev.metallbj.speaker.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private static final long THRESHOLD = 240;

    private final PauseDetector detector = new PauseDetector(0);

    PauseDetectorTest() {
        detector.countAbove(THRESHOLD);
    }

    @Test
    void gapsUpToTheThresholdAreNotPauses() {
        for (long now = 100; now <= 5_000; now += 240) {
            detector.running(now);
        }
        assertFalse(detector.anySince(0, 5_000));
    }

    @Test
    void aPauseIsDetectedDuringAndAfterIt() {
        detector.running(100);
        assertFalse(detector.anySince(50, 340));
        assertTrue(detector.anySince(50, 341), "the pause may be in progress");
        assertTrue(detector.running(5_000));
        assertFalse(detector.running(5_100));
        assertEquals(4_900, detector.lastLength());
        assertTrue(detector.anySince(4_999, 5_100));
        assertFalse(detector.anySince(5_000, 5_100));
    }

    /** A loop reads the clock, is paused, and reports that stale time after another loop has resumed. */
    @Test
    void aStaleTimestampNeitherHidesNorCausesAPause() {
        detector.running(5_000);
        detector.running(100);
        assertTrue(detector.anySince(100, 5_000));
        assertFalse(detector.anySince(5_000, 5_100));
    }

    @Test
    void capturedFramesDeferAPauseForTwoSeconds() {
        long milli = 1_000_000;
        detector.countAbove(THRESHOLD * milli);
        for (long millis = 100; millis <= 3_000; millis += 100) {
            detector.capturing(millis * milli);
            assertEquals(millis > 2_100, detector.anySince(0, millis * milli), "after " + millis + " ms");
        }
    }

    @Test
    void aCapturedFrameDoesNotEndAPause() {
        detector.capturing(500);
        assertTrue(detector.anySince(0, 500));
        detector.running(510);
        assertTrue(detector.anySince(0, 520));
    }

    @Test
    void noPauseCountsWithoutAThreshold() {
        detector.countAbove(PauseDetector.HARMLESS);
        detector.running(1_000_000);
        assertFalse(detector.anySince(0, 9_000_000));
    }
}
