package dev.metallbj.speaker.layer2.probe;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Limits the frames that a speaker sends on an interface, apart from claims and replies, to eight in any second
 * (behaviour 7.7). Switches with ARP inspection usually shut down a port at 15. Times are monotonic nanoseconds.
 */
public final class FrameBudget {
    /** How long a caller should wait before it retries. */
    public static final long RETRY_INTERVAL = Duration.ofMillis(25).toNanos();

    /** Longer than a second, because a frame may leave a little after it was counted. */
    private static final long WINDOW = Duration.ofMillis(1_050).toNanos();

    private static final int LIMIT = 8;
    /** Leaves room for the frames on which a failover depends. */
    private static final int BACKGROUND_LIMIT = 4;

    /** Why a frame is sent. The names are label values of {@code metallb_layer2_questions_sent}. */
    public enum Purpose {
        /** Checks a speaker that gossip has lost, or this node's own interface. */
        FAILOVER,
        /** Checks whether a stand-in works. */
        HAND_OVER,
        /** Checks whether another host uses an IP. */
        BACKGROUND
    }

    private final Map<String, Queue<Long>> sentAt = new HashMap<>();

    /** Returns whether a frame may be sent now, and if so, counts it. */
    public boolean take(String interfaceName, Purpose purpose, long now) {
        return take(interfaceName, purpose == Purpose.BACKGROUND ? BACKGROUND_LIMIT : LIMIT - 1, now);
    }

    /** As {@link #take}, for a proof. The last frame is reserved for it, because this node loses its IPs without one. */
    boolean takeForResponse(String interfaceName, long now) {
        return take(interfaceName, LIMIT, now);
    }

    private boolean take(String interfaceName, int limit, long now) {
        sentAt.values().removeIf(times -> times.removeIf(time -> now - time >= WINDOW) && times.isEmpty());
        Queue<Long> times = sentAt.computeIfAbsent(interfaceName, _ -> new ArrayDeque<>());
        return times.size() < limit && times.add(now);
    }
}
