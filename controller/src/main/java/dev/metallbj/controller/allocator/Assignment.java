package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import java.util.Comparator;
import java.util.List;

/**
 * The IPs that are assigned to a Service. Immutable and thread-safe.
 *
 * @param pool the name of the pool that contains all the IPs
 * @param addresses one IP, or two of different families, in the order in which they are written to the status
 * @param ports the Service's ports at the time of the assignment
 * @param sharing the Service's sharing key at the time of the assignment
 */
public record Assignment(
        ServiceKey service, String pool, List<IpAddress> addresses, List<ServicePort> ports, SharingKey sharing)
        implements Allocation, AddressUser {
    /** Returns the same assignment with its IPs in this order. */
    public Assignment sorted(Comparator<IpAddress> order) {
        return new Assignment(service, pool, addresses.stream().sorted(order).toList(), ports, sharing);
    }
}
