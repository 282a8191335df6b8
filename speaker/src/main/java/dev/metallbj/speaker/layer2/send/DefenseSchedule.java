package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Schedules the defense of an IP that a lower-ranked speaker claims (behaviour 7.3). The defense waits 300 ms, in case
 * one speaker's view only lags, and repeats at most once per second while the claims continue. Pure; owned by the
 * announcer's loop thread.
 */
final class DefenseSchedule {
    static final long NEVER = Long.MAX_VALUE;

    private static final long GRACE = Duration.ofMillis(300).toNanos();
    private static final long PAUSE = Duration.ofSeconds(1).toNanos();

    private static final class Defence {
        long dueAt = NEVER;
        long readyAt;
    }

    private final Map<IpAddress, Defence> defences = new HashMap<>();

    /** Records another speaker's claim for the IP. */
    void claimed(IpAddress ip, long now) {
        Defence defence = defences.computeIfAbsent(ip, _ -> new Defence());
        if (defence.dueAt == NEVER) {
            defence.dueAt = Math.max(now + GRACE, defence.readyAt);
        }
    }

    /** Returns the IPs to claim again now. The caller must check that this node still owns them. */
    List<IpAddress> takeDue(long now) {
        List<IpAddress> due = new ArrayList<>();
        for (Iterator<Map.Entry<IpAddress, Defence>> all = defences.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<IpAddress, Defence> one = all.next();
            Defence defence = one.getValue();
            if (defence.dueAt <= now) {
                due.add(one.getKey());
                defence.dueAt = NEVER;
                defence.readyAt = now + PAUSE;
            } else if (defence.dueAt == NEVER && defence.readyAt <= now) {
                all.remove();
            }
        }
        return due;
    }

    /** Returns when {@link #takeDue} has a result next. */
    long nextDue() {
        long next = NEVER;
        for (Defence defence : defences.values()) {
            next = Math.min(next, defence.dueAt);
        }
        return next;
    }
}
