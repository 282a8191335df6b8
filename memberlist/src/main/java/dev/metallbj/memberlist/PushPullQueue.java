package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Starts push/pull syncs a few at a time, in FIFO order so that none starves. Otherwise a node that joins a large group
 * would receive every member's full state at once, and connections to many dead nodes would crowd out the live ones.
 * Used by the gossip thread.
 */
final class PushPullQueue {
    private static final int BATCH_SIZE = 8;
    private static final long BATCH_INTERVAL = Duration.ofMillis(10).toNanos();

    private final Map<Endpoint, Boolean> waiting = new LinkedHashMap<>();
    private long nextAt;

    /** Starts a sync, or returns false if it is no longer needed. */
    interface Dialer {
        boolean begin(Endpoint to, boolean join);
    }

    /** Queues a sync, unless one with this endpoint is already queued. */
    void add(Endpoint to, boolean join) {
        waiting.putIfAbsent(to, join);
    }

    void clear() {
        waiting.clear();
    }

    long wakeAt() {
        return waiting.isEmpty() ? Long.MAX_VALUE : nextAt;
    }

    /** Starts the next batch of at most {@code room} syncs, if it is due. */
    void run(int room, Dialer dialer, long now) {
        if (now < nextAt || waiting.isEmpty()) {
            return;
        }
        int left = Math.min(room, BATCH_SIZE);
        Iterator<Map.Entry<Endpoint, Boolean>> next = waiting.entrySet().iterator();
        while (left > 0 && next.hasNext()) {
            Map.Entry<Endpoint, Boolean> entry = next.next();
            next.remove();
            if (dialer.begin(entry.getKey(), entry.getValue())) {
                left--;
            }
        }
        nextAt = now + BATCH_INTERVAL;
    }
}
