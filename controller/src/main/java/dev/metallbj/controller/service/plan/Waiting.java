package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationError;
import dev.metallbj.controller.allocator.AllocationError.PoolObstacle;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.service.request.PendingReason;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What must change, other than the Service itself, before planning it again can give another result. */
public sealed interface Waiting {
    /** Returns why the Service lacks something that it requests. */
    PendingReason reason();

    /**
     * Waits for an IP in one of these pools.
     *
     * @param pools the pools that were tried and are full
     * @param families the families that it needs from one of them
     * @param shares whether it has a sharing key, so that a free port or a changed key may be enough
     * @param hasOne whether it has an IP and lacks only the other family
     */
    record ForPools(Set<String> pools, Families families, boolean shares, boolean hasOne) implements Waiting {
        @Override
        public PendingReason reason() {
            return hasOne ? PendingReason.SECOND_FAMILY_MISSING : PendingReason.EXHAUSTED;
        }
    }

    /** Waits for exactly these IPs, which other Services use. */
    record ForAddresses(List<IpAddress> addresses) implements Waiting {
        @Override
        public PendingReason reason() {
            return PendingReason.ADDRESS_IN_USE;
        }
    }

    /**
     * Waits for the end of a grace period, because a pool is missing or the Services that share its IP have changed.
     *
     * @param shared the IPs whose release can end the wait earlier; may be empty
     * @param until when to plan it again, in monotonic nanoseconds
     */
    record ForGracePeriod(List<IpAddress> shared, long until) implements Waiting {
        @Override
        public PendingReason reason() {
            return shared.isEmpty() ? PendingReason.NOT_ALLOWED : PendingReason.ADDRESS_IN_USE;
        }
    }

    /** Waits for a change of pools or namespaces. */
    record ForConfiguration(PendingReason reason) implements Waiting {}

    /** Waits for the correction of an invalid pool, or for a free IP in any pool that comes before it. */
    record ForInvalidPool() implements Waiting {
        @Override
        public PendingReason reason() {
            return PendingReason.INVALID_CONFIGURATION;
        }
    }

    /** Waits for a user to correct the Service. */
    record ForCorrection() implements Waiting {
        @Override
        public PendingReason reason() {
            return PendingReason.INVALID;
        }
    }

    /**
     * Returns what a Service waits for after this allocation failure.
     *
     * @param requested the IPs that it requests; may be empty
     */
    static Waiting after(AllocationError failure, List<IpAddress> requested, Families families, boolean shares) {
        return switch (failure) {
            case AllocationError.InvalidPoolFirst _ -> new ForInvalidPool();
            case AllocationError.NotInAnyPool _, AllocationError.PoolNotForThisService _, AllocationError.Skipped _ ->
                new ForConfiguration(PendingReason.NOT_ALLOWED);
            case AllocationError.UnknownPool _ -> new ForConfiguration(PendingReason.UNKNOWN_POOL);
            case AllocationError.AddressInUse _, AllocationError.PortInUse _ -> new ForAddresses(requested);
            case AllocationError.MoreThanTwo _, AllocationError.SameFamily _, AllocationError.WrongFamily _ ->
                new ForCorrection();
            case AllocationError.Exhausted exhausted -> {
                Set<String> full = fullPools(exhausted);
                yield full.isEmpty()
                        ? new ForConfiguration(withoutFullPool(exhausted))
                        : new ForPools(full, families, shares, false);
            }
        };
    }

    private static PendingReason withoutFullPool(AllocationError.Exhausted exhausted) {
        return exhausted.anyTried() ? PendingReason.EXHAUSTED : PendingReason.NOT_ALLOWED;
    }

    private static Set<String> fullPools(AllocationError.Exhausted exhausted) {
        return exhausted.pools().stream()
                .filter(reason -> reason.obstacle() == PoolObstacle.FULL)
                .map(AllocationError.PoolReason::pool)
                .collect(Collectors.toSet());
    }
}
