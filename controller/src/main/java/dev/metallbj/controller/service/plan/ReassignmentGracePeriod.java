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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks how long Services keep IPs that they could not be assigned now. Replacing a pool, moving a range, or editing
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

    /** A wait is reported only after this time, so that a manifest which moves a range costs no extra writes. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(2);

    /** Services that start to wait within this time share one timer. */
    private static final long RESOLUTION_NANOS = Duration.ofSeconds(1).toNanos();

    /** An earlier version of a pool. The IPs that the pool has lost since stay with their Services for a while. */
    private record Removal(Pool pool, long since, Duration duration) {}

    private final List<Removal> removals = new ArrayList<>();
    // The start times. An expired entry stays, because a failed write would otherwise restart the period.
    private final Map<ServiceKey, Long> conflicts = new HashMap<>();
    private final Map<ServiceKey, Long> restores = new HashMap<>();
    private final Duration limit;
    private Optional<List<Pool>> pools = Optional.empty();
    private List<Pool> expected = List.of();
    private long started;
    private long lastChange;
    private OptionalLong firstPoolCreated = OptionalLong.empty();

    ReassignmentGracePeriod(Duration limit) {
        this.limit = limit;
    }

    /** A removed range needs only the next object of a manifest, and MetalLB's tests expect the new IP within 30 s. */
    static Duration forRemovedRange(Duration limit) {
        return limit.dividedBy(2);
    }

    /**
     * Returns until when a Service keeps an IP that is in no pool; empty if the period is over.
     *
     * @param ownPool the name of the pool that assigned the IP
     * @param mayBeDeleted whether that pool may have been deleted before this controller saw it
     * @param mayBeRemoved whether the IP may have been removed from that pool before then
     */
    OptionalLong endForMissingPool(
            IpAddress address, String ownPool, boolean mayBeDeleted, boolean mayBeRemoved, long now) {
        // Admission webhooks can delay the second step of a rename in the chart values for any time. But if the
        // Service's pool exists and is not from the values, a user has removed the IP from it.
        boolean followsValues =
                mayBeDeleted || expected.stream().anyMatch(pool -> pool.name().equals(ownPool));
        if (followsValues && expected.stream().anyMatch(pool -> pool.contains(address))) {
            return until(now - Math.floorMod(now, RESOLUTION_NANOS), limit.plusNanos(RESOLUTION_NANOS), now);
        }
        Duration afterStart = mayBeDeleted ? limit : mayBeRemoved ? forRemovedRange(limit) : Duration.ZERO;
        return latest(
                Stream.of(endOfLastRemoval(pool -> pool.contains(address), now), until(started, afterStart, now)));
    }

    /** Returns whether a recent pool had this IP, or the chart values have it. Otherwise, it may be another controller's. */
    boolean isKnown(IpAddress address) {
        return Stream.concat(removals.stream().map(Removal::pool), expected.stream())
                .anyMatch(pool -> pool.contains(address));
    }

    /** Returns until when a Service keeps an IP that has moved from its own pool to another; empty if it has not. */
    OptionalLong endForMovedIp(IpAddress address, String ownPool, long now) {
        return endOfLastRemoval(pool -> pool.name().equals(ownPool) && pool.contains(address), now);
    }

    private OptionalLong endOfLastRemoval(Predicate<Pool> matches, long now) {
        return removals.reversed().stream()
                .filter(removal -> matches.test(removal.pool()))
                .findFirst()
                .map(removal -> until(removal.since(), removal.duration(), now))
                .orElse(OptionalLong.empty());
    }

    /** Returns the latest of these ends. */
    static OptionalLong latest(Stream<OptionalLong> ends) {
        return ends.flatMapToLong(OptionalLong::stream).reduce((one, other) -> one - other > 0 ? one : other);
    }

    /** Returns when to report a wait for a pool that lasts until {@code end}; empty to report it now. */
    OptionalLong reportTime(long end, long now) {
        return until(lastChange, REPORT_DELAY, now).stream()
                .map(time -> time - end < 0 ? time : end)
                .findFirst();
    }

    /** Returns until when a Service keeps a shared IP that it may no longer share; empty if the period is over. */
    OptionalLong endForSharing(ServiceKey service, long now) {
        return until(conflicts.computeIfAbsent(service, _ -> now), now);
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
     * Starts a period for each pool that was deleted or whose addresses have changed. A deleted pool that returns counts
     * as changed. A new pool shows that a restore is still in progress, so the restored Services start to wait again.
     */
    void poolsChanged(List<Pool> next, List<Pool> nextExpected, long now) {
        expected = nextExpected;
        lastChange = now;
        if (pools.isEmpty()) {
            started = now;
        }
        List<Pool> before = pools.orElse(next);
        Set<String> created = namesOnlyIn(next, before);
        removals.removeIf(
                removal -> until(removal.since(), removal.duration(), now).isEmpty());
        removals.replaceAll(removal -> created.contains(removal.pool().name())
                ? new Removal(removal.pool(), now, forRemovedRange(limit))
                : removal);
        Map<String, Pool> byName = next.stream().collect(Collectors.toMap(Pool::name, pool -> pool));
        for (Pool old : before) {
            Pool current = byName.get(old.name());
            if (current == null) {
                removals.add(new Removal(old, now, limit));
            } else if (!current.ranges().equals(old.ranges()) || current.avoidBuggyIps() != old.avoidBuggyIps()) {
                removals.add(new Removal(old, now, forRemovedRange(limit)));
            }
        }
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
        removals.replaceAll(removal -> new Removal(removal.pool(), now, removal.duration()));
    }

    /** Ends the period of a Service that has a valid assignment or was deleted. */
    void settled(ServiceKey service) {
        conflicts.remove(service);
        restores.remove(service);
    }

    private OptionalLong until(long since, long now) {
        return until(since, limit, now);
    }

    private static OptionalLong until(long since, Duration duration, long now) {
        long end = since + duration.toNanos();
        return end - now > 0 ? OptionalLong.of(end) : OptionalLong.empty();
    }
}
