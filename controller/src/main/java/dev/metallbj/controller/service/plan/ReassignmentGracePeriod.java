package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** Services that start to wait within this time share one timer. */
    private static final long RESOLUTION_NANOS = Duration.ofSeconds(1).toNanos();

    /** A deleted pool, whose IPs stay with their Services until {@code end}. */
    private record Deletion(Pool pool, long end) {}

    private final List<Deletion> deletions = new ArrayList<>();
    // The start times. An expired entry stays, because a failed write would otherwise restart the period.
    private final Map<ServiceKey, Long> conflicts = new HashMap<>();
    private final Map<ServiceKey, Long> unknownPools = new HashMap<>();
    private final Map<ServiceKey, Long> restores = new HashMap<>();
    private final Duration limit;
    private Optional<List<Pool>> pools = Optional.empty();
    private List<Pool> expected = List.of();
    private long started;
    private OptionalLong firstPoolCreated = OptionalLong.empty();

    ReassignmentGracePeriod(Duration limit) {
        this.limit = limit;
    }

    /**
     * Returns until when a Service keeps an IP that is in no pool; empty if the period is over, or if the range was
     * removed from a pool that still exists.
     *
     * @param ownPool the name of the pool that assigned the IP
     * @param mayBeDeleted whether that pool may have been deleted before this controller saw it
     */
    OptionalLong endForMissingPool(IpAddress address, String ownPool, boolean mayBeDeleted, long now) {
        // Admission webhooks can delay the second step of a rename in the chart values for any time. But if the
        // Service's pool exists and is not from the values, a user has removed the IP from it.
        boolean followsValues =
                mayBeDeleted || expected.stream().anyMatch(pool -> pool.name().equals(ownPool));
        if (followsValues && expected.stream().anyMatch(pool -> pool.contains(address))) {
            return until(now - Math.floorMod(now, RESOLUTION_NANOS), limit.plusNanos(RESOLUTION_NANOS), now);
        }
        for (Deletion deletion : deletions.reversed()) {
            if (deletion.pool().contains(address)) {
                return ifAhead(deletion.end(), now);
            }
        }
        return mayBeDeleted ? until(started, now) : OptionalLong.empty();
    }

    /** Returns until when a Service keeps a shared IP that it may no longer share; empty if the period is over. */
    OptionalLong endForSharing(ServiceKey service, long now) {
        return until(conflicts.computeIfAbsent(service, _ -> now), now);
    }

    /** Returns until when a Service that requests an unknown pool keeps its IPs; empty if the period is over. */
    OptionalLong endForUnknownPool(ServiceKey service, long now) {
        return until(unknownPools.computeIfAbsent(service, _ -> now), now);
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
     * Starts a period for each deleted pool. If the pool returns, the period lasts only until the other parts of a split
     * can have followed. A new pool shows that a restore is still in progress, so the restored Services start to wait
     * again.
     */
    void poolsChanged(List<Pool> next, List<Pool> nextExpected, long now) {
        expected = nextExpected;
        if (pools.isEmpty()) {
            started = now;
        }
        List<Pool> before = pools.orElse(next);
        Set<String> created = namesOnlyIn(next, before);
        Set<String> deleted = namesOnlyIn(before, next);
        deletions.removeIf(deletion -> ifAhead(deletion.end(), now).isEmpty());
        deletions.replaceAll(deletion -> created.contains(deletion.pool().name())
                ? new Deletion(deletion.pool(), now + OTHER_POOLS_TIMEOUT.toNanos())
                : deletion);
        before.stream()
                .filter(pool -> deleted.contains(pool.name()))
                .forEach(pool -> deletions.add(new Deletion(pool, now + limit.toNanos())));
        if (!created.isEmpty()) {
            restores.clear();
            if (before.isEmpty()) {
                firstPoolCreated = OptionalLong.of(now);
            }
        }
        pools = Optional.of(next);
    }

    private static Set<String> namesOnlyIn(List<Pool> pools, List<Pool> others) {
        Set<String> names = pools.stream().map(Pool::name).collect(Collectors.toCollection(HashSet::new));
        others.forEach(other -> names.remove(other.name()));
        return names;
    }

    /** Starts the periods for missing pools again. */
    void restart(long now) {
        started = now;
        deletions.replaceAll(deletion -> new Deletion(deletion.pool(), now + limit.toNanos()));
    }

    /** Ends the period of a Service that has a valid assignment or was deleted. */
    void settled(ServiceKey service) {
        conflicts.remove(service);
        unknownPools.remove(service);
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
        return ifAhead(since + duration.toNanos(), now);
    }

    private static OptionalLong ifAhead(long end, long now) {
        return end - now > 0 ? OptionalLong.of(end) : OptionalLong.empty();
    }
}
