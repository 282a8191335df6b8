package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import java.util.Comparator;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The IPs of one pool and family that are shared under one key, in the pool's assignment order.
 *
 * <p>The search for free ports starts at the lowest IP, so it is O(n) in the IPs on which a port or backend conflicts. In practice
 * there are few, because an IP can hold as many Services as there are ports.
 */
final class SharingGroup {
    private static final Comparator<AddressUse> ORDER = (a, b) -> {
        int byEntry = Integer.compare(entryOf(a), entryOf(b));
        return byEntry != 0 ? byEntry : a.address().compareTo(b.address());
    };

    private final TreeSet<AddressUse> uses = new TreeSet<>(ORDER);

    void add(AddressUse use) {
        uses.add(use);
    }

    void remove(AddressUse use) {
        uses.remove(use);
    }

    boolean isEmpty() {
        return uses.isEmpty();
    }

    /**
     * Returns the first IP that a Service with this key and these ports may join, or null.
     *
     * @param limit considers only IPs before this one, which is in {@code limitRange}; null for no limit
     */
    @Nullable
    AddressUse first(
            AllocationRequest request,
            Predicate<IpAddress> mayJoin,
            @Nullable PoolRange limitRange,
            @Nullable IpAddress limit) {
        for (AddressUse use : uses) {
            if (limitRange != null && limit != null && !isBefore(use, limitRange, limit)) {
                return null;
            }
            if (use.admits(request) && mayJoin.test(use.address())) {
                return use;
            }
        }
        return null;
    }

    /** Returns what prevents the Service from joining the lowest IP with a compatible backend, or else the lowest. */
    @Nullable
    AllocationError conflict(AllocationRequest request) {
        for (AddressUse use : uses) {
            if (use.conflictingKey(request) == null) {
                return use.findConflict(request);
            }
        }
        return uses.isEmpty() ? null : uses.first().findConflict(request);
    }

    private static int entryOf(AddressUse use) {
        return Objects.requireNonNull(use.range()).index();
    }

    private static boolean isBefore(AddressUse use, PoolRange range, IpAddress address) {
        int index = entryOf(use);
        return index < range.index() || index == range.index() && use.address().compareTo(address) < 0;
    }
}
