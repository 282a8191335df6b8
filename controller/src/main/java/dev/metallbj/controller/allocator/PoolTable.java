package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Pool;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Indexes the pools of one configuration by name, by IP, and in the order in which they are tried. */
final class PoolTable {
    private static final Comparator<AllocatorPool> BY_NAME = Comparator.comparing(AllocatorPool::name);

    /**
     * Orders pools with a {@code serviceAllocation} by priority, with no priority last. At equal priority, pools that
     * are bound to namespaces come first, and each group is ordered by name. Without a priority, the unbound pools come
     * first, in reverse name order. This is the result of MetalLB's sort, and IPs must not move when one controller
     * replaces the other (behaviour 4.3).
     */
    private static final Comparator<AllocatorPool> BY_PRIORITY = (a, b) -> {
        int priorityA = a.priority();
        int priorityB = b.priority();
        if (priorityA != priorityB) {
            return priorityA == 0 ? 1 : priorityB == 0 ? -1 : Integer.compare(priorityA, priorityB);
        }
        boolean hasPriority = priorityA != 0;
        if (a.boundToNamespaces() != b.boundToNamespaces()) {
            return a.boundToNamespaces() == hasPriority ? -1 : 1;
        }
        return hasPriority || a.boundToNamespaces() ? BY_NAME.compare(a, b) : BY_NAME.compare(b, a);
    };

    private final TreeMap<String, AllocatorPool> byName = new TreeMap<>();
    // The ranges by first address. Each family has its own map, because IPv4 addresses lie numerically inside ::/0.
    private final TreeMap<IpAddress, PoolRange> v4 = new TreeMap<>();
    private final TreeMap<IpAddress, PoolRange> v6 = new TreeMap<>();
    private final List<AllocatorPool> pinned = new ArrayList<>();
    private final List<AllocatorPool> plain = new ArrayList<>();

    PoolTable(Collection<Pool> pools, Map<String, Map<String, String>> namespaces) {
        for (Pool pool : pools) {
            Set<String> reservedFor = AllocatorPool.namespacesOf(pool, namespaces);
            AllocatorPool entry = new AllocatorPool(pool, reservedFor);
            byName.put(pool.name(), entry);
            (pool.serviceAllocation().isPresent() ? pinned : plain).add(entry);
            for (IpFamily family : IpFamily.values()) {
                for (PoolRange range : entry.of(family).ranges()) {
                    of(family).put(range.range().first(), range);
                }
            }
        }
        pinned.sort(BY_PRIORITY);
        plain.sort(BY_NAME);
    }

    @Nullable
    AllocatorPool byName(String name) {
        return byName.get(name);
    }

    /** Returns the sorted names of all pools. */
    List<String> names() {
        return List.copyOf(byName.keySet());
    }

    Collection<AllocatorPool> byName() {
        return byName.values();
    }

    /** Returns the pools with a {@code serviceAllocation}, in the order in which they are tried. */
    List<AllocatorPool> pinned() {
        return pinned;
    }

    /** Returns the pools without a {@code serviceAllocation}, which are tried last. */
    List<AllocatorPool> plain() {
        return plain;
    }

    /** Returns the range that may assign this IP, or null. */
    @Nullable
    PoolRange rangeOf(IpAddress address) {
        Map.Entry<IpAddress, PoolRange> below = of(address.family()).floorEntry(address);
        if (below == null || !below.getValue().contains(address)) {
            return null;
        }
        PoolRange range = below.getValue();
        boolean avoided =
                address.confusesBuggyDevices() && range.owner().pool().pool().avoidBuggyIps();
        return avoided ? null : range;
    }

    /** Returns the pool that contains the IP, for error messages. */
    AllocationError.AddressLocation locate(IpAddress address) {
        Map.Entry<IpAddress, PoolRange> below = of(address.family()).floorEntry(address);
        if (below == null || !below.getValue().contains(address)) {
            return new AllocationError.AddressLocation(address, Optional.empty(), false);
        }
        String pool = below.getValue().owner().pool().name();
        return new AllocationError.AddressLocation(address, Optional.of(pool), rangeOf(address) == null);
    }

    /** Returns the pool that may assign all these IPs, or null. */
    @Nullable
    AllocatorPool poolOf(List<IpAddress> addresses) {
        AllocatorPool pool = null;
        for (IpAddress address : addresses) {
            PoolRange range = rangeOf(address);
            if (range == null || pool != null && pool != range.owner().pool()) {
                return null;
            }
            pool = range.owner().pool();
        }
        return pool;
    }

    /** Returns whether the other table has the same pools, reserved for the same namespaces. */
    boolean isEquivalentTo(PoolTable other) {
        if (byName.size() != other.byName.size()) {
            return false;
        }
        for (AllocatorPool pool : byName.values()) {
            AllocatorPool counterpart = other.byName(pool.name());
            if (counterpart == null
                    || !counterpart.pool().equals(pool.pool())
                    || !counterpart.namespaces().equals(pool.namespaces())) {
                return false;
            }
        }
        return true;
    }

    private NavigableMap<IpAddress, PoolRange> of(IpFamily family) {
        return family == IpFamily.IPV4 ? v4 : v6;
    }
}
