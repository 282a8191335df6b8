package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Indexes the IPs in the statuses of Services that have another {@code loadBalancerClass}. */
final class UnmanagedAddresses {
    private final Map<ServiceKey, List<IpAddress>> byService = new HashMap<>();
    private final Map<IpAddress, NavigableSet<ServiceKey>> byAddress = new HashMap<>();

    /** Replaces the IPs of a Service, and returns those that it no longer has. */
    List<IpAddress> set(ServiceKey service, List<IpAddress> addresses) {
        List<IpAddress> released = new ArrayList<>(of(service));
        for (IpAddress address : released) {
            byAddress.computeIfPresent(address, (_, users) -> users.remove(service) && users.isEmpty() ? null : users);
        }
        for (IpAddress address : addresses) {
            byAddress.computeIfAbsent(address, _ -> new TreeSet<>()).add(service);
        }
        byService.compute(service, (_, _) -> addresses.isEmpty() ? null : addresses);
        released.removeAll(addresses);
        return released;
    }

    List<IpAddress> of(ServiceKey service) {
        return byService.getOrDefault(service, List.of());
    }

    Set<ServiceKey> services() {
        return Set.copyOf(byService.keySet());
    }

    /** Returns a view of all IPs. */
    Set<IpAddress> addresses() {
        return byAddress.keySet();
    }

    Optional<ServiceKey> serviceOf(IpAddress address) {
        return Optional.ofNullable(byAddress.get(address)).map(NavigableSet::first);
    }
}
