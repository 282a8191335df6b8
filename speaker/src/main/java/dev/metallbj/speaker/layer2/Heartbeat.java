package dev.metallbj.speaker.layer2;

import java.time.Duration;

/**
 * Schedules the announcer's periodic iterations, which handle timeouts that need not be exact. Timeouts of a few
 * seconds always start with a change, so an idle speaker has only timeouts of minutes and can wake less often. Pure and
 * not thread-safe. Times are monotonic nanoseconds.
 */
final class Heartbeat {

    private static final long AFTER_CHANGE = Duration.ofSeconds(1).toNanos();
    private static final long AT_REST = Duration.ofSeconds(5).toNanos();
    private static final long UNTIL_REST = Duration.ofSeconds(40).toNanos();

    private long changedAt;

    Heartbeat(long now) {
        changedAt = now;
    }

    /** Records that an update arrived or a Service was evaluated. */
    void changed(long now) {
        changedAt = now;
    }

    long nextDue(long now) {
        return now + (now - changedAt < UNTIL_REST ? AFTER_CHANGE : AT_REST);
    }
}
