package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.request.ServiceEvent.normal;
import static dev.metallbj.controller.service.request.ServiceEvent.warning;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.Allocation;
import dev.metallbj.controller.allocator.AllocationError;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.service.plan.Selection.Lack;
import dev.metallbj.controller.service.plan.Selection.Shortfall;
import dev.metallbj.controller.service.request.ParsedAddresses;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses.Invalid;
import dev.metallbj.controller.service.request.RequestedAddresses.None;
import dev.metallbj.controller.service.request.RequestedAddresses.Specific;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Selects the IPs that the current pools offer one Service, which must have no assignment (behaviour 4.1 to 4.6). It
 * knows nothing of time, and changes nothing.
 */
final class IpSelector {
    /** As in MetalLB, requested IPs are sorted as strings, regardless of their order in the request. */
    private static final Comparator<IpAddress> REQUEST_ORDER = Comparator.comparing(IpAddress::toString);

    private final Allocator allocator;
    private final PoolContext pools;
    private final ServiceView service;
    private final AllocationRequest request;
    private final RequestedAddresses requested;
    private final String requestedPool;
    private final Families families;
    private final List<ServiceEvent> events = new ArrayList<>();
    private final List<IpAddress> current;

    IpSelector(Allocator allocator, PoolContext pools, CurrentIps ips, Families families) {
        this.allocator = allocator;
        this.pools = pools;
        this.service = ips.service();
        this.request = ips.request();
        this.requested = ips.requested();
        this.requestedPool = service.annotations().addressPool();
        this.families = families;
        this.current = parseStatus().stream()
                .filter(ip -> !ips.gateways().contains(ip))
                .toList();
    }

    private List<IpAddress> parseStatus() {
        if (service.ingress().isEmpty()) {
            return List.of();
        }
        return switch (ParsedAddresses.of(service.ingress())) {
            case ParsedAddresses.Parsed good -> good.addresses();
            case ParsedAddresses.Malformed bad -> {
                events.add(warning(
                        EventReason.NO_LOAD_BALANCER_IPS_FAMILY,
                        "Failed to retrieve LBIPs IPFamily for " + Truncation.quoteAll(service.ingress()) + ": "
                                + bad.problem()));
                yield List.of();
            }
        };
    }

    /** Selects the current IPs if they are still right, and otherwise requested, previous or free ones. */
    Selection select() {
        Optional<Assignment> kept = checkCurrent().filter(this::meetsRequest);
        return switch (requested) {
            case Invalid(String problem) ->
                keep(new Shortfall(Lack.MALFORMED_REQUEST, PendingReason.INVALID, problem), List.of());
            case Specific _ when kept.isPresent() -> addSecondFamily(kept.get().sorted(REQUEST_ORDER));
            case None _ when kept.isPresent() -> addSecondFamily(kept.get());
            case Specific(List<IpAddress> addresses) -> selectRequested(addresses);
            case None _ -> selectAny();
        };
    }

    /** Selects the current IPs except those released, as far as the Service may have them, whatever it requests. */
    Selection keep(Shortfall shortfall, List<IpAddress> released) {
        List<IpAddress> ips =
                current.stream().filter(ip -> !released.contains(ip)).toList();
        Optional<Assignment> all = !ips.isEmpty() && ips.stream().allMatch(ip -> families.wants(ip.family()))
                ? allocator.check(request, ips).ifAssigned()
                : Optional.empty();
        Optional<Assignment> kept = all.isPresent() || families == Families.DUAL_BUT_SINGLE_STACK
                ? all
                : new PreviousIps(allocator, request, "", ips).findOne(families);
        return new Selection(kept, Optional.of(shortfall), events);
    }

    private Optional<Assignment> checkCurrent() {
        if (current.isEmpty() || !(families.preferDual() || families.sameAs(Families.of(current)))) {
            return Optional.empty();
        }
        Allocation checked = allocator.check(request, current);
        if (checked instanceof AllocationError failure) {
            events.add(normal(
                    EventReason.CLEAR_ASSIGNMENT,
                    "current IP for \"" + service.key()
                            + "\" not allowed by config, will attempt for new IP assignment: " + failure.cause()));
        }
        return checked.ifAssigned();
    }

    private boolean meetsRequest(Assignment kept) {
        return (requestedPool.isEmpty() || requestedPool.equals(kept.pool()))
                && (!(requested instanceof Specific(List<IpAddress> addresses))
                        || (families.sameAs(Families.of(addresses))
                                && Set.copyOf(addresses).equals(Set.copyOf(kept.addresses()))));
    }

    private Selection selectRequested(List<IpAddress> addresses) {
        String list = Truncation.quoteAll(addresses);
        if (!families.sameAs(Families.of(addresses))) {
            return unmet(
                    PendingReason.INVALID,
                    "requested loadBalancer IP(s) " + list + " does not match the ipFamily of the service: "
                            + PlanMessages.neededFamilies(families, addresses, service.ipFamilies()));
        }
        Optional<String> found = allocator.poolOf(addresses);
        if (!requestedPool.isEmpty() && found.isPresent() && !found.get().equals(requestedPool)) {
            return unmet(
                    PendingReason.INVALID,
                    "requested loadBalancer IP(s) " + list + " is not compatible with requested address pool "
                            + requestedPool + ": it is from the pool \"" + found.get() + "\"");
        }
        return switch (allocator.check(
                request, addresses.stream().sorted(REQUEST_ORDER).toList())) {
            case AllocationError failure -> keep(Shortfalls.of(failure, request, pools, allocator), List.of());
            case Assignment assignment -> allocated(assignment, list);
        };
    }

    private Selection unmet(PendingReason reason, String problem) {
        return keep(new Shortfall(Lack.UNMET, reason, problem), List.of());
    }

    /** Selects previous IPs if possible, and otherwise free ones. */
    private Selection selectAny() {
        Allocation found = families == Families.DUAL_BUT_SINGLE_STACK
                ? findFree(families)
                : previousIps()
                        .find(families, current, this::isAvailableAnyway)
                        .<Allocation>map(this::keepBothFamilies)
                        .orElseGet(() -> findFree(families));
        return switch (found) {
            case Assignment assignment -> allocated(assignment, Truncation.quoteAll(assignment.addresses()));
            // A Service that requires both families when no pool has them keeps the one IP that it has.
            case AllocationError failure ->
                new PreviousIps(allocator, request, requestedPool, current)
                        .findOne(families)
                        .filter(_ -> families == Families.DUAL)
                        .map(one -> oneFamily(one, failure, Lack.REQUIRED_FAMILY))
                        .orElseGet(() -> keep(Shortfalls.of(failure, request, pools, allocator), List.of()));
        };
    }

    /**
     * If a pool change has taken one of two IPs, the clients of that family matter more than the IP that remains. The
     * Service therefore moves to a pool that has both families, if there is one.
     */
    private Assignment keepBothFamilies(Assignment found) {
        boolean losesFamily = families.preferDual()
                && current.size() == 2
                && found.addresses().size() == 1
                && allocator.poolOf(current).isEmpty();
        return losesFamily
                ? previousIps()
                        .find(Families.DUAL, current, this::isAvailableAnyway)
                        .or(() -> findFree(Families.DUAL).ifAssigned())
                        .orElse(found)
                : found;
    }

    private Allocation findFree(Families wanted) {
        if (!requestedPool.isEmpty()) {
            return allocator.findInPool(request, wanted, requestedPool);
        }
        Optional<String> preferred = service.annotations().legacyAllocatedFrom();
        if (preferred.isPresent()) {
            if (allocator.findInPool(request, wanted, preferred.get()) instanceof Assignment found) {
                return found;
            }
            if (allocator.isInvalidPool(preferred.get())) {
                return new AllocationError.InvalidPoolFirst(preferred.get());
            }
        }
        return allocator.find(request, wanted);
    }

    /** Offers the current IPs, and then the previous ones, newest first. */
    private PreviousIps previousIps() {
        SequencedSet<IpAddress> history = new LinkedHashSet<>(current);
        history.addAll(AddressHistory.of(service, allocator));
        return new PreviousIps(allocator, request, requestedPool, history);
    }

    private boolean isAvailableAnyway(IpAddress address) {
        return AddressHistory.isAvailableAnyway(service, address, allocator);
    }

    private Selection allocated(Assignment assignment, String list) {
        SequencedSet<IpAddress> history = new LinkedHashSet<>(current);
        history.addAll(AddressHistory.recorded(service, allocator));
        List<IpAddress> replaced = assignment.addresses().stream()
                .flatMap(now -> history.stream()
                        .filter(ip -> ip.family() == now.family())
                        .limit(1))
                .filter(before -> !assignment.addresses().contains(before))
                .toList();
        events.add(normal(EventReason.IP_ALLOCATED, "Assigned IP " + list + PlanMessages.replaces(replaced)));
        return addSecondFamily(assignment);
    }

    /** Adds the second family if the Service prefers both and has only one. */
    private Selection addSecondFamily(Assignment assignment) {
        if (!families.preferDual() || assignment.addresses().size() > 1) {
            return new Selection(Optional.of(assignment), Optional.empty(), events);
        }
        return switch (previousIps().addSecondFamily(assignment)) {
            case Assignment both -> {
                events.add(normal(
                        EventReason.IP_ALLOCATED,
                        "Assigned additional IP \"" + both.addresses().getLast() + "\""));
                yield addSecondFamily(both);
            }
            case AllocationError failure -> oneFamily(assignment, failure, Lack.PREFERRED_FAMILY);
        };
    }

    private Selection oneFamily(Assignment one, AllocationError failure, Lack lack) {
        IpFamily missing = one.addresses().getFirst().isV4() ? IpFamily.IPV6 : IpFamily.IPV4;
        List<IpAddress> lost =
                current.stream().filter(ip -> ip.family() == missing).toList();
        String message = failure.message();
        events.add(normal(
                EventReason.ADDITIONAL_ASSIGN_FAILED,
                "cannot assign additional IP in " + service.ipFamilyPolicy() + ": "
                        + PlanMessages.withLost(message, lost)));
        String text = PlanMessages.assigned(one) + ", but no " + missing + " address: " + message;
        Shortfall shortfall = new Shortfall(
                lack,
                failure instanceof AllocationError.FormerPoolFirst
                        ? PendingReason.POOL_CHANGED
                        : PendingReason.SECOND_FAMILY_MISSING,
                lack == Lack.PREFERRED_FAMILY ? PlanMessages.withOtherPoolHint(text) : text);
        return new Selection(Optional.of(one), Optional.of(shortfall), events);
    }
}
