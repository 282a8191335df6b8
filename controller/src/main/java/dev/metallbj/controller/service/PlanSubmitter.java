package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Turns plans into status changes and submits them. A change also carries the Events of failed attempts, and of plans
 * made while another write was in flight. Used on the reconciler thread.
 */
final class PlanSubmitter {
    private final StatusWriteQueue writes;
    private final AssignmentReporter reporter;
    private final Map<ServiceKey, StatusChange> reserved = new HashMap<>();

    PlanSubmitter(StatusWriteQueue writes, AssignmentReporter reporter) {
        this.writes = writes;
        this.reporter = reporter;
    }

    /**
     * Remembers the Events of a plan that assigns an IP while a write is in flight. The plan is made again afterwards.
     */
    void reserve(Service service, Plan plan) {
        if (plan.write().isPresent() && plan.after().isPresent()) {
            reserved.put(
                    plan.service(),
                    StatusChange.of(plan.service(), service, plan.write().get(), plan.events()));
        }
    }

    /** Forgets a Service that was deleted or is no longer managed by this controller. */
    void forget(ServiceKey service) {
        reserved.remove(service);
    }

    /**
     * Submits the plan's write, or reports its Events if there is nothing to write.
     *
     * @param state the home node and address history that the Service should have
     * @param urgent whether to submit a write that could be deferred
     * @param firstPass whether this is the first pass after a start
     * @return false if the write was deferred, in which case nothing was done
     */
    boolean submit(Service service, ServiceView view, Plan plan, StoredState state, boolean urgent, boolean firstPass) {
        Optional<StatusChange> earlier = writes.withdraw(plan.service());
        Optional<StatusChange> before =
                Optional.ofNullable(reserved.remove(plan.service())).or(() -> earlier);
        boolean changesState = !state.equals(view.state());
        if (plan.write().isPresent()) {
            if (!urgent
                    && !changesState
                    && earlier.isEmpty()
                    && plan.write().get().canWait(view)) {
                return false;
            }
            StatusChange change = StatusChange.of(
                            plan.service(), service, plan.write().get(), plan.events())
                    .withState(state);
            writes.submit(before.map(change::after).orElse(change));
            return true;
        }
        // The write succeeded, but its response was lost.
        earlier.filter(change -> change.isAppliedTo(service)).ifPresent(reporter::written);
        if (firstPass) {
            reporter.unchangedInFirstPass(service, plan.events());
        } else {
            reporter.unchanged(service, plan.events());
        }
        if (changesState) {
            writes.submit(StatusChange.ofState(plan.service(), service, state));
        } else {
            reporter.upToDate(plan.service());
        }
        return true;
    }
}
