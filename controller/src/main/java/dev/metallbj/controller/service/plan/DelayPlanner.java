package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses.None;
import dev.metallbj.controller.service.request.RequestedAddresses.Specific;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a {@link PlanningPass} leaves a Service as it is for now, because the pools or the Services that share
 * its IP may be in the middle of a change (behaviour 4.2).
 */
final class DelayPlanner {
    /**
     * The inputs for grace periods.
     *
     * @param now monotonic nanoseconds
     */
    record GraceContext(ReassignmentGracePeriod gracePeriod, long now, SwapRole swap) {}

    private final Allocator allocator;
    private final ServiceView service;
    private final ServiceKey key;
    private final AllocationRequest request;
    private final boolean hasInvalidPools;
    private final Optional<GraceContext> grace;
    private final PlanBuilder builder;

    /** @param grace empty to plan without grace periods */
    DelayPlanner(
            Allocator allocator,
            ServiceView service,
            AllocationRequest request,
            boolean hasInvalidPools,
            Optional<GraceContext> grace,
            PlanBuilder builder) {
        this.allocator = allocator;
        this.service = service;
        this.key = service.key();
        this.request = request;
        this.hasInvalidPools = hasInvalidPools;
        this.grace = grace;
        this.builder = builder;
    }

    /** Returns a plan if the Service requests no other IPs, and its pool is invalid or has just changed. */
    Optional<Plan> waitForPools() {
        if (dependsOnInvalidPools()) {
            cancelUnwrittenAssignment();
            return Optional.of(builder.kept());
        }
        return requestsNothingElse(service.addresses(), ownPool()) ? waitForPool(List.of()) : Optional.empty();
    }

    /** Returns a plan if the Service requests no other IPs, and has just ceased to match the Services that share them. */
    Optional<Plan> waitForSharers(Families families, List<IpAddress> current) {
        List<IpAddress> usable = usable(current, families);
        return allocator
                .allowedPoolOf(request, usable)
                .filter(pool -> requestsNothingElse(usable, pool))
                .flatMap(_ -> waitForSharing(usable, List.of()));
    }

    /**
     * Returns whether the Service has the IPs that it requests, and only the valid pools would take them. The stored
     * pools may allow them once they are corrected.
     */
    private boolean dependsOnInvalidPools() {
        if (!hasInvalidPools || service.ingress().isEmpty()) {
            return false;
        }
        List<IpAddress> current = service.addresses();
        String requested = service.annotations().addressPool();
        Predicate<String> isRequested = pool -> requested.isEmpty() || requested.equals(pool);
        return isRequested.test(service.annotations().allocatedFrom().orElse(requested))
                && requestsNothingElse(current, requested)
                && allocator.allowedPoolOf(request, current).filter(isRequested).isEmpty();
    }

    /**
     * Keeps the IPs for a grace period if one has left the Service's pool, because more changes may follow. Two IPs can
     * have been in different pools last, so the longer of their periods applies.
     *
     * @param requested the IPs that the Service gets at once if they become free
     */
    Optional<Plan> waitForPool(List<IpAddress> requested) {
        if (grace.isEmpty() || hasInvalidPools) {
            return Optional.empty();
        }
        List<IpAddress> current = service.addresses();
        Optional<String> allowedPool = allocator.allowedPoolOf(request, current);
        if (current.isEmpty()
                || allowedPool
                        .filter(pool -> requestsNothingElse(current, pool))
                        .isPresent()) {
            return Optional.empty();
        }
        ReassignmentGracePeriod period = grace.get().gracePeriod();
        long now = grace.get().now();
        String own = ownPool();
        List<IpAddress> left = current.stream()
                .filter(address -> !allocator.poolOf(List.of(address)).equals(Optional.of(own)))
                .toList();
        OptionalLong end = ReassignmentGracePeriod.latest(left.stream()
                .map(address -> isInPool(address)
                        ? period.endForMovedIp(address, own, now)
                        : period.endForMissingPool(address, own, !allocator.hasPool(own), mayBeOurs(address), now)));
        return waitUntil(requested, end).map(waiting -> {
            cancelUnwrittenAssignment();
            Optional<Waiting> unreported = left.stream().anyMatch(period::isKnown)
                    ? waitUntil(requested, period.reportTime(end.getAsLong(), now))
                    : Optional.of(waiting);
            return unreported.isPresent()
                    ? builder.plan(Optional.empty(), unreported)
                    : builder.delayed(waiting, PlanMessages.leftPool(left));
        });
    }

    /** Returns false if the history shows that another client has written this IP. */
    private boolean mayBeOurs(IpAddress address) {
        return service.state()
                .history()
                .map(history -> List.of(history.split(",")).contains(address.toString()))
                .orElse(true);
    }

    private String ownPool() {
        return service.annotations().allocatedFrom().orElse("");
    }

    /** Starts a grace period for a Service without an IP if the pool of its last IP may be about to be restored. */
    Optional<Waiting> gracePeriodForPreviousPool() {
        if (grace.isEmpty() || !wantsIpOutsidePools()) {
            return Optional.empty();
        }
        ReassignmentGracePeriod period = grace.get().gracePeriod();
        long now = grace.get().now();
        return waitUntil(
                List.of(),
                builder.awaitedPool().isPresent() ? period.endForRestore(key, now) : period.endForOtherPools(now));
    }

    /** Returns whether the Service requests nothing, and its last IP is in no pool. */
    boolean wantsIpOutsidePools() {
        List<IpAddress> latest = AddressHistory.latest(service, allocator);
        return !latest.isEmpty()
                && !isInPool(latest.getFirst())
                && service.annotations().addressPool().isEmpty()
                && RequestedAddresses.of(service) instanceof None;
    }

    /** Keeps the IPs for a grace period if the Services that share them may just be edited one after another. */
    private Optional<Plan> waitForSharing(List<IpAddress> current, List<IpAddress> requested) {
        if (grace.isEmpty()
                || allocator.mayShare(request, current)
                || !allocator.couldShareWithSameKey(request, current)
                || allocator.allowedPoolOf(request, current).isEmpty()) {
            return Optional.empty();
        }
        List<IpAddress> awaited =
                Stream.concat(current.stream(), requested.stream()).distinct().toList();
        return waitUntil(
                        awaited,
                        grace.get().gracePeriod().endForSharing(key, grace.get().now()))
                .map(waiting -> {
                    allocator.unassign(key);
                    return builder.plan(Optional.empty(), Optional.of(waiting));
                });
    }

    /** A request that cannot be met ends no grace period. */
    Optional<Plan> waitDespiteRequest(List<IpAddress> requested, Families families, List<IpAddress> current) {
        return waitForPool(requested).or(() -> waitForSharing(usable(current, families), requested));
    }

    private static List<IpAddress> usable(List<IpAddress> addresses, Families families) {
        return addresses.stream()
                .filter(address -> families.wants(address.family()))
                .toList();
    }

    private static Optional<Waiting> waitUntil(List<IpAddress> shared, OptionalLong until) {
        return until.isPresent()
                ? Optional.of(new Waiting.ForGracePeriod(shared, until.getAsLong()))
                : Optional.empty();
    }

    private boolean isInPool(IpAddress address) {
        return allocator.poolOf(List.of(address)).isPresent();
    }

    /** The Service keeps its IPs, so the IPs of an earlier plan must neither stay reserved nor decide its home node. */
    private void cancelUnwrittenAssignment() {
        allocator
                .assignment(key)
                .filter(earlier -> !service.addresses().containsAll(earlier.addresses()))
                .ifPresent(_ -> allocator.unassign(key));
    }

    private boolean requestsUnknownPool() {
        String pool = service.annotations().addressPool();
        return !pool.isEmpty() && !allocator.hasPool(pool);
    }

    /** An unknown pool does not count as something else, because it may be the old or the new name of this pool. */
    private boolean requestsNothingElse(List<IpAddress> current, String pool) {
        String requestedPool = service.annotations().addressPool();
        return (requestedPool.isEmpty() || requestedPool.equals(pool) || requestsUnknownPool())
                && (!(RequestedAddresses.of(service) instanceof Specific(List<IpAddress> addresses))
                        || current.containsAll(addresses));
    }
}
