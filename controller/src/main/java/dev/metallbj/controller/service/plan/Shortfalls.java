package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.AllocationError;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.service.plan.Selection.Lack;
import dev.metallbj.controller.service.plan.Selection.Shortfall;
import dev.metallbj.controller.service.request.PendingReason;
import java.util.Optional;

/** Explains to a Service why it gets no IP. An invalid pool is the cause only if its correction could help. Pure. */
final class Shortfalls {
    private Shortfalls() {}

    static Shortfall of(AllocationError failure, AllocationRequest request, PoolContext pools, Allocator allocator) {
        boolean mayDependOnInvalidPool = pools.problem().isPresent()
                && switch (failure) {
                    case AllocationError.InvalidPoolFirst _, AllocationError.NotInAnyPool _ -> true;
                    case AllocationError.UnknownPool unknown -> pools.invalid().contains(unknown.pool());
                    case AllocationError.Exhausted full ->
                        full.isRequested()
                                ? pools.invalid()
                                        .contains(full.pools().getFirst().pool())
                                : pools.invalid().stream()
                                        .anyMatch(name -> !allocator.invalidPoolExcludes(name, request));
                    default -> false;
                };
        if (!mayDependOnInvalidPool) {
            return new Shortfall(Lack.UNMET, reason(failure), failure.message());
        }
        // A pool that is stored is not unknown to the user.
        return invalidPools(pools, failure instanceof AllocationError.UnknownPool ? "" : failure.message());
    }

    /** @param oldConfigMap the legacy ConfigMap to mention, if there is one */
    static Shortfall noPools(PoolContext pools, Optional<String> oldConfigMap) {
        return pools.problem().isPresent()
                ? invalidPools(pools, "")
                : new Shortfall(Lack.UNMET, PendingReason.NO_POOLS, PlanMessages.noPools(oldConfigMap));
    }

    /** @param failure why the valid pools have no IP for the Service; may be empty */
    static Shortfall invalidPools(PoolContext pools, String failure) {
        return new Shortfall(
                Lack.UNMET,
                PendingReason.INVALID_CONFIGURATION,
                PlanMessages.invalidPools(pools.problem().orElseThrow(), failure));
    }

    private static PendingReason reason(AllocationError failure) {
        return switch (failure) {
            case AllocationError.InvalidPoolFirst _ -> PendingReason.INVALID_CONFIGURATION;
            case AllocationError.FormerPoolFirst _ -> PendingReason.POOL_CHANGED;
            case AllocationError.NotInAnyPool _, AllocationError.PoolNotForThisService _, AllocationError.Skipped _ ->
                PendingReason.NOT_ALLOWED;
            case AllocationError.UnknownPool _ -> PendingReason.UNKNOWN_POOL;
            case AllocationError.AddressInUse _, AllocationError.PortInUse _ -> PendingReason.ADDRESS_IN_USE;
            case AllocationError.MoreThanTwo _, AllocationError.SameFamily _, AllocationError.WrongFamily _ ->
                PendingReason.INVALID;
            case AllocationError.Exhausted full ->
                full.anyTried() ? PendingReason.EXHAUSTED : PendingReason.NOT_ALLOWED;
        };
    }
}
