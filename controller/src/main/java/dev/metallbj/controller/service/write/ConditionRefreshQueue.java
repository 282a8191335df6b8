package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Rate-limits writes that only reword a condition. A new pool changes the message of every pending Service, which must
 * not cause thousands of writes. Allows {@value #BURST_SIZE} at once and then one per {@link #REFILL_INTERVAL}, oldest
 * first. Pure; used on the reconciler thread.
 */
public final class ConditionRefreshQueue {
    /** The number of writes that are allowed in a burst. */
    static final int BURST_SIZE = 100;

    /** The interval after which one more write is allowed. */
    public static final Duration REFILL_INTERVAL = Duration.ofSeconds(1);

    private record Stale(Instant created, ServiceKey service) {}

    private final NavigableSet<Stale> oldestFirst =
            new TreeSet<>(Comparator.comparing(Stale::created).thenComparing(Stale::service));
    private final Map<ServiceKey, Stale> byService = new HashMap<>();
    private int allowance = BURST_SIZE;

    /** Queues the Service until the rate limit allows its write. */
    public void add(ServiceView service) {
        Stale stale = new Stale(service.created(), service.key());
        remove(service.key());
        byService.put(service.key(), stale);
        oldestFirst.add(stale);
    }

    /** Removes a Service that was deleted or reconciled again. */
    public void remove(ServiceKey service) {
        Stale stale = byService.remove(service);
        if (stale != null) {
            oldestFirst.remove(stale);
        }
    }

    /** Removes and returns the Services that may be written now. */
    public List<ServiceKey> take() {
        List<ServiceKey> due = new ArrayList<>();
        while (allowance > 0 && !oldestFirst.isEmpty()) {
            Stale stale = oldestFirst.removeFirst();
            byService.remove(stale.service());
            due.add(stale.service());
            allowance--;
        }
        return due;
    }

    /** Allows one more write. Call this once per {@link #REFILL_INTERVAL}. */
    public void refill() {
        allowance = Math.min(BURST_SIZE, allowance + 1);
    }

    /** Returns whether the queue is empty and the allowance is full, so that no timer is needed. */
    public boolean isIdle() {
        return allowance == BURST_SIZE && oldestFirst.isEmpty();
    }
}
