package dev.metallbj.controller.leader.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseSettingsTest {

    @ParameterizedTest
    @CsvSource({"15000, 10000, 2000, 5000", "60000, 40000, 5000, 20000", "3000, 2000, 400, 1000", "300, 200, 100, 100"})
    void requestTimeoutsEndBeforeAnotherReplicaCanLead(long duration, long deadline, long retry, long request) {
        LeaseSettings settings = settings(duration, deadline, retry);
        assertEquals(Duration.ofMillis(request), settings.requestLimit());
        assertTrue(retry + settings.requestLimit().toMillis() < duration);
    }

    @Test
    void theDefaultsLeaveTimeToRepeatALostRenewal() {
        LeaseSettings settings = LeaseSettings.DEFAULT;
        Duration secondAttempt = settings.retryPeriod().plus(settings.requestLimit());
        assertEquals(Duration.ofSeconds(3), settings.renewDeadline().minus(secondAttempt));
    }

    @ParameterizedTest
    @CsvSource({"15000, 15", "14001, 15", "300, 1", "1000, 1", "1001, 2"})
    void leaseDurationIsRoundedUp(long duration, int seconds) {
        assertEquals(seconds, settings(duration, 200, 100).seconds());
    }

    @Test
    void inconsistentDurationsAreRejected() {
        assertTrue(fits(15000, 10000, 2000));
        assertTrue(fits(3_600_000, 10000, 2000));
        assertFalse(fits(3_600_001, 10000, 2000));
        assertFalse(fits(15000, 15000, 2000));
        assertFalse(fits(15000, 14950, 2000));
        assertFalse(fits(15000, 2000, 2000));
        assertFalse(fits(15000, 2000, 10000));
        assertFalse(fits(15000, 10000, 0));
    }

    private static boolean fits(long duration, long deadline, long retry) {
        return LeaseSettings.fit(Duration.ofMillis(duration), Duration.ofMillis(deadline), Duration.ofMillis(retry));
    }

    private static LeaseSettings settings(long duration, long deadline, long retry) {
        return new LeaseSettings(Duration.ofMillis(duration), Duration.ofMillis(deadline), Duration.ofMillis(retry));
    }
}
