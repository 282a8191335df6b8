package dev.metallbj.lab.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FixedRateTimerTest {
    @Test
    void slightlyLateTicksDoNotDrift() {
        assertEquals(15, FixedRateTimer.next(10, 10, 5));
        assertEquals(15, FixedRateTimer.next(10, 14, 5));
    }

    @Test
    void missedTicksAreSkipped() {
        assertEquals(20, FixedRateTimer.next(10, 15, 5));
        assertEquals(115, FixedRateTimer.next(10, 112, 5));
    }

    @Test
    void anEarlyTickDoesNotShiftTheNext() {
        assertEquals(15, FixedRateTimer.next(10, 9, 5));
    }
}
