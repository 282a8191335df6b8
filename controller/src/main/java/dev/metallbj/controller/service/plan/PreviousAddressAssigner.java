package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocation;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gives a Service its previous IPs back, each independently and subject to the allocator's usual rules (behaviour 4.2).
 * It can change the allocator even if it finds no complete result.
 */
final class PreviousAddressAssigner {
    private final Allocator allocator;
    private final AllocationRequest request;
    private final String pool;
    private final List<IpAddress> previous;

    /**
     * Prepares the attempt.
     *
     * @param pool the pool that the Service requests; empty for any
     * @param previous the previous IPs, in the order in which they are tried
     */
    PreviousAddressAssigner(
            Allocator allocator, AllocationRequest request, String pool, Collection<IpAddress> previous) {
        this.allocator = allocator;
        this.request = request;
        this.pool = pool;
        this.previous = List.copyOf(previous);
    }

    /**
     * Assigns the IPs for these families, of which at least the first is a previous one.
     *
     * @param current the Service's current IPs. A Service that only prefers two keeps one of these instead of getting
     *     two others
     * @param isOpen whether the Service may get a new IP from the pool of this one
     */
    Optional<Assignment> take(Families families, List<IpAddress> current, Predicate<IpAddress> isOpen) {
        if (!families.wantsBoth()) {
            return takeOne(families);
        }
        if (families.preferDual()) {
            Optional<Assignment> kept = takeOne(families, current);
            if (kept.isPresent()) {
                return Optional.of(addSecondFamily(kept.get()) instanceof Assignment both ? both : kept.get());
            }
        }
        for (IpAddress first : previous) {
            Optional<Assignment> one = take(first);
            Optional<? extends Allocation> two =
                    isOpen.test(first) ? one.map(this::addSecondFamily) : one.flatMap(this::addPreviousSecond);
            if (two.isPresent() && two.get() instanceof Assignment both) {
                return Optional.of(putIpv4First(both));
            }
        }
        return families.preferDual() ? takeOne(families) : Optional.empty();
    }

    /** Reserves as many previous IPs as the Service may have, and no new ones, so that no other Service gets them. */
    void reserve(Families families) {
        takeOne(families).filter(_ -> families.wantsBoth()).ifPresent(this::addPreviousSecond);
    }

    /** Assigns only the first previous IP that the Service may have. */
    Optional<Assignment> takeOne(Families families) {
        return takeOne(families, previous);
    }

    private Optional<Assignment> takeOne(Families families, List<IpAddress> addresses) {
        for (IpAddress address : addresses) {
            Optional<Assignment> one = families.wants(address.family()) ? take(address) : Optional.empty();
            if (one.isPresent()) {
                return one;
            }
        }
        return Optional.empty();
    }

    /** Adds an IP of the other family from the same pool: a previous one if possible, and otherwise a free one. */
    Allocation addSecondFamily(Assignment one) {
        Optional<Assignment> both = addPreviousSecond(one);
        return both.isPresent()
                ? both.get()
                : allocator.allocateSecondFamily(request, one.addresses().getFirst(), one.pool());
    }

    private Optional<Assignment> addPreviousSecond(Assignment one) {
        IpAddress first = one.addresses().getFirst();
        for (IpAddress other : previous) {
            if (other.family() != first.family()
                    && allocator.assign(request, List.of(first, other)) instanceof Assignment both) {
                return Optional.of(both);
            }
        }
        return Optional.empty();
    }

    private Optional<Assignment> take(IpAddress address) {
        List<IpAddress> one = List.of(address);
        boolean inRequestedPool = pool.isEmpty() || allocator.poolOf(one).equals(Optional.of(pool));
        return inRequestedPool && allocator.assign(request, one) instanceof Assignment taken
                ? Optional.of(taken)
                : Optional.empty();
    }

    /** Puts IPv4 first, as for two IPs that are assigned together. */
    private Assignment putIpv4First(Assignment both) {
        if (both.addresses().getFirst().isV4()) {
            return both;
        }
        return allocator.assign(request, both.addresses().reversed()) instanceof Assignment reordered
                ? reordered
                : both;
    }
}
