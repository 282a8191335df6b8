package dev.metallbj.controller.allocator;

import dev.metallbj.config.ServiceAllocation;
import java.util.Comparator;

/** The order in which pools are tried for a Service that requests none (behaviour 4.3). */
final class PoolOrder {
    /** For pools without a {@code serviceAllocation}: by name. */
    static final Comparator<AllocatorPool> PLAIN = Comparator.comparing(AllocatorPool::name);

    /**
     * Orders pools with a {@code serviceAllocation} by priority, with no priority last. At equal priority, pools that
     * are bound to namespaces come first, and each group is ordered by name. Without a priority, the unbound pools come
     * first, in reverse name order. This is the result of MetalLB's sort, and IPs must not move when one controller
     * replaces the other.
     */
    static final Comparator<AllocatorPool> PINNED = (a, b) -> {
        int priorityA = priority(a);
        int priorityB = priority(b);
        if (priorityA != priorityB) {
            return priorityA == 0 ? 1 : priorityB == 0 ? -1 : Integer.compare(priorityA, priorityB);
        }
        boolean prioritised = priorityA != 0;
        if (a.boundToNamespaces() != b.boundToNamespaces()) {
            return a.boundToNamespaces() == prioritised ? -1 : 1;
        }
        return prioritised || a.boundToNamespaces() ? PLAIN.compare(a, b) : PLAIN.compare(b, a);
    };

    private PoolOrder() {}

    private static int priority(AllocatorPool pool) {
        return pool.pool().serviceAllocation().map(ServiceAllocation::priority).orElse(0);
    }
}
