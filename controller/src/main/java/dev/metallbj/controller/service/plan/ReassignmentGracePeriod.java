package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tracks how long Services keep IPs that they could not be assigned now. Replacing or renaming a pool, or editing
 * Services that share an IP one after another, is invalid only briefly, but an IP change would be permanent. For the
 * same reason, a Service without an IP waits for the pool of its last IP while pools are being restored.
 *
 * <p>Pure; used on the reconciler thread. Times are monotonic nanoseconds.
 */
final class ReassignmentGracePeriod {
    /** The default duration. It is longer than a reinstallation takes to recreate its pools. */
    static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

    /** How long the other pools of a manifest may take to follow the first. */
    private static final Duration OTHER_POOLS_TIMEOUT = Duration.ofSeconds(5);

    /** Restored Services that start to wait within this time share one timer. */
    private static final long RESOLUTION_NANOS = Duration.ofSeconds(1).toNanos();

    // The start times. An expired entry stays, because a failed write would otherwise restart the period.
    private final Map<String, Long> missingPools = new HashMap<>();
    private final Map<String, Long> recreatedPools = new HashMap<>();
    private final Map<ServiceKey, Long> edits = new HashMap<>();
    private final Map<ServiceKey, Long> restores = new HashMap<>();
    private final Duration limit;
    private Optional<Set<String>> pools = Optional.empty();
    private OptionalLong firstPoolCreated = OptionalLong.empty();

    ReassignmentGracePeriod(Duration limit) {
        this.limit = limit;
    }

    /** Returns until when the Services of a missing pool keep their IPs; empty if the period is over. */
    OptionalLong endForMissingPool(String pool, long now) {
        return until(missingPools.computeIfAbsent(pool, _ -> now), now);
    }

    /**
     * Returns until when the Services of a pool that was just created again keep the IPs that it no longer contains,
     * because the other parts of a split may follow; empty if there is no such period.
     */
    OptionalLong endForRecreatedPool(String pool, long now) {
        Long since = recreatedPools.get(pool);
        return since == null ? OptionalLong.empty() : until(since, OTHER_POOLS_TIMEOUT, now);
    }

    /**
     * Returns until when a Service keeps a shared IP that it may no longer share, or an IP although it requests an
     * unknown pool; empty if the period is over.
     */
    OptionalLong endForEdit(ServiceKey service, long now) {
        return until(edits.computeIfAbsent(service, _ -> now), now);
    }

    /** Returns until when a restored Service waits for its pool; empty if the period is over. */
    OptionalLong endForRestore(ServiceKey service, long now) {
        return until(restores.computeIfAbsent(service, _ -> now - Math.floorMod(now, RESOLUTION_NANOS)), now);
    }

    /** Returns until when more pools are expected because there were none just before; empty if none are. */
    OptionalLong endForOtherPools(long now) {
        return firstPoolCreated.isPresent()
                ? until(firstPoolCreated.getAsLong(), OTHER_POOLS_TIMEOUT, now)
                : OptionalLong.empty();
    }

    /**
     * Ends the periods of the pools that exist again, so that their next deletion starts a new one. A new pool shows
     * that a restore is still in progress, so the restored Services start to wait again.
     */
    void poolsChanged(Set<String> names, long now) {
        recreatedPools.keySet().retainAll(names);
        for (String name : names) {
            Long since = missingPools.remove(name);
            if (since != null && until(since, now).isPresent()) {
                recreatedPools.put(name, now);
            }
        }
        if (pools.isPresent() && !pools.get().containsAll(names)) {
            restores.clear();
            if (pools.get().isEmpty()) {
                firstPoolCreated = OptionalLong.of(now);
            }
        }
        pools = Optional.of(names);
    }

    /** Ends the period of a Service that has a valid assignment or was deleted. */
    void settled(ServiceKey service) {
        edits.remove(service);
        restores.remove(service);
    }

    /** Returns the length of a period. */
    Duration duration() {
        return limit;
    }

    private OptionalLong until(long since, long now) {
        return until(since, limit, now);
    }

    private static OptionalLong until(long since, Duration duration, long now) {
        long end = since + duration.toNanos();
        return end - now > 0 ? OptionalLong.of(end) : OptionalLong.empty();
    }
}
