package dev.metallbj.speaker.layer2.table;

import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Tracks the Services that this node announces without being their home node. After a delay they are reported to the
 * controller, which makes this node their home (behaviour 5.9). The delay filters out Services that are only passing
 * through. Pure; owned by the announcer's loop thread.
 */
final class AwayFromHomeTracker {
    static final long NEVER = Long.MAX_VALUE;

    private static final long REPORT_DELAY = Duration.ofSeconds(10).toNanos();

    /** When each Service arrived, oldest first. */
    private final Map<String, Long> waiting = new LinkedHashMap<>();

    private final Set<String> reported = new HashSet<>();
    private final BiConsumer<String, Boolean> listener;

    /** @param listener is notified when a Service has been away from home for the delay, and when that ends */
    AwayFromHomeTracker(BiConsumer<String, Boolean> listener) {
        this.listener = listener;
    }

    /** Records whether the Service is away from its home node. */
    void update(String service, boolean isAway, long now) {
        if (!isAway) {
            end(service);
        } else if (!reported.contains(service)) {
            waiting.putIfAbsent(service, now);
        }
    }

    /** Records that the Service is at home, or is announced by another node. */
    void end(String service) {
        waiting.remove(service);
        if (reported.remove(service)) {
            listener.accept(service, false);
        }
    }

    /** Reports the Services whose delay has expired. */
    void tick(long now) {
        for (Iterator<Map.Entry<String, Long>> all = waiting.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, Long> longest = all.next();
            if (now - longest.getValue() < REPORT_DELAY) {
                return;
            }
            reported.add(longest.getKey());
            listener.accept(longest.getKey(), true);
            all.remove();
        }
    }

    /** Returns when {@link #tick} has work next. */
    long nextDue() {
        return waiting.isEmpty() ? NEVER : waiting.values().iterator().next() + REPORT_DELAY;
    }
}
