package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Turns plans into changes on their way to the API server, each with all the events that belong to it: also those of an attempt that did not get through, and
 * of what was decided while another write was under way. On the reconciler's thread.
 */
final class PlannedWrites {
    private final StatusWrites writes;
    private final AssignmentReport report;
    private final Map<ServiceKey, StatusChange> reserved = new HashMap<>();

    PlannedWrites(StatusWrites writes, AssignmentReport report) {
        this.writes = writes;
        this.report = report;
    }

    /** A write is under way: this plan gives the Service an address, and is made again afterwards. */
    void reserve(Service service, Plan plan) {
        if (plan.write().isPresent() && plan.after().isPresent()) {
            reserved.put(
                    plan.service(),
                    StatusChange.of(plan.service(), service, plan.write().get(), plan.events()));
        }
    }

    /** The Service is gone, or none of ours. */
    void forget(ServiceKey service) {
        reserved.remove(service);
    }

    /**
     * Has written what the plan asks for, and says what it says.
     *
     * @param state the home node and address history that the Service should have
     * @param now whether to write even what can wait
     * @param found whether this is the first look at the Service after a start
     * @return false when there is something to write that can wait; then nothing was done
     */
    boolean carryOut(Service service, ServiceView view, Plan plan, StoredState state, boolean now, boolean found) {
        Optional<StatusChange> earlier = writes.withdraw(plan.service());
        Optional<StatusChange> before =
                Optional.ofNullable(reserved.remove(plan.service())).or(() -> earlier);
        boolean changesState = !state.equals(view.state());
        if (plan.write().isPresent()) {
            if (!now && !changesState && earlier.isEmpty() && plan.write().get().canWait(view)) {
                return false;
            }
            StatusChange change = StatusChange.of(
                            plan.service(), service, plan.write().get(), plan.events())
                    .withState(state);
            writes.submit(before.map(change::after).orElse(change));
            return true;
        }
        // The answer to a write was lost, but the write was not.
        earlier.filter(change -> change.isDoneIn(service)).ifPresent(report::written);
        if (found) {
            report.found(service, plan.events());
        } else {
            report.unchanged(service, plan.events());
        }
        if (changesState) {
            writes.submit(StatusChange.ofState(plan.service(), service, state));
        } else {
            report.upToDate(plan.service());
        }
        return true;
    }
}
