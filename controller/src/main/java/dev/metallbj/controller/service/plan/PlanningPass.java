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
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.DelayPlanner.GraceContext;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ClusterFamilies;
import dev.metallbj.controller.service.request.ParsedAddresses;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses.Invalid;
import dev.metallbj.controller.service.request.RequestedAddresses.None;
import dev.metallbj.controller.service.request.RequestedAddresses.Specific;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/** Plans one Service once: which IPs it keeps and gets, what to write, and which Events to emit. */
final class PlanningPass {
    private final Allocator allocator;
    private final ServiceView service;
    private final ServiceKey key;
    private final AllocationRequest request;
    private final Optional<String> oldConfigMap;
    private final Optional<String> poolProblem;
    private final SwapRole swap;
    private final PlanBuilder builder;
    private final DelayPlanner delays;

    /**
     * Prepares the pass.
     *
     * @param oldConfigMap the legacy ConfigMap to mention if there is no pool
     * @param poolProblem why the stored pools are invalid; empty if they are valid
     * @param grace empty to plan without grace periods
     */
    PlanningPass(
            Allocator allocator,
            ServiceView service,
            Optional<String> oldConfigMap,
            Optional<String> poolProblem,
            Optional<GraceContext> grace) {
        this.allocator = allocator;
        this.service = service;
        this.key = service.key();
        this.request = service.allocationRequest();
        this.oldConfigMap = oldConfigMap;
        this.poolProblem = poolProblem;
        this.swap = grace.map(GraceContext::swap).orElse(SwapRole.NONE);
        this.builder = new PlanBuilder(allocator, service, poolProblem);
        this.delays = new DelayPlanner(allocator, service, request, poolProblem.isPresent(), grace, builder);
    }

    Plan run() {
        List<String> present = service.ingress();
        if (!service.isLoadBalancer()) {
            return builder.cleaned();
        }
        if (service.clusterIps().isEmpty()) {
            return builder.pending(new Waiting.ForCorrection(), "the service has no cluster IP yet");
        }
        Optional<Plan> delayed = delays.waitForPools();
        if (delayed.isPresent()) {
            return delayed.get();
        }
        if (!allocator.hasPools()) {
            return delays.waitForPool(List.of())
                    .orElseGet(() -> builder.rejected(
                            new Waiting.ForConfiguration(PendingReason.NO_POOLS), PlanMessages.noPools(oldConfigMap)));
        }
        if (poolProblem.isPresent()
                && present.isEmpty()
                && delays.wantsIpOutsidePools()
                && builder.awaitedPool().isPresent()) {
            return builder.rejected(
                    new Waiting.ForConfiguration(PendingReason.INVALID_CONFIGURATION),
                    "none contains the service's previous IP");
        }
        Optional<Waiting> restoreGrace = present.isEmpty() ? delays.gracePeriodForPreviousPool() : Optional.empty();
        if (restoreGrace.isPresent()) {
            allocator.unassign(key); // It may have reserved an older IP.
            return builder.plan(Optional.empty(), restoreGrace);
        }
        if (service.ipFamilyPolicy().equals("RequireDualStack")
                && service.clusterIps().size() < 2) {
            String ips = "[" + String.join(" ", service.clusterIps()) + "]";
            return builder.untouched(warning(
                    EventReason.NOT_ENOUGH_CLUSTER_IPS,
                    "Service requires dual stack but not enough clusterips " + ips));
        }
        List<IpAddress> current = parseCurrent(present);
        return switch (ClusterFamilies.of(service)) {
            case ClusterFamilies.Unknown(String problem) when current.isEmpty() -> builder.rejected(problem);
            case ClusterFamilies.Unknown(String problem) ->
                builder.untouched(warning(
                        EventReason.NO_CLUSTER_IPS_FAMILY,
                        "Failed to retrieve ClusterIPs IPFamily for " + Truncation.quoteAll(service.clusterIps()) + " "
                                + service.clusterIps().getFirst() + ": " + problem));
            case ClusterFamilies.Known known -> converge(known, current);
        };
    }

    private List<IpAddress> parseCurrent(List<String> present) {
        if (present.isEmpty()) {
            return List.of();
        }
        return switch (ParsedAddresses.of(present)) {
            case ParsedAddresses.Parsed good -> good.addresses();
            case ParsedAddresses.Malformed bad -> {
                builder.addEvent(warning(
                        EventReason.NO_LOAD_BALANCER_IPS_FAMILY,
                        "Failed to retrieve LBIPs IPFamily for " + Truncation.quoteAll(present) + ": "
                                + bad.problem()));
                yield List.of();
            }
        };
    }

    private Plan converge(ClusterFamilies.Known known, List<IpAddress> current) {
        Families families = known.families();
        Optional<Plan> delayed = delays.waitForSharers(families, current);
        if (delayed.isPresent()) {
            return delayed.get();
        }
        RequestedAddresses requested = RequestedAddresses.of(service);
        Optional<Allocation> keptAll = current.isEmpty() || !known.allow(current)
                ? Optional.empty()
                : Optional.of(allocator.assign(request, current));
        if (keptAll.isPresent() && keptAll.get() instanceof AllocationError failure) {
            builder.addEvent(normal(
                    EventReason.CLEAR_ASSIGNMENT,
                    "current IP for \"" + key + "\" not allowed by config, will attempt for new IP assignment: "
                            + failure.cause()));
        }
        Optional<Assignment> kept = keptAll.filter(Assignment.class::isInstance).map(Assignment.class::cast);
        return switch (requested) {
            case Invalid(String problem) ->
                delays.waitDespiteRequest(List.of(), families, current)
                        .orElseGet(() -> keepAfterInvalidRequest(keep(current, families), problem));
            case Specific _, None _
            when kept.isPresent() && satisfiesRequest(kept.get(), requested, families) ->
                addSecondFamily(sortForStatus(kept.get(), requested), families, current);
            case Specific(List<IpAddress> addresses) -> assign(addresses, families, current);
            case None _ -> choose(families, current);
        };
    }

    /** Handles an invalid request. The Service keeps its IPs. */
    private Plan keepAfterInvalidRequest(Optional<Assignment> kept, String problem) {
        boolean mayKeepMore = builder.awaitsValidPools()
                && kept.filter(one -> one.addresses().containsAll(service.addresses()))
                        .isEmpty();
        if (kept.isEmpty() || mayKeepMore) {
            return builder.rejected(problem);
        }
        builder.addEvent(warning(EventReason.LOAD_BALANCER_FAILED, "invalid requested loadbalancer IPs: " + problem));
        return builder.assigned(
                kept.get(),
                Optional.of(new Waiting.ForCorrection()),
                AssignedCondition.partial(
                        PendingReason.INVALID,
                        builder.withOverriddenAnnotations(PlanMessages.keptInvalid(kept.get(), problem))));
    }

    /** Assigns these IPs, or else the first of them that the Service may have on its own, whatever it requests. */
    private Optional<Assignment> keep(List<IpAddress> current, Families families) {
        if (!current.isEmpty()
                && current.stream().allMatch(address -> families.wants(address.family()))
                && allocator.assign(request, current) instanceof Assignment all) {
            return Optional.of(all);
        }
        return families == Families.DUAL_BUT_SINGLE_STACK
                ? Optional.empty()
                : new PreviousAddressAssigner(allocator, request, "", current).takeOne(families);
    }

    private PreviousAddressAssigner previousAddresses(Collection<IpAddress> addresses) {
        return new PreviousAddressAssigner(
                allocator, request, service.annotations().addressPool(), addresses);
    }

    /** Returns the current IPs, those reserved in a swap, and then the previous ones that have no other owner, newest first. */
    private SequencedSet<IpAddress> history(List<IpAddress> current) {
        SequencedSet<IpAddress> history = new LinkedHashSet<>(current);
        // The request may have changed since the swap began.
        swap.reserved().stream().filter(this::isAvailableAnyway).forEach(history::add);
        for (IpAddress address : AddressHistory.of(service, allocator)) {
            if (!allocator.skipped().hasOtherOwner(address)) {
                history.add(address);
            }
        }
        return history;
    }

    private boolean isAvailableAnyway(IpAddress address) {
        return AddressHistory.isAvailableAnyway(service, address, allocator);
    }

    private boolean satisfiesRequest(Assignment kept, RequestedAddresses requested, Families families) {
        String pool = service.annotations().addressPool();
        if (!pool.isEmpty() && !pool.equals(kept.pool())) {
            return false;
        }
        return !(requested instanceof Specific(List<IpAddress> addresses))
                || families.sameAs(Families.of(addresses))
                        && kept.addresses().size() == addresses.size()
                        && kept.addresses().containsAll(addresses);
    }

    private Plan assign(List<IpAddress> addresses, Families families, List<IpAddress> current) {
        String list = Truncation.quoteAll(addresses);
        if (!families.sameAs(Families.of(addresses))) {
            return rejectRequest(
                    new Waiting.ForCorrection(),
                    "requested loadBalancer IP(s) " + list + " does not match the ipFamily of the service: "
                            + PlanMessages.neededFamilies(families, addresses, service.ipFamilies()),
                    addresses,
                    families,
                    current);
        }
        String pool = service.annotations().addressPool();
        Optional<String> found = allocator.poolOf(addresses);
        if (!pool.isEmpty() && found.isPresent() && !found.get().equals(pool)) {
            return rejectRequest(
                    new Waiting.ForCorrection(),
                    "requested loadBalancer IP(s) " + list + " is not compatible with requested address pool " + pool
                            + ": it is from the pool \"" + found.get() + "\"",
                    addresses,
                    families,
                    current);
        }
        return switch (allocator.assign(request, sortForStatus(addresses))) {
            case AllocationError failure ->
                rejectRequest(
                        Waiting.after(failure, addresses, families, hasSharingKey()),
                        failure.message(),
                        addresses,
                        families,
                        current);
            case Assignment assignment -> {
                builder.addEvent(normal(
                        EventReason.IP_ALLOCATED, "Assigned IP " + list + describeReplaced(assignment, current)));
                yield builder.assigned(assignment);
            }
        };
    }

    /** Handles a request that cannot be met. The Service keeps its IPs until it can be, as far as the pools allow. */
    private Plan rejectRequest(
            Waiting waiting, String problem, List<IpAddress> requested, Families families, List<IpAddress> current) {
        Optional<Plan> delayed = delays.waitDespiteRequest(requested, families, current);
        if (delayed.isPresent()) {
            return delayed.get();
        }
        boolean mayDependOnPools = builder.awaitsValidPools()
                && !(waiting instanceof Waiting.ForAddresses
                        && allocator.allowedPoolOf(request, current).isPresent());
        Optional<Assignment> kept = mayDependOnPools
                ? Optional.empty()
                : keep(
                        current.stream()
                                .filter(address -> !swap.releasesFirst() || requested.contains(address))
                                .toList(),
                        families);
        if (kept.isEmpty()) {
            return swap.releasesFirst() && !mayDependOnPools
                    ? builder.failed(waiting, problem)
                    : builder.rejected(waiting, problem);
        }
        builder.addEvent(builder.allocationFailed(builder.withOverriddenAnnotations(problem)));
        String message = builder.withOverriddenAnnotations(PlanMessages.keptPart(kept.get(), problem));
        return builder.assigned(kept.get(), Optional.of(waiting), AssignedCondition.partial(waiting.reason(), message));
    }

    /** Assigns previous IPs if possible, and otherwise free ones. */
    private Plan choose(Families families, List<IpAddress> current) {
        if (families != Families.DUAL_BUT_SINGLE_STACK) {
            Optional<Assignment> previousAssignment =
                    previousAddresses(history(current)).take(families, current, this::isAvailableAnyway);
            if (previousAssignment.isPresent()) {
                boolean losesFamily = families.preferDual()
                        && current.size() == 2
                        && previousAssignment.get().addresses().size() == 1
                        && allocator.poolOf(current).isEmpty();
                return reportAllocation(
                        losesFamily ? moveToDualStackPool(previousAssignment.get(), current) : previousAssignment.get(),
                        families,
                        current);
            }
        }
        allocator.unassign(key);
        return switch (choose(families)) {
            case AllocationError failure -> reportFailure(failure, families, current);
            case Assignment assignment -> reportAllocation(assignment, families, current);
        };
    }

    /**
     * A pool change has taken one of two IPs. The clients of that family matter more than the IP that remains, so the
     * Service moves to a pool that has both families, if there is one.
     */
    private Assignment moveToDualStackPool(Assignment remaining, List<IpAddress> current) {
        Optional<Assignment> previous =
                previousAddresses(history(current)).take(Families.DUAL, current, this::isAvailableAnyway);
        if (previous.isPresent()) {
            return previous.get();
        }
        allocator.unassign(key);
        return choose(Families.DUAL) instanceof Assignment both
                ? both
                : (Assignment) allocator.assign(request, remaining.addresses());
    }

    private Plan reportAllocation(Assignment assignment, Families families, List<IpAddress> current) {
        builder.addEvent(normal(
                EventReason.IP_ALLOCATED,
                "Assigned IP " + Truncation.quoteAll(assignment.addresses()) + describeReplaced(assignment, current)));
        return addSecondFamily(assignment, families, current);
    }

    private String describeReplaced(Assignment assignment, List<IpAddress> current) {
        SequencedSet<IpAddress> history = new LinkedHashSet<>(current);
        history.addAll(AddressHistory.recorded(service, allocator));
        List<IpAddress> lost = new ArrayList<>();
        for (IpAddress now : assignment.addresses()) {
            latestOfFamily(now.family(), history)
                    .filter(before -> !assignment.addresses().contains(before))
                    .ifPresent(lost::add);
        }
        return PlanMessages.replaces(lost);
    }

    /** Returns the Service's current or most recent IP of this family. */
    private static Optional<IpAddress> latestOfFamily(IpFamily family, SequencedSet<IpAddress> history) {
        return history.stream().filter(address -> address.family() == family).findFirst();
    }

    /** A Service that requires both families when no pool has them keeps the one IP that it has. */
    private Plan reportFailure(AllocationError failure, Families families, List<IpAddress> current) {
        Waiting waiting = Waiting.after(failure, List.of(), families, hasSharingKey());
        Optional<Assignment> kept = families == Families.DUAL && (poolProblem.isEmpty() || current.size() == 1)
                ? previousAddresses(current).takeOne(families)
                : Optional.empty();
        if (kept.isEmpty()) {
            return rejectRequest(waiting, failure.message(), List.of(), families, current);
        }
        // It can use either a second IP or a new pair, so it cannot share a queue with other pending Services.
        Waiting forBoth = waiting instanceof Waiting.ForPools found
                ? new Waiting.ForPools(found.pools(), Families.DUAL, true, true)
                : waiting instanceof Waiting.ForInvalidPool
                        ? waiting
                        : new Waiting.ForConfiguration(PendingReason.SECOND_FAMILY_MISSING);
        return reportMissingFamily(kept.get(), failure, "RequireDualStack", forBoth, current);
    }

    private Allocation choose(Families families) {
        ServiceAnnotations annotations = service.annotations();
        if (!annotations.addressPool().isEmpty()) {
            return allocator.allocateFromPool(request, families, annotations.addressPool());
        }
        if (annotations.legacyAllocatedFrom().isPresent()) {
            String preferred = annotations.legacyAllocatedFrom().get();
            Allocation previousAssignment = allocator.allocateFromPool(request, families, preferred);
            if (previousAssignment instanceof Assignment) {
                return previousAssignment;
            }
            if (allocator.isInvalidPool(preferred)) {
                return new AllocationError.InvalidPoolFirst(preferred);
            }
        }
        return allocator.allocate(request, families);
    }

    /** Adds the second family if the Service prefers both and has only one. */
    private Plan addSecondFamily(Assignment assignment, Families families, List<IpAddress> current) {
        if (!families.preferDual() || assignment.addresses().size() > 1) {
            return builder.assigned(assignment);
        }
        return switch (previousAddresses(history(current)).addSecondFamily(assignment)) {
            case Assignment both -> {
                String added = both.addresses().getLast().toString();
                builder.addEvent(normal(EventReason.IP_ALLOCATED, "Assigned additional IP \"" + added + "\""));
                yield builder.assigned(both);
            }
            case AllocationError failure -> {
                Families missing = Families.only(missingFamily(assignment));
                yield reportMissingFamily(
                        assignment,
                        failure,
                        "PreferDualStack",
                        new Waiting.ForPools(Set.of(assignment.pool()), missing, hasSharingKey(), true),
                        current);
            }
        };
    }

    private static IpFamily missingFamily(Assignment one) {
        return one.addresses().getFirst().isV4() ? IpFamily.IPV6 : IpFamily.IPV4;
    }

    private Plan reportMissingFamily(
            Assignment assignment, AllocationError failure, String policy, Waiting waiting, List<IpAddress> current) {
        IpFamily missing = missingFamily(assignment);
        List<IpAddress> lost =
                current.stream().filter(address -> address.family() == missing).toList();
        builder.addEvent(normal(
                EventReason.ADDITIONAL_ASSIGN_FAILED,
                "cannot assign additional IP in " + policy + ": " + PlanMessages.withLost(failure.message(), lost)));
        String text = PlanMessages.missingFamily(assignment, missing, failure);
        return builder.assigned(
                assignment,
                Optional.of(waiting),
                AssignedCondition.partial(
                        PendingReason.SECOND_FAMILY_MISSING,
                        builder.withOverriddenAnnotations(
                                policy.equals("PreferDualStack") ? PlanMessages.withOtherPoolHint(text) : text)));
    }

    /** Sorts requested IPs as strings, regardless of their order in the request. */
    private static List<IpAddress> sortForStatus(List<IpAddress> addresses) {
        List<IpAddress> sorted = new ArrayList<>(addresses);
        sorted.sort(Comparator.comparing(IpAddress::toString));
        return sorted;
    }

    private Assignment sortForStatus(Assignment kept, RequestedAddresses requested) {
        if (!(requested instanceof Specific)) {
            return kept;
        }
        // The Service already has these IPs, so only their order can change.
        return allocator.assign(request, sortForStatus(kept.addresses())) instanceof Assignment sorted ? sorted : kept;
    }

    private boolean hasSharingKey() {
        return !request.sharing().key().isEmpty();
    }
}
