package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * How long Services keep addresses that they could not be given now. A pool that is replaced, and two Services that share an address and are edited one
 * after the other, are wrong for a moment only; whoever moved at once would stay away for good. Pure: time is an argument, monotonic nanoseconds. On the
 * reconciler's thread.
 */
final class ReassignmentGracePeriod {
    /** Longer than an installation takes to put its pools back, and short enough to be waited for. */
    static final Duration LIMIT = Duration.ofSeconds(30);

    // Since when. An entry stays after its time, or a write that fails would begin it anew.
    private final Map<String, Long> missingPools = new HashMap<>();
    private final Map<ServiceKey, Long> apart = new HashMap<>();
    private final Duration limit;

    ReassignmentGracePeriod(Duration limit) {
        this.limit = limit;
    }

    /** Until when the Services of a pool that does not exist keep what they have; empty = no longer. */
    OptionalLong untilPoolIsBack(String pool, long now) {
        return until(missingPools.computeIfAbsent(pool, _ -> now), now);
    }

    /** Until when a Service stays on a shared address although it does not go with the others there any more; empty = no longer. */
    OptionalLong untilOthersFollow(ServiceKey service, long now) {
        return until(apart.computeIfAbsent(service, _ -> now), now);
    }

    /** Pools may have come back: their next absence is another one. */
    void poolsChanged(Predicate<String> exists) {
        missingPools.keySet().removeIf(exists);
    }

    /** The Service has an address in order, or is gone. */
    void settled(ServiceKey service) {
        apart.remove(service);
    }

    private OptionalLong until(long since, long now) {
        long end = since + limit.toNanos();
        return end - now > 0 ? OptionalLong.of(end) : OptionalLong.empty();
    }
}
