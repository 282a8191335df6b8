package dev.metallbj.controller.service.plan;

import static dev.metallbj.controller.service.request.ServiceEvent.warning;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.SkippedAddresses;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the result of one {@link PlanningPass}: the status to write, if it differs from the current one, and the
 * Events.
 */
final class PlanBuilder {
    private final Allocator allocator;
    private final ServiceView service;
    private final ServiceKey key;
    private final Optional<String> poolProblem;
    private final Optional<Assignment> before;
    private final List<ServiceEvent> events = new ArrayList<>();

    /**
     * Creates the builder. Call this before the pass changes the allocator.
     *
     * @param poolProblem why the stored pools are invalid; empty if they are valid
     */
    PlanBuilder(Allocator allocator, ServiceView service, Optional<String> poolProblem) {
        this.poolProblem = poolProblem;
        this.allocator = allocator;
        this.service = service;
        this.key = service.key();
        this.before = allocator.assignment(key);
    }

    void addEvent(ServiceEvent event) {
        events.add(event);
    }

    Plan rejected(String problem) {
        return rejected(new Waiting.ForCorrection(), problem);
    }

    Plan rejected(Waiting waiting, String problem) {
        // A request can also be inconsistent only because its pool is invalid, which must not cost an IP.
        boolean mayDependOnPools = !service.ingress().isEmpty()
                || !(waiting instanceof Waiting.ForCorrection || waiting instanceof Waiting.ForAddresses);
        if (poolProblem.isPresent() && mayDependOnPools) {
            return waitForValidPools(
                    waiting, PlanMessages.invalidPools(poolProblem.get(), allocator.hasPools() ? problem : ""));
        }
        return failed(waiting, problem);
    }

    /** Returns a plan that leaves the Service without an IP, whether or not the pools are valid. */
    Plan failed(Waiting waiting, String problem) {
        String message = withOverriddenAnnotations(problem);
        events.add(allocationFailed(message));
        return pending(waiting, message);
    }

    private Plan waitForValidPools(Waiting waiting, String message) {
        boolean keeps = !service.ingress().isEmpty() && awaitsValidPools();
        if (keeps) {
            allocator.unassign(key);
            events.clear();
        }
        events.add(allocationFailed(message));
        AssignedCondition condition =
                new AssignedCondition(keeps, PendingReason.INVALID_CONFIGURATION.condition(), message);
        Waiting awaited = waiting instanceof Waiting.ForPools
                        || waiting instanceof Waiting.ForAddresses
                        || waiting instanceof Waiting.ForInvalidPool
                ? waiting
                : new Waiting.ForConfiguration(PendingReason.INVALID_CONFIGURATION);
        return keeps ? onlyCondition(condition, Optional.of(awaited)) : pending(awaited, condition);
    }

    /**
     * Returns whether an invalid pool protects the Service's IPs, because the corrected pools may satisfy its request. A
     * conflict with another Service ends the protection, but as in {@link #kept}, only on IPs of the valid pools.
     */
    boolean awaitsValidPools() {
        AllocationRequest request = service.allocationRequest();
        return poolProblem.isPresent()
                && (allocator.mayShare(request, service.addresses())
                        || allocator.allowedPoolOf(request, service.addresses()).isEmpty());
    }

    ServiceEvent allocationFailed(String message) {
        return warning(EventReason.ALLOCATION_FAILED, "Failed to allocate IP for \"" + key + "\": " + message);
    }

    /** Returns the plan for a Service whose IPs cannot be checked while a pool is invalid. */
    Plan kept() {
        boolean waited = service.condition()
                .filter(stored -> !stored.isComplete()
                        && !stored.reason().equals(PendingReason.SECOND_FAMILY_MISSING.condition()))
                .isPresent();
        return waited
                ? onlyCondition(
                        AssignedCondition.complete("Assigned IP " + Truncation.quoteAll(service.ingress())),
                        Optional.empty())
                : plan(Optional.empty(), Optional.empty());
    }

    /** Returns a plan that only reports that the Service keeps its IPs until a grace period ends. */
    Plan delayed(Waiting waiting, String message) {
        events.clear();
        events.add(ServiceEvent.normal(EventReason.ASSIGNMENT_DELAYED, message));
        return onlyCondition(AssignedCondition.partial(PendingReason.NOT_ALLOWED, message), Optional.of(waiting));
    }

    String withOverriddenAnnotations(String text) {
        return PlanMessages.withOverruled(text, service.annotations());
    }

    /** Returns a plan that reports an invalid Service, and leaves its IPs and pool annotation unchanged. */
    Plan untouched(ServiceEvent event) {
        events.add(event);
        Waiting waiting = new Waiting.ForCorrection();
        AssignedCondition condition = new AssignedCondition(
                !service.ingress().isEmpty(), waiting.reason().condition(), event.message());
        return onlyCondition(condition, Optional.of(waiting));
    }

    private Plan onlyCondition(AssignedCondition condition, Optional<Waiting> waiting) {
        return plan(
                condition.isStoredIn(service)
                        ? Optional.empty()
                        : Optional.of(new DesiredStatus(
                                service.ingress(), service.annotations().allocatedFrom(), Optional.of(condition))),
                waiting);
    }

    Plan pending(Waiting waiting, String problem) {
        return pending(waiting, AssignedCondition.pending(waiting.reason(), problem));
    }

    private Plan pending(Waiting waiting, AssignedCondition condition) {
        allocator.unassign(key);
        DesiredStatus status = new DesiredStatus(List.of(), awaitedPool(), Optional.of(condition));
        return plan(
                status.leavesAddresses(service) && condition.isStoredIn(service)
                        ? Optional.empty()
                        : Optional.of(status),
                Optional.of(waiting));
    }

    /**
     * Returns the missing pool of a Service that was restored, or whose status another client cleared while a pool is
     * invalid. The pool annotation stays on such a Service, and shows that it had an IP.
     */
    Optional<String> awaitedPool() {
        boolean waits = service.isRestored()
                || poolProblem.isPresent() && service.ingress().isEmpty();
        return service.annotations().allocatedFrom().filter(name -> waits && !allocator.hasPool(name));
    }

    /** Returns the plan for a Service that is no longer of type LoadBalancer. */
    Plan cleaned() {
        allocator.unassign(key);
        boolean clean = hasNoAddress() && service.condition().isEmpty();
        return plan(
                clean
                        ? Optional.empty()
                        : Optional.of(new DesiredStatus(List.of(), Optional.empty(), Optional.empty())),
                Optional.empty());
    }

    private boolean hasNoAddress() {
        return service.ingress().isEmpty()
                && !service.foreignIngress()
                && service.annotations().allocatedFrom().isEmpty();
    }

    Plan assigned(Assignment assignment) {
        return assigned(
                assignment,
                Optional.empty(),
                AssignedCondition.complete(withOverriddenAnnotations(PlanMessages.assigned(assignment))));
    }

    Plan assigned(Assignment assignment, Optional<Waiting> waiting, AssignedCondition condition) {
        Optional<String> pool = Optional.of(assignment.pool());
        boolean written = statusLists(assignment.addresses());
        if (written && service.annotations().allocatedFrom().equals(pool) && isConditionUpToDate(condition)) {
            return plan(Optional.empty(), waiting);
        }
        List<String> ingress = written
                ? service.ingress()
                : assignment.addresses().stream().map(IpAddress::toString).toList();
        return plan(Optional.of(new DesiredStatus(ingress, pool, Optional.of(condition))), waiting);
    }

    // MetalLB leaves Services without a condition, and taking them over must not rewrite all of them.
    private boolean isConditionUpToDate(AssignedCondition condition) {
        boolean neverHadOne = service.condition().isEmpty()
                && !service.conditionRemoved()
                && service.state().history().isEmpty()
                && service.state().historyAnnotation().isEmpty();
        return condition.isStoredIn(service)
                || neverHadOne
                        && (condition.isComplete()
                                || condition.reason().equals(PendingReason.SECOND_FAMILY_MISSING.condition()));
    }

    // Compares parsed IPs, because another spelling of the same IPv6 address needs no write.
    private boolean statusLists(List<IpAddress> addresses) {
        List<String> ingress = service.ingress();
        if (ingress.size() != addresses.size() || service.foreignIngress()) {
            return false;
        }
        for (int i = 0; i < addresses.size(); i++) {
            if (!IpAddress.tryParse(ingress.get(i)).equals(Optional.of(addresses.get(i)))) {
                return false;
            }
        }
        return true;
    }

    /** Warns about an IP of a node, the API server or an unmanaged Service, which the Service requests or its pool is meant for. */
    private void warnAboutLastResorts(Assignment assignment) {
        SkippedAddresses skipped = allocator.skipped();
        for (IpAddress address : assignment.addresses()) {
            if (!service.ingress().contains(address.toString())) {
                skipped.nodeOf(address)
                        .map(node -> PlanMessages.nodeAddress(address, node))
                        .or(() -> Optional.of(address)
                                .filter(skipped::isApiServerIp)
                                .map(PlanMessages::apiServerAddress))
                        .ifPresent(message -> events.add(warning(EventReason.NODE_ADDRESS, message)));
                skipped.unmanagedServiceOf(address)
                        .ifPresent(other -> events.add(
                                warning(EventReason.ADDRESS_CONFLICT, PlanMessages.unmanagedAddress(address, other))));
            }
        }
    }

    Plan plan(Optional<DesiredStatus> write, Optional<Waiting> waiting) {
        if (write.isPresent() && !write.get().leavesAddresses(service)) {
            events.addAll(service.annotations().deprecationWarnings());
            allocator.assignment(key).ifPresent(this::warnAboutLastResorts);
        }
        return new Plan(key, write, List.copyOf(events), waiting, before, allocator.assignment(key));
    }
}
