package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds back new IPs while a write of the previous leader may still be stored (ADR 10). Such a write names the revision
 * of a Service that awaited an IP, so it fails once that Service has a new revision. Nothing is written for this purpose
 * until an IP must be assigned. Pure; used on the reconciler thread.
 */
public final class LateWriteFence {
    private enum State {
        /** The first pass is finding the Services that await an IP. */
        COLLECTING,
        /** No Service needs a new IP yet. */
        IDLE,
        /** The suspects are getting new revisions. */
        CONFIRMING,
        /** No earlier write can be stored any more. */
        OPEN
    }

    /** The revisions for which the previous leader may have sent a new IP. */
    private final Map<ServiceKey, Long> suspects = new LinkedHashMap<>();

    private final Set<ServiceKey> held = new LinkedHashSet<>();
    private State state;

    /** @param mayHaveLateWrites false if the previous leader has released the Lease, or there was none */
    public LateWriteFence(boolean mayHaveLateWrites) {
        state = mayHaveLateWrites ? State.COLLECTING : State.OPEN;
    }

    /** Returns whether no write of an earlier term can be stored any more. */
    public boolean isOpen() {
        return state == State.OPEN;
    }

    /**
     * Returns whether the plan's write must wait. If so, {@link #takeDue} returns the Service later.
     *
     * @param isContested whether a Service that may not share its IP has that too. The previous leader may have moved either
     */
    public boolean holdsBack(ServiceView service, Plan plan, boolean isContested) {
        if (isOpen()) {
            return false;
        }
        ServiceKey key = service.key();
        boolean addsIp = plan.write()
                .filter(write -> !service.ingress().containsAll(write.ingress()))
                .isPresent();
        boolean isSatisfied = plan.after().isPresent()
                && !isContested
                && plan.waiting().isEmpty()
                && service.condition()
                        .filter(condition -> !condition.isComplete())
                        .isEmpty();
        if (state == State.COLLECTING && service.isLoadBalancer() && (addsIp || !isSatisfied)) {
            suspects.put(key, service.revision());
        }
        // Two writes to the same revision exclude each other.
        if (addsIp && (state == State.COLLECTING || suspects.size() > (suspects.containsKey(key) ? 1 : 0))) {
            held.add(key);
            return true;
        }
        return false;
    }

    /** Returns whether the Services that are held back get a condition that reports it. */
    public boolean isConfirming() {
        return state == State.CONFIRMING;
    }

    /** Returns whether other Services wait until this one has a new revision. */
    public boolean needsNewRevision(ServiceKey service) {
        return isConfirming() && suspects.containsKey(service);
    }

    /** Records a stored revision of a Service. */
    public void record(ServiceView service) {
        suspects.computeIfPresent(service.key(), (_, revision) -> revision == service.revision() ? revision : null);
    }

    /** Forgets a Service that was deleted or is no longer managed. */
    public void forget(ServiceKey service) {
        suspects.remove(service);
        held.remove(service);
    }

    /** Ends the wait, because the API server has ended every request of the previous term by now. */
    public void expire() {
        suspects.clear();
    }

    /** Returns the Services that must be reconciled again, in order. Call it whenever all Services are planned. */
    public List<ServiceKey> takeDue() {
        State before = state;
        if (suspects.isEmpty()) {
            state = State.OPEN;
        } else if (state != State.CONFIRMING) {
            state = held.isEmpty() ? State.IDLE : State.CONFIRMING;
        }
        if (state == before || state == State.IDLE) {
            return List.of();
        }
        Set<ServiceKey> due = new LinkedHashSet<>(held);
        due.addAll(suspects.keySet());
        held.clear();
        return List.copyOf(due);
    }
}
