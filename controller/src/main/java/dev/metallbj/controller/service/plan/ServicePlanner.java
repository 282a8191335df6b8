package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.OccupancyChange;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ClusterFamilies;
import dev.metallbj.controller.service.request.ParsedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plans one Service at a time (behaviour 2 to 4). Pure, except that it changes the allocator at once; used on the
 * reconciler thread.
 *
 * <p>A Service must be passed to {@link #record} before {@link #plan}. After every pool change, {@link #adopt} must see
 * all Services before the next plan.
 */
public final class ServicePlanner {
    /** The order in which pending Services are served: the oldest first, then by namespace and name. */
    public static final Comparator<ServiceView> OLDEST_FIRST =
            Comparator.comparing(ServiceView::created).thenComparing(ServiceView::key);

    /** A Service that requests an IP can use no other, so it goes ahead of those that can. */
    private static final Comparator<ServiceView> REQUESTS_FIRST = Comparator.comparing(
                    (ServiceView service) -> service.loadBalancerIp().isEmpty()
                            && service.annotations().loadBalancerIps().isEmpty())
            .thenComparing(OLDEST_FIRST);

    /** In a conflict between statuses, the Service that was modified last is the likely cause. */
    private static final Comparator<ServiceView> MODIFIED_LAST =
            Comparator.comparingLong(ServiceView::revision).thenComparing(OLDEST_FIRST);

    /** The order in which all Services are planned: those with an IP first, so that they do not become pending. */
    public static final Comparator<ServiceView> ASSIGNED_FIRST = Comparator.comparing(
                    (ServiceView service) -> service.ingress().isEmpty())
            .thenComparing(REQUESTS_FIRST);

    /** How long the Services of a deleted pool keep their IPs. */
    public static final Duration GRACE_PERIOD = ReassignmentGracePeriod.DEFAULT_DURATION;

    /** How long the Services of a range that was removed from its pool keep their IPs. */
    public static final Duration RANGE_GRACE_PERIOD = ReassignmentGracePeriod.forRemovedRange(GRACE_PERIOD);

    private final Allocator allocator;
    private final String lbClass;
    private final ReassignmentGracePeriod gracePeriod;
    private Optional<String> oldConfigMap = Optional.empty();
    private Optional<String> poolProblem = Optional.empty();

    /** @param lbClass the value of {@code --lb-class}; empty to manage the Services without a class */
    public ServicePlanner(Allocator allocator, String lbClass) {
        this(allocator, lbClass, GRACE_PERIOD);
    }

    /** @param gracePeriod replaces {@link #GRACE_PERIOD} */
    public ServicePlanner(Allocator allocator, String lbClass, Duration gracePeriod) {
        this.gracePeriod = new ReassignmentGracePeriod(gracePeriod);
        this.allocator = allocator;
        this.lbClass = lbClass;
    }

    /**
     * Returns whether the Service's class is ours. Other Services must not be passed to {@link #plan}.
     *
     * <p>The API server removes the class when a Service changes to another type. Our annotation or conditions then
     * identify it.
     */
    public boolean isManaged(ServiceView service) {
        return service.loadBalancerClass().equals(lbClass)
                || !service.isLoadBalancer()
                        && (service.annotations().allocatedFrom().isPresent()
                                || service.condition().isPresent()
                                || service.state().home().isPresent());
    }

    /**
     * Updates the grace periods after the allocator's pools were set.
     *
     * @param expected the pools that the chart values define
     * @param problem why the stored pools are invalid; empty if they are these pools
     * @param now monotonic nanoseconds
     * @return whether the problem has changed
     */
    public boolean poolsChanged(List<Pool> pools, List<Pool> expected, Optional<String> problem, long now) {
        if (poolProblem.isPresent()) {
            gracePeriod.restart(now); // The periods do not run out while a pool is invalid.
        }
        gracePeriod.poolsChanged(pools, expected, now);
        boolean changed = !problem.equals(poolProblem);
        poolProblem = problem;
        return changed;
    }

    /**
     * Records what a stored revision of a Service occupies (behaviour 4.7).
     *
     * @param sent the IPs of a write that may have replaced this revision
     */
    public OccupancyChange record(ServiceView service, List<String> sent, SwapRole swap) {
        List<IpAddress> expected = Stream.concat(ParsedAddresses.skipMalformed(sent).stream(), swap.reserved().stream())
                .toList();
        return allocator.record(service.allocationRequest(), service.addresses(), expected);
    }

    /** Returns whether the current pools and sharing rules allow the IPs of an earlier plan for this revision. */
    public boolean mayStillGet(ServiceView service, List<IpAddress> ips) {
        Predicate<IpAddress> isAvailable =
                ip -> service.addresses().contains(ip) || AddressHistory.isAvailableAnyway(service, ip, allocator);
        // A Service that only prefers two families gets its second IP from the pool of the first.
        boolean areAvailable = service.ipFamilyPolicy().equals("RequireDualStack")
                ? ips.stream().allMatch(isAvailable)
                : ips.stream().anyMatch(isAvailable);
        return areAvailable
                && allocator.mayShare(service.allocationRequest(), ips)
                && allocator.allowedPoolOf(service.allocationRequest(), ips).isPresent();
    }

    /** Like {@link #adopt(Collection, Consumer)}, when no write has been sent. */
    public void adopt(Collection<ServiceView> services) {
        adopt(services, service -> record(service, List.of(), SwapRole.NONE));
    }

    /**
     * Records all Services. Pending Services then reserve the IPs that they had last, those that they request, and those
     * that they had earlier, in this order and ahead of all other Services (behaviour 4.8).
     *
     * @param record passes one Service to {@link #record}
     */
    public void adopt(Collection<ServiceView> services, Consumer<ServiceView> record) {
        List<ServiceView> managed = services.stream().filter(this::isManaged).toList();
        managed.stream().sorted(MODIFIED_LAST).forEach(record);
        allocator.checkCertificate();
        List<ServiceView> pending = managed.stream()
                .filter(service -> service.isLoadBalancer() && service.ingress().isEmpty())
                .filter(service -> allocator.assignment(service.key()).isEmpty())
                .sorted(heldInBackupFirst().thenComparing(REQUESTS_FIRST))
                .toList();
        // An IP can be in several histories, and goes to the Service that had it last.
        for (ServiceView service : pending) {
            List<IpAddress> latest = AddressHistory.of(service, allocator);
            latest.retainAll(AddressHistory.latest(service, allocator));
            reserve(service, latest);
        }
        pending.stream().sorted(OLDEST_FIRST).forEach(service -> reserve(service, requestedIps(service)));
        pending.forEach(service -> reserve(service, AddressHistory.of(service, allocator)));
    }

    /**
     * A Service that had an IP when it was exported has the pool annotation. So has one that still waited for a missing
     * pool after an earlier restore.
     */
    private Comparator<ServiceView> heldInBackupFirst() {
        return Comparator.comparing(service -> service.annotations()
                .allocatedFrom()
                .map(pool -> allocator.hasPool(pool) ? 0 : 1)
                .orElse(2));
    }

    /**
     * Plans the Service without grace periods. Planning again after the plan was carried out gives a plan without a
     * write.
     */
    public Plan plan(ServiceView service) {
        return plan(service, Optional.empty());
    }

    /**
     * Plans the Service with grace periods. During one, the plan changes no IP, and {@link Waiting.ForGracePeriod} gives
     * its end.
     *
     * @param now monotonic nanoseconds
     */
    public Plan plan(ServiceView service, long now, SwapRole swap) {
        return plan(service, Optional.of(new DelayPlanner.GraceContext(gracePeriod, now, swap)));
    }

    private Plan plan(ServiceView service, Optional<DelayPlanner.GraceContext> grace) {
        Plan plan = new PlanningPass(allocator, service, oldConfigMap, poolProblem, grace).run();
        boolean inGracePeriod =
                plan.waiting().filter(Waiting.ForGracePeriod.class::isInstance).isPresent();
        if (plan.after().isPresent() && !inGracePeriod) {
            gracePeriod.settled(service.key());
        }
        return plan;
    }

    /**
     * Sets the legacy ConfigMap that messages mention while there is no pool.
     *
     * @return whether it changed
     */
    public boolean explainMissingPools(Optional<String> configMap) {
        boolean changed = !configMap.equals(oldConfigMap);
        oldConfigMap = configMap;
        return changed;
    }

    /** Releases the IPs of a Service that was deleted or is no longer ours. */
    public OccupancyChange forget(ServiceKey service) {
        gracePeriod.settled(service);
        return allocator.forget(service);
    }

    private void reserve(ServiceView service, List<IpAddress> known) {
        if (known.isEmpty()
                || service.clusterIps().isEmpty()
                || !(ClusterFamilies.of(service) instanceof ClusterFamilies.Known(Families families))
                || families == Families.DUAL_BUT_SINGLE_STACK) {
            return;
        }
        List<IpAddress> wanted = new ArrayList<>(known);
        if (RequestedAddresses.of(service) instanceof RequestedAddresses.Specific(List<IpAddress> requested)) {
            wanted.retainAll(requested);
        } else {
            wanted.removeIf(allocator.skipped()::hasOtherOwner);
        }
        new PreviousAddressAssigner(
                        allocator,
                        service.allocationRequest(),
                        service.annotations().addressPool(),
                        wanted)
                .reserve(families);
    }

    private static List<IpAddress> requestedIps(ServiceView service) {
        return RequestedAddresses.of(service) instanceof RequestedAddresses.Specific(List<IpAddress> addresses)
                ? addresses
                : List.of();
    }
}
