package dev.metallbj.speaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private static final long THRESHOLD = 240;

    private final PauseDetector detector = new PauseDetector(0);

    PauseDetectorTest() {
        detector.setThreshold(THRESHOLD);
    }

    @Test
    void gapsUpToTheThresholdAreNotPauses() {
        for (long now = 100; now <= 5_000; now += 240) {
            detector.recordLoopRun(now);
        }
        assertFalse(detector.pausedSince(0, 5_000));
    }

    @Test
    void aPauseIsDetectedDuringAndAfterIt() {
        detector.recordLoopRun(100);
        assertFalse(detector.pausedSince(50, 340));
        assertTrue(detector.pausedSince(50, 341), "the pause may be in progress");
        assertTrue(detector.recordLoopRun(5_000));
        assertFalse(detector.recordLoopRun(5_100));
        assertEquals(4_900, detector.lastLength());
        assertTrue(detector.pausedSince(4_999, 5_100));
        assertFalse(detector.pausedSince(5_000, 5_100));
    }

    /** A loop reads the clock, is paused, and reports that stale time after another loop has resumed. */
    @Test
    void aStaleTimestampNeitherHidesNorCausesAPause() {
        detector.recordLoopRun(5_000);
        detector.recordLoopRun(100);
        assertTrue(detector.pausedSince(100, 5_000));
        assertFalse(detector.pausedSince(5_000, 5_100));
    }

    @Test
    void capturedFramesDeferAPauseForTwoSeconds() {
        long milli = 1_000_000;
        detector.setThreshold(THRESHOLD * milli);
        for (long millis = 100; millis <= 3_000; millis += 100) {
            detector.recordCapture(millis * milli);
            assertEquals(millis > 2_100, detector.pausedSince(0, millis * milli), "after " + millis + " ms");
        }
    }

    @Test
    void aCapturedFrameDoesNotEndAPause() {
        detector.recordCapture(500);
        assertTrue(detector.pausedSince(0, 500));
        detector.recordLoopRun(510);
        assertTrue(detector.pausedSince(0, 520));
    }

    @Test
    void noPauseCountsWithoutAThreshold() {
        detector.setThreshold(PauseDetector.NO_THRESHOLD);
        detector.recordLoopRun(1_000_000);
        assertFalse(detector.pausedSince(0, 9_000_000));
    }
}
