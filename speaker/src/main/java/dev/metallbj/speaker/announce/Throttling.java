package dev.metallbj.speaker.announce;

import java.time.Duration;

/**
 * Whether this process uses up its CPU quota, told by a thread that looks every {@link #INTERVAL} and comes late. That needs no access to the cgroup, whose limit may be
 * the Pod's. Pure; for one thread; times are monotonic nanoseconds.
 */
final class Throttling {
    static final Duration INTERVAL = Duration.ofMillis(25);

    /** A quota of 100m stops a process for 90 ms of each 100. */
    private static final long LATE = Duration.ofMillis(70).toNanos();

    private static final long RECENT = Duration.ofSeconds(1).toNanos();

    private long lookedAt;
    private long lastStall;
    private long stallBefore;

    Throttling(long now) {
        lookedAt = now;
        lastStall = now - RECENT;
        stallBefore = lastStall;
    }

    /** Whether the process was stalled twice within the last second; once may be a garbage collection. */
    boolean look(long now) {
        if (now - lookedAt > LATE) {
            stallBefore = lastStall;
            lastStall = now;
        }
        lookedAt = now;
        return now - stallBefore < RECENT;
    }
}
