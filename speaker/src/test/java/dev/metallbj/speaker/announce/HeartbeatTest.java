package dev.metallbj.speaker.announce;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatTest {

    private static final long SECOND = 1_000_000_000L;

    @ParameterizedTest
    @CsvSource({"45, false, 50", "45, true, 46", "42, false, 43"})
    void isSlowAtRestUntilNewsOrATimerComes(long second, boolean hasNews, long next) {
        Heartbeat heartbeat = new Heartbeat(0);
        for (long now = 0; now <= 40 * SECOND; now += SECOND) {
            assertEquals(now, heartbeat.nextDue());
            heartbeat.turned(now, false);
        }
        assertEquals(45 * SECOND, heartbeat.nextDue());

        heartbeat.turned(second * SECOND, hasNews);
        assertEquals(next * SECOND, heartbeat.nextDue());
    }
}
