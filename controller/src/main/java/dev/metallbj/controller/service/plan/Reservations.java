package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.service.request.ClusterFamilies;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses.Specific;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Lets pending Services reserve particular IPs after a pool change, so that a Service that can use any IP does not take
 * one first (behaviour 4.8). A reservation lasts until the Service is planned.
 */
final class Reservations {
    private Reservations() {}

    /**
     * Reserves the IPs that the Services had last, and then those that they request.
     *
     * @param services in the order in which they are served
     */
    static void make(Collection<ServiceView> services, Allocator allocator) {
        List<ServiceView> pending = services.stream()
                .filter(service -> service.isLoadBalancer() && service.ingress().isEmpty())
                .filter(service -> allocator.assignment(service.key()).isEmpty())
                .toList();
        List<ServiceView> heldFirst =
                pending.stream().sorted(heldInBackupFirst(allocator)).toList();
        // An IP can be in several histories, and goes to the Service that had it last.
        for (ServiceView service : heldFirst) {
            List<IpAddress> latest = AddressHistory.of(service, allocator);
            latest.retainAll(AddressHistory.latest(service, allocator));
            reserve(service, latest, allocator);
        }
        for (ServiceView service : pending) {
            if (RequestedAddresses.of(service) instanceof Specific(List<IpAddress> requested)) {
                reserve(service, requested, allocator);
            }
        }
    }

    /**
     * A Service that had an IP when it was exported has the pool annotation. So has one that still waited for a missing
     * pool after an earlier restore.
     */
    private static Comparator<ServiceView> heldInBackupFirst(Allocator allocator) {
        return Comparator.comparing(service -> service.annotations()
                .allocatedFrom()
                .map(pool -> allocator.hasPool(pool) ? 0 : 1)
                .orElse(2));
    }

    private static void reserve(ServiceView service, List<IpAddress> known, Allocator allocator) {
        if (known.isEmpty()
                || service.clusterIps().isEmpty()
                || !(ClusterFamilies.of(service) instanceof ClusterFamilies.Known(Families families))
                || families == Families.DUAL_BUT_SINGLE_STACK) {
            return;
        }
        List<IpAddress> wanted = new ArrayList<>(known);
        if (RequestedAddresses.of(service) instanceof Specific(List<IpAddress> requested)) {
            wanted.retainAll(requested);
        }
        new PreviousIps(
                        allocator,
                        service.allocationRequest(),
                        service.annotations().addressPool(),
                        wanted)
                .findOnlyPrevious(families)
                .ifPresent(allocator::assign);
    }
}
