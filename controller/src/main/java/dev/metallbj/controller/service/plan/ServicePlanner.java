package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationError;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ClusterFamilies;
import dev.metallbj.controller.service.request.ParsedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans one Service at a time (behaviour 2 to 4). Pure, except that it changes the allocator at once; used on the
 * reconciler thread.
 *
 * <p>After every pool change, {@link #adopt} must see all Services before the next {@link #plan}.
 */
public final class ServicePlanner {
    /** The order in which pending Services are served: the oldest first, then by namespace and name. */
    public static final Comparator<ServiceView> OLDEST_FIRST =
            Comparator.comparing(ServiceView::created).thenComparing(ServiceView::key);

    /** The order in which all Services are planned: those with an IP first, so that pending Services cannot take it. */
    public static final Comparator<ServiceView> ASSIGNED_FIRST = Comparator.comparing(
                    (ServiceView service) -> service.ingress().isEmpty())
            .thenComparing(OLDEST_FIRST);

    /** Only a Service that had an IP when it was exported has the pool annotation. */
    private static final Comparator<ServiceView> HELD_IN_BACKUP_FIRST = Comparator.comparing(
            service -> service.annotations().allocatedFrom().isEmpty());

    /** How long the Services of a deleted pool keep their IPs. */
    public static final Duration GRACE_PERIOD = ReassignmentGracePeriod.DEFAULT_DURATION;

    private final Allocator allocator;
    private final String lbClass;
    // The IPs in the status when a write was planned. While the status still lists them, the cache does not show the
    // write yet, and the allocator is authoritative.
    private final Map<ServiceKey, List<String>> unseenWrites = new HashMap<>();
    private final ReassignmentGracePeriod gracePeriod;
    private Optional<String> oldConfigMap = Optional.empty();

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
     * @param now monotonic nanoseconds
     */
    public void poolsChanged(long now) {
        gracePeriod.poolsChanged(allocator.poolNames(), now);
    }

    /**
     * Enters the IPs from the statuses into the allocator, so that none is assigned twice. If two Services claim an IP
     * that they cannot share, the older one keeps it, and the other loses it when it is planned.
     *
     * <p>Pending Services then reserve their previous IPs, ahead of Services that never had one (behaviour 4.8).
     */
    public void adopt(Collection<ServiceView> services) {
        List<ServiceView> oldestFirst = new ArrayList<>();
        for (ServiceView service : services) {
            if (isManaged(service) && service.isLoadBalancer() && needsAdoption(service)) {
                oldestFirst.add(service);
            }
        }
        oldestFirst.sort(OLDEST_FIRST);
        oldestFirst.forEach(service -> adopt(service, service.ingress()));
        // A Service whose IP is in no pool may get a grace period, and needs no other IP during it.
        List<ServiceView> pending = oldestFirst.stream()
                .filter(service -> service.ingress().isEmpty())
                .sorted(HELD_IN_BACKUP_FIRST)
                .toList();
        // An IP can be in several histories, and goes to the Service that had it last.
        for (ServiceView service : pending) {
            List<IpAddress> latest = AddressHistory.of(service, allocator);
            latest.retainAll(AddressHistory.latest(service, allocator));
            reserve(service, latest);
        }
        pending.forEach(service -> reserve(service, AddressHistory.of(service, allocator)));
    }

    private boolean needsAdoption(ServiceView service) {
        Optional<Assignment> assignment = allocator.assignment(service.key());
        if (assignment.isPresent()) {
            // If one of two pools has returned, the Service may be able to keep another IP.
            return !unseenWrites.containsKey(service.key())
                    && assignment.get().addresses().size() < service.ingress().size();
        }
        return !service.ingress().isEmpty()
                || service.state().history().isPresent()
                || service.state().historyAnnotation().isPresent();
    }

    /**
     * Plans the Service without grace periods. Planning again after the plan was carried out gives a plan without a
     * write.
     */
    public Plan plan(ServiceView service) {
        return plan(service, Optional.empty());
    }

    /**
     * Plans the Service with grace periods. During one, the plan has no write, and {@link Waiting.ForGracePeriod} gives
     * its end.
     *
     * @param now monotonic nanoseconds
     */
    public Plan plan(ServiceView service, long now) {
        return plan(service, Optional.of(new PlanningPass.GraceContext(gracePeriod, now)));
    }

    private Plan plan(ServiceView service, Optional<PlanningPass.GraceContext> moment) {
        ServiceKey key = service.key();
        Plan plan = new PlanningPass(allocator, service, oldConfigMap, moment).run(currentIps(service));
        boolean inGracePeriod =
                plan.waiting().filter(Waiting.ForGracePeriod.class::isInstance).isPresent();
        if (plan.after().isPresent() && !inGracePeriod) {
            gracePeriod.settled(key);
        }
        boolean assignsIps = plan.after().isPresent()
                && plan.write().isPresent()
                && !plan.write().get().leavesAddresses(service);
        if (assignsIps) {
            unseenWrites.put(key, service.ingress());
        } else {
            unseenWrites.remove(key);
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

    /** Releases the IPs of a Service that was deleted or is no longer ours. The plan has no write and no Events. */
    public Plan forget(ServiceKey service) {
        unseenWrites.remove(service);
        gracePeriod.settled(service);
        Optional<Assignment> freed = allocator.unassign(service);
        return new Plan(service, Optional.empty(), List.of(), Optional.empty(), freed, Optional.empty());
    }

    private void adopt(ServiceView service, List<String> ingress) {
        if (ingress.isEmpty()
                || service.clusterIps().isEmpty()
                || !(ClusterFamilies.of(service) instanceof ClusterFamilies.Known families)
                || !(ParsedAddresses.of(ingress) instanceof ParsedAddresses.Parsed(List<IpAddress> addresses))) {
            return; // plan() handles such a Service and reports the reason.
        }
        if (!families.allow(addresses)
                || allocator.assign(service.allocationRequest(), addresses) instanceof AllocationError) {
            reserve(service, addresses);
        }
    }

    private void reserve(ServiceView service, List<IpAddress> known) {
        if (service.clusterIps().isEmpty()
                || !(ClusterFamilies.of(service) instanceof ClusterFamilies.Known(Families families))
                || families == Families.DUAL_BUT_SINGLE_STACK) {
            return;
        }
        List<IpAddress> wanted = new ArrayList<>(known);
        if (service.ingress().isEmpty()) {
            wanted.removeIf(address -> allocator.nodeOf(address).isPresent());
        }
        if (RequestedAddresses.of(service) instanceof RequestedAddresses.Specific(List<IpAddress> requested)) {
            wanted.retainAll(requested);
        }
        new PreviousAddressAssigner(
                        allocator,
                        service.allocationRequest(),
                        service.annotations().addressPool(),
                        wanted)
                .reserve(families);
    }

    // Without this, a write that the cache does not show yet would be planned again, possibly with another IP.
    private List<String> currentIps(ServiceView service) {
        Optional<Assignment> assignment = allocator.assignment(service.key());
        if (assignment.isEmpty() || !service.ingress().equals(unseenWrites.get(service.key()))) {
            return service.ingress();
        }
        return assignment.get().addresses().stream().map(IpAddress::toString).toList();
    }
}
