package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ClusterFamilies;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses.Specific;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Indexes the Services that request IPs which they do not have. Pure; used on the reconciler thread. */
final class IpRequests {
    private record Request(AllocationRequest service, List<IpAddress> ips, String pool) {}

    private final Allocator allocator;
    private final Map<ServiceKey, Request> byService = new HashMap<>();
    private final Map<IpAddress, Map<ServiceKey, Request>> byIp = new HashMap<>();

    IpRequests(Allocator allocator) {
        this.allocator = allocator;
    }

    /** Returns whether the Service's entry has changed. */
    boolean record(ServiceView service) {
        Request before = byService.get(service.key());
        forget(service.key());
        if (service.isLoadBalancer()
                && RequestedAddresses.of(service) instanceof Specific(List<IpAddress> ips)
                && !service.addresses().containsAll(ips)
                && !service.clusterIps().isEmpty()
                && ClusterFamilies.of(service) instanceof ClusterFamilies.Known(Families families)
                && families.sameAs(Families.of(ips))) {
            Request request = new Request(
                    service.allocationRequest(), ips, service.annotations().addressPool());
            byService.put(service.key(), request);
            ips.forEach(ip -> byIp.computeIfAbsent(ip, _ -> new HashMap<>()).put(service.key(), request));
        }
        return !Objects.equals(before, byService.get(service.key()));
    }

    void forget(ServiceKey service) {
        Request request = byService.remove(service);
        for (IpAddress ip : request == null ? List.<IpAddress>of() : request.ips()) {
            byIp.computeIfPresent(
                    ip, (_, others) -> others.remove(service) != null && others.isEmpty() ? null : others);
        }
    }

    /** Returns whether this Service keeps the IP from another one that could have it once those that ask to leave have left. */
    boolean isBlockedBy(ServiceKey holder, IpAddress ip) {
        return byIp.getOrDefault(ip, Map.of()).values().stream()
                .filter(request -> holders(request, ip).contains(holder))
                .filter(request -> request.ips().stream()
                        .allMatch(each -> holders(request, each).stream().allMatch(other -> asksForOther(other, each))))
                .anyMatch(request -> allocator
                        .allowedPoolOf(request.service(), request.ips())
                        .filter(pool ->
                                request.pool().isEmpty() || request.pool().equals(pool))
                        .isPresent());
    }

    private List<ServiceKey> holders(Request request, IpAddress ip) {
        return allocator.conflictingServices(request.service(), List.of(ip));
    }

    /** Returns whether the Service requests IPs, but not this one. */
    boolean asksForOther(ServiceKey service, IpAddress ip) {
        Request request = byService.get(service);
        return request != null && !request.ips().contains(ip);
    }
}
