package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/**
 * Holds the durations of all timed waits, and the timers of the Services (behaviour 4.2). A timer lasts for as long as its
 * cause does, also after it has expired, so that a failed write does not start it again.
 *
 * <p>Pure; used on the reconciler thread. Times are monotonic nanoseconds.
 */
final class WaitTimers {
    /** Why a timer runs. */
    enum Cause {
        /** The pools forbid an IP of the Service. */
        FORBIDDEN_IP,
        /** The Service no longer matches those that share its IP. */
        SHARING,
        /** The Service gives up an IP for a request that cannot be met. */
        RELEASE,
        /** The pool of a restored Service is missing. */
        RESTORE,
        /** The Service is left as it is, for any reason, which is reported after a while. */
        HOLD
    }

    /** @param current the revision that was planned last */
    private record Timers(CurrentIps current, Map<Cause, Long> started) {}

    /** For a deleted pool, a restore or a new sharing key. A reinstallation recreates its pools within this time. */
    final long longWait;

    /** For other changes that take an IP. MetalLB's tests expect the new IP within 30 s. */
    final long mediumWait;

    /** For the other objects of one {@code kubectl apply}. */
    final long shortWait;

    /** Later than the short wait of a pool that follows in the same manifest, so that such a wait costs no write. */
    final long reportDelay;

    private final Map<ServiceKey, Timers> byService = new HashMap<>();

    /** @param gracePeriod the long wait, from which the others are derived */
    WaitTimers(Duration gracePeriod) {
        longWait = gracePeriod.toNanos();
        mediumWait = longWait / 2;
        shortWait = longWait / 10;
        reportDelay = shortWait + shortWait / 3;
    }

    /** Returns the start times of the Service's timers, unless it has other IPs now, or other ones are in no pool. */
    Map<Cause, Long> of(CurrentIps current) {
        Timers timers = byService.get(current.service().key());
        return timers != null
                        && timers.current().ips().equals(current.ips())
                        && timers.current().outside().equals(current.outside())
                ? timers.started()
                : Map.of();
    }

    /** Replaces the Service's timers. */
    void set(CurrentIps current, Map<Cause, Long> started) {
        byService.compute(current.service().key(), (_, _) -> started.isEmpty() ? null : new Timers(current, started));
    }

    /** Starts or continues one timer of the Service, or ends it. */
    void setRunning(CurrentIps current, Cause cause, boolean isRunning, long now) {
        Map<Cause, Long> started = new HashMap<>(of(current));
        started.compute(cause, (_, since) -> isRunning ? Objects.requireNonNullElse(since, now) : null);
        set(current, started);
    }

    void forget(ServiceKey service) {
        byService.remove(service);
    }

    /** Passes each Service that has this timer, and its start time, to the action. */
    void forEach(Cause cause, BiConsumer<CurrentIps, Long> action) {
        byService
                .values()
                .forEach(timers -> Optional.ofNullable(timers.started().get(cause))
                        .ifPresent(started -> action.accept(timers.current(), started)));
    }

    /** Returns the end of a wait that starts again with each later change, but only during the long wait. */
    long end(long started, LongStream changes, long duration) {
        return started + Math.clamp(changes.map(time -> time - started).max().orElse(0), 0, longWait) + duration;
    }

    static OptionalLong earlier(OptionalLong one, OptionalLong other) {
        return one.isEmpty() || (other.isPresent() && other.getAsLong() - one.getAsLong() < 0) ? other : one;
    }
}
