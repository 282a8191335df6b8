package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocation;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the previous IPs that a Service can have, each independently (behaviour 4.2). Changes nothing. */
final class PreviousIps {
    private final Allocator allocator;
    private final AllocationRequest request;
    private final String pool;
    private final Collection<IpAddress> previous;

    /**
     * Prepares the search.
     *
     * @param pool the pool that the Service requests; empty for any
     * @param previous the previous IPs, in the order in which they are tried
     */
    PreviousIps(Allocator allocator, AllocationRequest request, String pool, Collection<IpAddress> previous) {
        this.allocator = allocator;
        this.request = request;
        this.pool = pool;
        this.previous = previous;
    }

    /**
     * Finds IPs for these families, of which at least the first is a previous one.
     *
     * @param current the Service's current IPs. A Service that only prefers two keeps one of these instead of getting
     *     two others
     * @param isOpen whether the Service may get a new IP from the pool of this one
     */
    Optional<Assignment> find(Families families, List<IpAddress> current, Predicate<IpAddress> isOpen) {
        if (!families.wantsBoth()) {
            return findOne(families);
        }
        Optional<Assignment> kept = families.preferDual() ? findOne(families, current) : Optional.empty();
        if (kept.isPresent()) {
            return addSecondFamily(kept.get()).ifAssigned().or(() -> kept);
        }
        return previous.stream()
                .flatMap(first -> check(first)
                        .flatMap(
                                one -> isOpen.test(first) ? addSecondFamily(one).ifAssigned() : addPreviousSecond(one))
                        .stream())
                .findFirst()
                .map(both -> both.sorted(Comparator.comparing(ip -> !ip.isV4())))
                .or(() -> families.preferDual() ? findOne(families) : Optional.empty());
    }

    /** Finds as many previous IPs as the Service may have, and no new ones. */
    Optional<Assignment> findOnlyPrevious(Families families) {
        return findOne(families)
                .map(one -> families.wantsBoth() ? addPreviousSecond(one).orElse(one) : one);
    }

    /** Finds only the first previous IP that the Service may have. */
    Optional<Assignment> findOne(Families families) {
        return findOne(families, previous);
    }

    private Optional<Assignment> findOne(Families families, Collection<IpAddress> addresses) {
        return addresses.stream()
                .filter(address -> families.wants(address.family()))
                .flatMap(address -> check(address).stream())
                .findFirst();
    }

    /** Adds an IP of the other family from the same pool: a previous one if possible, and otherwise a free one. */
    Allocation addSecondFamily(Assignment one) {
        Optional<Assignment> both = addPreviousSecond(one);
        return both.isPresent()
                ? both.get()
                : allocator.findSecondFamily(request, one.addresses().getFirst(), one.pool());
    }

    private Optional<Assignment> addPreviousSecond(Assignment one) {
        IpAddress first = one.addresses().getFirst();
        return previous.stream()
                .filter(other -> other.family() != first.family())
                .flatMap(other -> allocator.check(request, List.of(first, other)).ifAssigned().stream())
                .findFirst();
    }

    private Optional<Assignment> check(IpAddress address) {
        return allocator
                .check(request, List.of(address))
                .ifAssigned()
                .filter(one -> pool.isEmpty() || pool.equals(one.pool()));
    }
}
