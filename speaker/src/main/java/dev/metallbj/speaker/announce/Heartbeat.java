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

    private long activeAt;
    private long due;

    Heartbeat(long now) {
        activeAt = now;
        due = now;
    }

    /** A turn begins. One that comes early was asked for by a timer. */
    void turned(long now, boolean hasNews) {
        if (hasNews || now - due < 0) {
            activeAt = now;
        }
        due = now + (now - activeAt < UNTIL_REST ? AFTER_CHANGE : AT_REST);
    }

    long nextDue() {
        return due;
    }
}
