package dev.metallbj.speaker.announce;

import java.time.Duration;

/**
 * When the announcer takes a turn that nothing has asked for. Waits that need not end on the dot end in such a turn. Those of seconds begin with some change, so
 * at rest only those of minutes are left. Pure; for one thread; times are monotonic nanoseconds.
 */
final class Heartbeat {

    private static final long AFTER_CHANGE = Duration.ofSeconds(1).toNanos();
    private static final long AT_REST = Duration.ofSeconds(5).toNanos();
    private static final long UNTIL_REST = Duration.ofSeconds(40).toNanos();

    private long changedAt;

    Heartbeat(long now) {
        changedAt = now;
    }

    /** There was news, or something was decided. */
    void changed(long now) {
        changedAt = now;
    }

    long nextDue(long now) {
        return now + (now - changedAt < UNTIL_REST ? AFTER_CHANGE : AT_REST);
    }
}
