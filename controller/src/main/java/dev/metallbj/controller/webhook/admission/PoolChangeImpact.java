package dev.metallbj.controller.webhook.admission;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the Services that would lose an IP through a change to one pool, by running the real planner with the new pools
 * and a temporary allocator. Pure.
 *
 * <p>Only Services with an IP in that pool can lose one, and the result depends only on the other Services that share
 * the IP. The cost is therefore proportional to the affected Services, at about 1 KiB of temporary memory each.
 */
final class PoolChangeImpact {
    /**
     * A Service and the IPs that it would lose, of which there is at least one.
     *
     * @param isRequested whether it requests one of them, or a pool that would no longer exist, and so gets no other
     */
    record LostIps(ServiceKey service, List<IpAddress> addresses, boolean isRequested) {}

    private final Optional<Pool> before;
    private final Optional<Pool> after;

    /**
     * Describes a change.
     *
     * @param before the current pool, or empty if it is invalid, in which case any Service may be affected
     * @param after the new pool, or empty if it is deleted
     */
    PoolChangeImpact(Optional<Pool> before, Optional<Pool> after) {
        this.before = before;
        this.after = after;
    }

    /** Returns the Services that the change may affect, without keeping the others in memory. */
    List<Service> affected(Collection<Service> services) {
        if (before.isPresent() && before.equals(after)) {
            return List.of();
        }
        List<Service> affected = new ArrayList<>();
        for (Service service : services) {
            if (isAffected(service)) {
                affected.add(service);
            }
        }
        return affected;
    }

    /**
     * Returns the affected Services that would lose an IP, sorted by namespace and name.
     *
     * @param config all pools after the change
     * @param namespaces the labels of each namespace
     */
    static List<LostIps> find(
            List<Service> affected, String lbClass, Config config, Map<String, Map<String, String>> namespaces) {
        Allocator allocator = new Allocator();
        allocator.setPools(config.pools(), namespaces);
        ServicePlanner planner = new ServicePlanner(allocator, lbClass, Duration.ZERO);
        List<ServiceView> ours = new ArrayList<>(affected.size());
        for (Service service : affected) {
            ServiceView view = ServiceViews.of(service);
            if (view.isLoadBalancer() && planner.isManaged(view)) {
                ours.add(view);
            }
        }
        List<LostIps> moving = new ArrayList<>();
        for (ServiceView service : planner.adopt(ours, view -> planner.record(view, List.of()), 0)) {
            List<IpAddress> lost = lost(service, planner.plan(service, 0).after());
            if (!lost.isEmpty()) {
                moving.add(new LostIps(service.key(), lost, isRequested(service, lost, config)));
            }
        }
        moving.sort(Comparator.comparing(LostIps::service));
        return moving;
    }

    private static boolean isRequested(ServiceView service, List<IpAddress> lost, Config config) {
        String pool = service.annotations().addressPool();
        return (!pool.isEmpty() && config.pool(pool).isEmpty())
                || (RequestedAddresses.of(service) instanceof RequestedAddresses.Specific(List<IpAddress> requested)
                        && !Collections.disjoint(requested, lost));
    }

    private static List<IpAddress> lost(ServiceView service, Optional<Assignment> kept) {
        List<IpAddress> lost = new ArrayList<>(service.addresses());
        kept.ifPresent(assignment -> lost.removeAll(assignment.addresses()));
        return lost;
    }

    private boolean isAffected(Service service) {
        for (LoadBalancerIngress entry : service.getStatus().loadBalancer().ingress()) {
            Optional<IpAddress> address = IpAddress.tryParse(entry.ip());
            if (address.isPresent() && isAffected(address.get())) {
                return true;
            }
        }
        return false;
    }

    private boolean isAffected(IpAddress address) {
        if (before.isPresent() && !before.get().contains(address)) {
            return false;
        }
        boolean stays = before.isPresent()
                && after.isPresent()
                && after.get().contains(address)
                && after.get().serviceAllocation().equals(before.get().serviceAllocation());
        return !stays;
    }
}
