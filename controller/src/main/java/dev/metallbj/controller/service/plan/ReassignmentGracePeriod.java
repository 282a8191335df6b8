package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Tracks how long Services keep IPs that they could not be assigned now. Replacing a pool, or editing Services that
 * share an IP one after another, is invalid only briefly, but an IP change would be permanent.
 *
 * <p>Pure; used on the reconciler thread. Times are monotonic nanoseconds.
 */
final class ReassignmentGracePeriod {
    /** The default duration. It is longer than a reinstallation takes to recreate its pools. */
    static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

    // The start times. An expired entry stays, because a failed write would otherwise restart the period.
    private final Map<String, Long> missingPools = new HashMap<>();
    private final Map<ServiceKey, Long> sharingConflicts = new HashMap<>();
    private final Duration limit;

    ReassignmentGracePeriod(Duration limit) {
        this.limit = limit;
    }

    /** Returns until when the Services of a missing pool keep their IPs; empty if the period is over. */
    OptionalLong endForMissingPool(String pool, long now) {
        return until(missingPools.computeIfAbsent(pool, _ -> now), now);
    }

    /** Returns until when a Service keeps a shared IP that it may no longer share; empty if the period is over. */
    OptionalLong endForSharedIp(ServiceKey service, long now) {
        return until(sharingConflicts.computeIfAbsent(service, _ -> now), now);
    }

    /** Ends the periods of the pools that exist again, so that their next deletion starts a new one. */
    void poolsChanged(Predicate<String> exists) {
        missingPools.keySet().removeIf(exists);
    }

    /** Ends the period of a Service that has a valid assignment or was deleted. */
    void settled(ServiceKey service) {
        sharingConflicts.remove(service);
    }

    private OptionalLong until(long since, long now) {
        long end = since + limit.toNanos();
        return end - now > 0 ? OptionalLong.of(end) : OptionalLong.empty();
    }
}
