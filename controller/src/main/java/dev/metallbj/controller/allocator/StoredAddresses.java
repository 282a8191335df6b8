package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * The IPs that one stored revision of a Service occupies, whatever is planned for it.
 *
 * @param listed the IPs in its status
 * @param disputed those of them on which it caused a conflict, and which it must leave unless the conflict ends
 * @param sent the IPs of a write that may have replaced this revision
 */
record StoredAddresses(
        ServiceKey service,
        List<ServicePort> ports,
        SharingKey sharing,
        List<IpAddress> listed,
        List<IpAddress> disputed,
        List<IpAddress> sent)
        implements AddressUser {

    /** Returns each occupied IP once. */
    List<IpAddress> addresses() {
        return Stream.concat(listed.stream(), sent.stream()).distinct().toList();
    }

    /** Returns whether the Service keeps this IP in a conflict with another Service. */
    boolean holds(IpAddress address) {
        return listed.contains(address) && !disputed.contains(address);
    }

    /** Returns whether the Service still has these ports and this sharing key. */
    boolean matches(AllocationRequest request) {
        return ports.equals(request.ports()) && sharing.equals(request.sharing());
    }

    StoredAddresses withDisputed(List<IpAddress> addresses) {
        return new StoredAddresses(service, ports, sharing, listed, List.copyOf(addresses), sent);
    }
}
