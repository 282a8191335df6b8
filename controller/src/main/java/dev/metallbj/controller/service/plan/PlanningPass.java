package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.request.ServiceEvent.normal;
import static dev.metallbj.controller.service.request.ServiceEvent.warning;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.Allocation;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Applicant;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.Families;
import dev.metallbj.controller.allocator.Refusal;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ClusterFamilies;
import dev.metallbj.controller.service.request.ParsedAddresses;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.RequestedAddresses.Invalid;
import dev.metallbj.controller.service.request.RequestedAddresses.None;
import dev.metallbj.controller.service.request.RequestedAddresses.These;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;

/** Plans one Service once: which IPs it keeps and gets, what to write, and which Events to emit. */
final class PlanningPass {
    private final Allocator allocator;
    private final ServiceView service;
    private final ServiceKey key;
    private final Applicant applicant;
    private final Optional<String> oldConfigMap;
    private final Optional<Moment> moment;
    private final PlanBuilder outcome;

    /**
     * When it is.
     *
     * @param now monotonic nanoseconds
     */
    record Moment(ReassignmentGracePeriod gracePeriod, long now) {}

    /**
     * Prepares the pass.
     *
     * @param oldConfigMap the legacy ConfigMap to mention if there is no pool
     * @param moment empty to plan without grace periods
     */
    PlanningPass(Allocator allocator, ServiceView service, Optional<String> oldConfigMap, Optional<Moment> moment) {
        this.allocator = allocator;
        this.service = service;
        this.key = service.key();
        this.applicant = service.applicant();
        this.oldConfigMap = oldConfigMap;
        this.moment = moment;
        this.outcome = new PlanBuilder(allocator, service);
    }

    /** @param present the Service's current IPs, normally from its status */
    Plan run(List<String> present) {
        if (!service.isLoadBalancer()) {
            return outcome.cleaned();
        }
        if (service.clusterIps().isEmpty()) {
            return outcome.pending(new Waiting.ForCorrection(), "the service has no cluster IP yet");
        }
        Optional<Waiting> poolIsBack = untilPoolIsBack(present);
        if (poolIsBack.isPresent()) {
            return outcome.plan(Optional.empty(), poolIsBack);
        }
        if (!allocator.hasPools()) {
            return outcome.refused(
                    new Waiting.ForConfiguration(PendingReason.NO_POOLS), PlanMessages.noPools(oldConfigMap));
        }
        if (service.ipFamilyPolicy().equals("RequireDualStack")
                && service.clusterIps().size() < 2) {
            String ips = "[" + String.join(" ", service.clusterIps()) + "]";
            return outcome.untouched(
                    warning("not enough clusterips", "Service requires dual stack but not enough clusterips " + ips));
        }
        List<IpAddress> current = readable(present);
        return switch (ClusterFamilies.of(service)) {
            case ClusterFamilies.Unknown(String problem) when current.isEmpty() -> outcome.refused(problem);
            case ClusterFamilies.Unknown(String problem) ->
                outcome.untouched(warning(
                        "noclusterIPsIPFamily",
                        "Failed to retrieve ClusterIPs IPFamily for " + Truncation.quoteAll(service.clusterIps()) + " "
                                + service.clusterIps().getFirst() + ": " + problem));
            case ClusterFamilies.Known known -> converge(known, current);
        };
    }

    private List<IpAddress> readable(List<String> present) {
        if (present.isEmpty()) {
            return List.of();
        }
        return switch (ParsedAddresses.of(present)) {
            case ParsedAddresses.Good good -> good.addresses();
            case ParsedAddresses.Bad bad -> {
                outcome.addEvent(warning(
                        "nolbIPsIPFamily",
                        "Failed to retrieve LBIPs IPFamily for " + Truncation.quoteAll(present) + ": "
                                + bad.problem()));
                yield List.of();
            }
        };
    }

    private Plan converge(ClusterFamilies.Known known, List<IpAddress> current) {
        Families families = known.families();
        RequestedAddresses requested = RequestedAddresses.of(service);
        Optional<Allocation> whole = current.isEmpty() || !known.allow(current)
                ? Optional.empty()
                : Optional.of(allocator.assign(applicant, current));
        if (whole.isPresent() && whole.get() instanceof Refusal refusal) {
            Optional<Waiting> othersFollow = untilOthersFollow(refusal, current);
            if (othersFollow.isPresent()) {
                allocator.unassign(key);
                rest(current, families); // where it is alone, nobody else may come meanwhile
                return outcome.plan(Optional.empty(), othersFollow);
            }
            outcome.addEvent(normal(
                    "ClearAssignment",
                    "current IP for \"" + key + "\" not allowed by config, will attempt for new IP assignment: "
                            + refusal.message()));
        }
        Optional<Assignment> kept = whole.filter(Assignment.class::isInstance).map(Assignment.class::cast);
        return switch (requested) {
            case Invalid(String problem) -> unreadable(kept.or(() -> rest(current, families)), problem);
            case These _, None _
            when kept.isPresent() && meets(kept.get(), requested, families) ->
                complete(inWrittenOrder(kept.get(), requested), families, current);
            case These(List<IpAddress> addresses) -> assign(addresses, families, current);
            case None _ -> choose(families, current);
        };
    }

    /** A request that cannot be read changes nothing. */
    private Plan unreadable(Optional<Assignment> kept, String problem) {
        if (kept.isEmpty()) {
            return outcome.refused(problem);
        }
        outcome.addEvent(warning("LoadBalancerFailed", "invalid requested loadbalancer IPs: " + problem));
        return outcome.settled(
                kept.get(),
                Optional.of(new Waiting.ForCorrection()),
                AssignedCondition.partly(
                        PendingReason.INVALID, outcome.told(PlanMessages.keptInvalid(kept.get(), problem))));
    }

    /** Assigns the first of these IPs that the Service may have on its own. */
    private Optional<Assignment> rest(List<IpAddress> current, Families families) {
        return families == Families.DUAL_BUT_SINGLE_STACK
                ? Optional.empty()
                : known(current).takeOne(families);
    }

    private PreviousAddressAssigner known(Collection<IpAddress> addresses) {
        return new PreviousAddressAssigner(
                allocator, applicant, service.annotations().addressPool(), addresses);
    }

    /** Returns the current and then the previous IPs, newest first, without previous IPs that now belong to nodes. */
    private SequencedSet<IpAddress> history(List<IpAddress> current) {
        SequencedSet<IpAddress> history = new LinkedHashSet<>(current);
        for (IpAddress address : AddressHistory.of(service, allocator)) {
            if (allocator.nodeOf(address).isEmpty()) {
                history.add(address);
            }
        }
        return history;
    }

    /** Whether the pool that it is from may only be gone for a moment. */
    private Optional<Waiting> untilPoolIsBack(List<String> present) {
        String pool = service.annotations().allocatedFrom().orElse("");
        if (moment.isEmpty()
                || present.isEmpty()
                || pool.isEmpty()
                || allocator.hasPool(pool)
                || !(ParsedAddresses.of(present) instanceof ParsedAddresses.Good(List<IpAddress> current))
                || !asksForNothingElse(current, pool)
                || current.stream().allMatch(address -> isInPool(address))) {
            return Optional.empty();
        }
        return returning(
                List.of(),
                moment.get().gracePeriod().untilPoolIsBack(pool, moment.get().now()));
    }

    /** Starts a grace period if the Services that share the IP may just be edited one after another. */
    private Optional<Waiting> untilOthersFollow(Refusal refusal, List<IpAddress> current) {
        if (moment.isEmpty()
                || !(refusal instanceof Refusal.AddressInUse)
                || !allocator.couldAgree(applicant, current)
                || !asksForNothingElse(current, allocator.poolOf(current).orElse(""))) {
            return Optional.empty();
        }
        return returning(
                current,
                moment.get().gracePeriod().untilOthersFollow(key, moment.get().now()));
    }

    private static Optional<Waiting> returning(List<IpAddress> shared, OptionalLong until) {
        return until.isPresent() ? Optional.of(new Waiting.ForReturn(shared, until.getAsLong())) : Optional.empty();
    }

    private boolean isInPool(IpAddress address) {
        return allocator.poolOf(List.of(address)).isPresent();
    }

    private boolean asksForNothingElse(List<IpAddress> current, String pool) {
        String asked = service.annotations().addressPool();
        return (asked.isEmpty() || asked.equals(pool))
                && (!(RequestedAddresses.of(service) instanceof These(List<IpAddress> addresses))
                        || current.containsAll(addresses));
    }

    private boolean meets(Assignment kept, RequestedAddresses requested, Families families) {
        String pool = service.annotations().addressPool();
        if (!pool.isEmpty() && !pool.equals(kept.pool())) {
            return false;
        }
        return !(requested instanceof These(List<IpAddress> addresses))
                || families.sameAs(Families.of(addresses))
                        && kept.addresses().size() == addresses.size()
                        && kept.addresses().containsAll(addresses);
    }

    private Plan assign(List<IpAddress> addresses, Families families, List<IpAddress> current) {
        String list = Truncation.quoteAll(addresses);
        if (!families.sameAs(Families.of(addresses))) {
            return refusedRequest(
                    new Waiting.ForCorrection(),
                    "requested loadBalancer IP(s) " + list + " does not match the ipFamily of the service: "
                            + PlanMessages.wanted(families),
                    addresses,
                    families,
                    current);
        }
        String pool = service.annotations().addressPool();
        Optional<String> place = allocator.poolOf(addresses);
        if (!pool.isEmpty() && place.isPresent() && !place.get().equals(pool)) {
            return outcome.refused(
                    "requested loadBalancer IP(s) " + list + " is not compatible with requested address pool " + pool
                            + ": it is from the pool \"" + place.get() + "\"");
        }
        return switch (allocator.assign(applicant, inWrittenOrder(addresses))) {
            case Refusal refusal ->
                refusedRequest(
                        Waiting.after(refusal, addresses, families, shares()),
                        refusal.message(),
                        addresses,
                        families,
                        current);
            case Assignment assignment -> {
                outcome.addEvent(normal("IPAllocated", "Assigned IP " + list + inPlaceOf(assignment, current)));
                yield outcome.settled(assignment);
            }
        };
    }

    /** Handles a request that cannot be satisfied. The Service keeps those requested IPs that it already has. */
    private Plan refusedRequest(
            Waiting waiting, String problem, List<IpAddress> requested, Families families, List<IpAddress> current) {
        List<IpAddress> had = new ArrayList<>(current);
        had.retainAll(requested);
        Optional<Assignment> kept = rest(had, families);
        if (kept.isEmpty()) {
            return outcome.refused(waiting, problem);
        }
        String told = outcome.told(PlanMessages.keptPart(kept.get(), problem));
        outcome.addEvent(
                warning("AllocationFailed", "Failed to allocate IP for \"" + key + "\": " + outcome.told(problem)));
        return outcome.settled(kept.get(), Optional.of(waiting), AssignedCondition.partly(waiting.reason(), told));
    }

    /** Assigns previous IPs if possible, and otherwise free ones. */
    private Plan choose(Families families, List<IpAddress> current) {
        if (families != Families.DUAL_BUT_SINGLE_STACK) {
            Optional<Assignment> again = known(history(current)).take(families, current);
            if (again.isPresent()) {
                boolean losesFamily = families.preferDual()
                        && current.size() == 2
                        && again.get().addresses().size() == 1
                        && allocator.poolOf(current).isEmpty();
                return given(losesFamily ? bothFamilies(again.get(), current) : again.get(), families, current);
            }
        }
        allocator.unassign(key);
        return switch (choose(families)) {
            case Refusal refusal ->
                families == Families.DUAL
                        ? oneOfTwo(refusal, current)
                        : outcome.refused(Waiting.after(refusal, List.of(), families, shares()), refusal.message());
            case Assignment assignment -> given(assignment, families, current);
        };
    }

    /**
     * A pool change has taken one of two IPs. The clients of that family matter more than the IP that remains, so the
     * Service moves to a pool that has both families, if there is one.
     */
    private Assignment bothFamilies(Assignment remaining, List<IpAddress> current) {
        Optional<Assignment> previous = known(history(current)).take(Families.DUAL, current);
        if (previous.isPresent()) {
            return previous.get();
        }
        allocator.unassign(key);
        return choose(Families.DUAL) instanceof Assignment both
                ? both
                : (Assignment) allocator.assign(applicant, remaining.addresses());
    }

    private Plan given(Assignment assignment, Families families, List<IpAddress> current) {
        outcome.addEvent(normal(
                "IPAllocated",
                "Assigned IP " + Truncation.quoteAll(assignment.addresses()) + inPlaceOf(assignment, current)));
        return complete(assignment, families, current);
    }

    private String inPlaceOf(Assignment assignment, List<IpAddress> current) {
        SequencedSet<IpAddress> history = history(current);
        List<IpAddress> lost = new ArrayList<>();
        for (IpAddress now : assignment.addresses()) {
            last(now.family(), history)
                    .filter(before -> !assignment.addresses().contains(before))
                    .ifPresent(lost::add);
        }
        return PlanMessages.inPlaceOf(lost);
    }

    /** The address of this family that it has had until now, or before it had none. */
    private static Optional<IpAddress> last(IpFamily family, SequencedSet<IpAddress> history) {
        return history.stream().filter(address -> address.family() == family).findFirst();
    }

    /** It needs two addresses, and no pool can give both. The one that it has is no worse for that. */
    private Plan oneOfTwo(Refusal refusal, List<IpAddress> current) {
        Waiting waiting = Waiting.after(refusal, List.of(), Families.DUAL, true);
        Optional<Assignment> kept = rest(current, Families.DUAL);
        if (kept.isEmpty()) {
            return outcome.refused(Waiting.after(refusal, List.of(), Families.DUAL, shares()), refusal.message());
        }
        // It can use either a second IP or a new pair, so it cannot share a queue with other pending Services.
        Waiting forBoth = waiting instanceof Waiting.ForPools place
                ? new Waiting.ForPools(place.pools(), Families.DUAL, true, true)
                : new Waiting.ForConfiguration(PendingReason.SECOND_FAMILY_MISSING);
        return withoutSecond(kept.get(), refusal, "RequireDualStack", forBoth, current);
    }

    private Allocation choose(Families families) {
        ServiceAnnotations annotations = service.annotations();
        if (!annotations.addressPool().isEmpty()) {
            return allocator.allocateFromPool(applicant, families, annotations.addressPool());
        }
        if (annotations.formerlyFrom().isPresent()) {
            Allocation again = allocator.allocateFromPool(
                    applicant, families, annotations.formerlyFrom().get());
            if (again instanceof Assignment) {
                return again;
            }
        }
        return allocator.allocate(applicant, families);
    }

    /** Adds the second family where one is wanted and missing. */
    private Plan complete(Assignment assignment, Families families, List<IpAddress> current) {
        if (!families.preferDual() || assignment.addresses().size() > 1) {
            return outcome.settled(assignment);
        }
        return switch (known(history(current)).second(assignment)) {
            case Assignment both -> {
                String added = both.addresses().getLast().toString();
                outcome.addEvent(normal("IPAllocated", "Assigned additional IP \"" + added + "\""));
                yield outcome.settled(both);
            }
            case Refusal refusal -> {
                Families missing = Families.only(missing(assignment));
                yield withoutSecond(
                        assignment,
                        refusal,
                        "PreferDualStack",
                        new Waiting.ForPools(Set.of(assignment.pool()), missing, shares(), true),
                        current);
            }
        };
    }

    private static IpFamily missing(Assignment one) {
        return one.addresses().getFirst().isV4() ? IpFamily.IPV6 : IpFamily.IPV4;
    }

    private Plan withoutSecond(
            Assignment assignment, Refusal refusal, String policy, Waiting waiting, List<IpAddress> current) {
        IpFamily missing = missing(assignment);
        List<IpAddress> lost =
                current.stream().filter(address -> address.family() == missing).toList();
        outcome.addEvent(normal(
                "AdditionalAssignFailed",
                "cannot assign additional IP in " + policy + ": " + PlanMessages.withLost(refusal.message(), lost)));
        String text = PlanMessages.without(assignment, missing, refusal);
        return outcome.settled(
                assignment,
                Optional.of(waiting),
                AssignedCondition.partly(
                        PendingReason.SECOND_FAMILY_MISSING,
                        outcome.told(policy.equals("PreferDualStack") ? PlanMessages.withOtherPoolHint(text) : text)));
    }

    /** Sorts requested IPs as strings, regardless of their order in the request. */
    private static List<IpAddress> inWrittenOrder(List<IpAddress> addresses) {
        List<IpAddress> sorted = new ArrayList<>(addresses);
        sorted.sort(Comparator.comparing(IpAddress::toString));
        return sorted;
    }

    private Assignment inWrittenOrder(Assignment kept, RequestedAddresses requested) {
        if (!(requested instanceof These)) {
            return kept;
        }
        // The addresses are the Service's already, so that only their order can change.
        return allocator.assign(applicant, inWrittenOrder(kept.addresses())) instanceof Assignment sorted
                ? sorted
                : kept;
    }

    private boolean shares() {
        return !applicant.sharing().key().isEmpty();
    }
}
