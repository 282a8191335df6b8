package dev.metallbj.controller.service;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.Refusal;
import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides about one Service at a time (behaviour 2 to 4). Pure but for the allocator, which it changes at once; on the reconciler's
 * thread.
 *
 * <p>Whenever pools have been set, {@link #adopt} must see every Service before the next {@link #plan}.
 */
public final class ServicePlanner {
    /** The order in which Services that wait at the same time are served: the oldest first, then by namespace and name. */
    public static final Comparator<ServiceView> OLDEST_FIRST =
            Comparator.comparing(ServiceView::created).thenComparing(ServiceView::key);

    /** The order in which to plan all Services: those with an address, which others must not take, before those that wait. */
    public static final Comparator<ServiceView> ASSIGNED_FIRST = Comparator.comparing(
                    (ServiceView service) -> service.ingress().isEmpty())
            .thenComparing(OLDEST_FIRST);

    /** How long the Services of a pool that is gone keep their addresses. */
    public static final Duration PATIENCE = Patience.LIMIT;

    private final Allocator allocator;
    private final String lbClass;
    // What the status said when a write was planned. As long as it says so, the write has not been seen, and the
    // allocator knows better.
    private final Map<ServiceKey, List<String>> unseenWrites = new HashMap<>();
    private final Patience patience;
    private Optional<String> oldConfigMap = Optional.empty();

    /** @param lbClass the value of {@code --lb-class}; empty = Services without a class are ours */
    public ServicePlanner(Allocator allocator, String lbClass) {
        this(allocator, lbClass, PATIENCE);
    }

    /** @param gracePeriod replaces {@link #PATIENCE} */
    ServicePlanner(Allocator allocator, String lbClass, Duration gracePeriod) {
        this.patience = new Patience(gracePeriod);
        this.allocator = allocator;
        this.lbClass = lbClass;
    }

    /**
     * Whether the Service is for us by its class; all others are left untouched, and must not be given to {@link #plan}.
     *
     * <p>The API server removes the class when a Service stops being of type LoadBalancer; it is then known by our annotation or condition.
     */
    public boolean isOurs(ServiceView service) {
        return service.loadBalancerClass().equals(lbClass)
                || !service.isLoadBalancer()
                        && (service.annotations().allocatedFrom().isPresent()
                                || service.condition().isPresent()
                                || service.state().home().isPresent());
    }

    /**
     * Enters what the statuses say, so that nobody is given an address that another Service has had all along. Where two claim one address
     * and do not share it, the older one has it, and the other loses it when it is planned.
     *
     * <p>After them come those who have none, with what they had before: they go before all who never had one (behaviour 4.8).
     */
    public void adopt(Collection<ServiceView> services) {
        patience.poolsChanged(allocator::hasPool);
        List<ServiceView> oldestFirst = new ArrayList<>();
        for (ServiceView service : services) {
            if (isOurs(service) && service.isLoadBalancer() && isToBeAdopted(service)) {
                oldestFirst.add(service);
            }
        }
        oldestFirst.sort(OLDEST_FIRST);
        oldestFirst.forEach(service -> adopt(service, service.ingress()));
        for (ServiceView service : oldestFirst) {
            // Whoever has one that is in no pool now may be given time for it, and needs no other meanwhile.
            if (service.ingress().isEmpty()) {
                reserve(service, AddressHistory.of(service, allocator));
            }
        }
    }

    private boolean isToBeAdopted(ServiceView service) {
        Optional<Assignment> assignment = allocator.assignment(service.key());
        if (assignment.isPresent()) {
            // Where one of two pools has come back, there may be more to keep.
            return !unseenWrites.containsKey(service.key())
                    && assignment.get().addresses().size() < service.ingress().size();
        }
        return !service.ingress().isEmpty()
                || service.state().history().isPresent()
                || service.state().historyAnnotation().isPresent();
    }

    /**
     * What to do about the Service as it is now, where nothing that is missing will come back. Planning again after the plan was carried out gives a plan
     * without a write.
     */
    public Plan plan(ServiceView service) {
        return plan(service, Optional.empty());
    }

    /**
     * The same, but what may only be gone for a moment is waited for: such a plan has no write, and {@link Waiting.ForReturn} says how long.
     *
     * @param now monotonic nanoseconds
     */
    public Plan plan(ServiceView service, long now) {
        return plan(service, Optional.of(new PlanningPass.Moment(patience, now)));
    }

    private Plan plan(ServiceView service, Optional<PlanningPass.Moment> moment) {
        ServiceKey key = service.key();
        Plan plan = new PlanningPass(allocator, service, oldConfigMap, moment).run(present(service));
        boolean waits =
                plan.waiting().filter(Waiting.ForReturn.class::isInstance).isPresent();
        if (plan.after().isPresent() && !waits) {
            patience.settled(key);
        }
        boolean gives = plan.after().isPresent()
                && plan.write().isPresent()
                && !plan.write().get().leavesAddresses(service);
        if (gives) {
            unseenWrites.put(key, service.ingress());
        } else {
            unseenWrites.remove(key);
        }
        return plan;
    }

    /**
     * What Services are told from now on while there is no pool.
     *
     * @param configMap a configuration that is not read any more, if there is one
     * @return whether that is news
     */
    boolean explainMissingPools(Optional<String> configMap) {
        boolean news = !configMap.equals(oldConfigMap);
        oldConfigMap = configMap;
        return news;
    }

    /** The Service was deleted, or is none of ours any more: frees what it had. The plan has no write and no events. */
    public Plan forget(ServiceKey service) {
        unseenWrites.remove(service);
        patience.settled(service);
        Optional<Assignment> freed = allocator.unassign(service);
        return new Plan(service, Optional.empty(), List.of(), Optional.empty(), freed, Optional.empty());
    }

    private void adopt(ServiceView service, List<String> ingress) {
        if (ingress.isEmpty()
                || service.clusterIps().isEmpty()
                || !(ClusterFamilies.of(service) instanceof ClusterFamilies.Known families)
                || !(AddressTexts.of(ingress) instanceof AddressTexts.Good(List<IpAddress> addresses))) {
            return; // plan() takes it away or leaves it as it is, and says why
        }
        if (!families.allow(addresses) || allocator.assign(service.applicant(), addresses) instanceof Refusal) {
            reserve(service, addresses);
        }
    }

    private void reserve(ServiceView service, List<IpAddress> known) {
        if (service.clusterIps().isEmpty()
                || !(ClusterFamilies.of(service) instanceof ClusterFamilies.Known(Families families))
                || families == Families.DUAL_BUT_SINGLE_STACK) {
            return;
        }
        List<IpAddress> wishes = new ArrayList<>(known);
        if (service.ingress().isEmpty()) {
            wishes.removeIf(address -> allocator.nodeOf(address).isPresent());
        }
        if (RequestedAddresses.of(service) instanceof RequestedAddresses.These(List<IpAddress> requested)) {
            wishes.retainAll(requested);
        }
        new KnownAddresses(allocator, service.applicant(), service.annotations().addressPool(), wishes)
                .reserve(families);
    }

    // Without this a write that the cache does not show yet would be planned anew, possibly with another address.
    private List<String> present(ServiceView service) {
        Optional<Assignment> assignment = allocator.assignment(service.key());
        if (assignment.isEmpty() || !service.ingress().equals(unseenWrites.get(service.key()))) {
            return service.ingress();
        }
        List<String> texts = new ArrayList<>();
        for (IpAddress address : assignment.get().addresses()) {
            texts.add(address.toString());
        }
        return texts;
    }
}
