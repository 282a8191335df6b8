package dev.metallbj.speaker.layer2.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwayFromHomeTrackerTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final List<String> reports = new ArrayList<>();
    private final AwayFromHomeTracker away =
            new AwayFromHomeTracker((service, isAway) -> reports.add(service + " " + isAway));

    @Test
    void reportsOnceAfterTenSecondsAndAgainWhenItEnds() {
        away.update("a/web", true, 0);
        away.update("a/web", true, 5 * SECOND);
        away.update("a/dns", true, 5 * SECOND);
        assertEquals(10 * SECOND, away.nextDue());
        away.tick(10 * SECOND - 1);
        assertEquals(List.of(), reports);
        away.tick(10 * SECOND);
        away.update("a/web", true, 11 * SECOND);
        assertEquals(List.of("a/web true"), reports);
        assertEquals(15 * SECOND, away.nextDue());
        away.update("a/dns", false, 14 * SECOND);
        assertEquals(AwayFromHomeTracker.NEVER, away.nextDue(), "nothing to wait for");
        away.tick(20 * SECOND);
        away.end("a/web");
        away.end("a/web");
        assertEquals(List.of("a/web true", "a/web false"), reports);
    }

    @Test
    void doesNotReportShortAbsences() {
        for (int i = 0; i < 10; i++) {
            away.update("a/web", true, 9L * i * SECOND);
            away.tick((9 * i + 8) * SECOND);
            away.update("a/web", false, (9 * i + 8) * SECOND);
        }
        assertEquals(List.of(), reports);
    }
}
