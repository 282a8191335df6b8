package dev.metallbj.runtime.kubernetes.events;

import dev.metallbj.ratelimit.TokenBucket;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;

/**
 * Limits Events per object and reason, so that a faulty loop cannot flood the API server. The rates are those of
 * client-go's spam filter. An Event that repeats the previous message and an Event with a different message have
 * separate limits, so repetitions never suppress a changed cause. Owned by the thread of one {@link EventQueue}.
 */
final class EventRateLimiter {

    static final int BURST = 25;
    static final Duration REFILL_INTERVAL = Duration.ofMinutes(5);

    /** An entry takes about 200 bytes. An evicted entry starts again with full buckets. */
    private static final int MAX_ENTRIES = 512;

    private record Key(String object, String reason) {}

    private static final class Limits {
        final TokenBucket repetitions;
        final TokenBucket changes;

        /** The hash of the last message that was allowed. The message itself can be a kilobyte long. */
        int lastMessageHash;

        Limits(long now) {
            repetitions = new TokenBucket(BURST, REFILL_INTERVAL, now);
            changes = new TokenBucket(BURST, REFILL_INTERVAL, now);
        }
    }

    private final LinkedHashMap<Key, Limits> limitsByKey = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns whether the Event may be written, and counts it if so. */
    boolean tryAcquire(PendingEvent event) {
        long now = Duration.between(Instant.EPOCH, event.at()).toNanos();
        Limits limits = limitsByKey.computeIfAbsent(new Key(event.about().key(), event.reason()), _ -> new Limits(now));
        if (limitsByKey.size() > MAX_ENTRIES) {
            limitsByKey.pollFirstEntry();
        }
        int messageHash = event.message().hashCode();
        TokenBucket bucket = messageHash == limits.lastMessageHash ? limits.repetitions : limits.changes;
        if (!bucket.tryAcquire(now)) {
            return false;
        }
        limits.lastMessageHash = messageHash;
        return true;
    }
}
