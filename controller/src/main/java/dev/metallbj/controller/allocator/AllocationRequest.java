package dev.metallbj.controller.allocator;

import java.util.List;
import java.util.Map;

/**
 * The properties of a Service that the allocator needs.
 *
 * @param labels the Service's labels, for {@code serviceAllocation.serviceSelectors}
 * @param ports the Service's ports, without duplicates
 * @param sharing what another Service must match to share the IP
 */
public record AllocationRequest(
        ServiceKey service, Map<String, String> labels, List<ServicePort> ports, SharingKey sharing) {
    public AllocationRequest {
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
    }
}
