package dev.metallbj.controller.service.request;

import dev.metallbj.controller.allocator.ServicePort;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Converts and deduplicates port lists. The allocator keeps one for each Service with an IP, and thousands of Services
 * use the same ports, so recent lists are cached. Any thread.
 */
final class PortLists {

    /** Must be a power of two. Lists that hash to the same slot replace each other. */
    private static final int CACHE_SIZE = 64;

    // Races are harmless: the lists are immutable, and a stale read only creates a second copy.
    private static final List<ServicePort>[] CACHE = createCache();

    private PortLists() {}

    /** Returns the ports without duplicates, in their original order. */
    static List<ServicePort> of(List<dev.metallbj.runtime.kubernetes.model.ServicePort> ports) {
        Set<ServicePort> distinct = new LinkedHashSet<>();
        ports.forEach(port -> distinct.add(new ServicePort(port.protocol(), port.port())));
        List<ServicePort> list = List.copyOf(distinct);
        int hash = list.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (CACHE_SIZE - 1);
        List<ServicePort> cached = CACHE[slot];
        if (list.equals(cached)) {
            return cached;
        }
        CACHE[slot] = list;
        return list;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // there are no arrays of List<ServicePort>
    private static List<ServicePort>[] createCache() {
        List[] slots = new List[CACHE_SIZE];
        Arrays.fill(slots, List.of());
        return slots;
    }
}
