package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.controller.service.thread.Scheduler;
import dev.metallbj.controller.service.write.RepeatedWriteLimiter;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Turns plans into status changes and submits them, within the limit for repeated writes. A change also carries the
 * Events of failed attempts. Used on the reconciler thread.
 */
final class PlanSubmitter {
    private final StatusWriteQueue writes;
    private final AssignmentReporter reporter;
    private final RepeatedWriteLimiter limiter = new RepeatedWriteLimiter();
    private final Set<ServiceKey> scheduledRetries = new HashSet<>();
    private final Scheduler thread;
    private final Consumer<ServiceKey> reconcileAgain;

    /** @param reconcileAgain is called when a write that exceeded the limit may be repeated */
    PlanSubmitter(
            StatusWriteQueue writes,
            AssignmentReporter reporter,
            Scheduler thread,
            Consumer<ServiceKey> reconcileAgain) {
        this.thread = thread;
        this.reconcileAgain = reconcileAgain;
        this.writes = writes;
        this.reporter = reporter;
    }

    /** Forgets a Service that was deleted or is no longer managed by this controller. */
    void forget(ServiceKey service) {
        limiter.forget(service);
    }

    /** Counts a successful write toward the limit. */
    void written(StatusChange change) {
        if (limiter.written(change, thread.nanoTime())) {
            reporter.writeConflict(change);
        }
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
        boolean changesState = !state.equals(StoredState.of(service));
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
            submitWithinLimit(earlier.map(change::after).orElse(change));
            return true;
        }
        // The write succeeded, but its response was lost.
        earlier.filter(change -> change.isAppliedTo(service)).ifPresent(reporter::written);
        reporter.confirm(plan.service(), service);
        if (firstPass) {
            reporter.unchangedInFirstPass(service, plan.events());
        } else {
            reporter.unchanged(service, plan.events());
        }
        if (changesState) {
            submitWithinLimit(StatusChange.ofState(plan.service(), service, state));
        } else if (needsConfirmation(view)) {
            submitWithinLimit(StatusChange.ofConfirmation(plan.service(), service));
        } else {
            reporter.upToDate(plan.service());
        }
        return true;
    }

    /**
     * The IPs of a write with an unknown result stay occupied until the Service has a new revision. A Service with neither
     * an IP nor a condition gets one when its grace period ends.
     */
    private boolean needsConfirmation(ServiceView view) {
        return !writes.sentIps(view).isEmpty()
                && (!view.ingress().isEmpty() || view.condition().isPresent());
    }

    private void submitWithinLimit(StatusChange change) {
        ServiceKey service = change.service();
        Optional<Duration> delay = limiter.delay(change, thread.nanoTime());
        if (delay.isEmpty()) {
            writes.submit(change);
        } else if (scheduledRetries.add(service)) {
            thread.after(delay.get(), () -> {
                scheduledRetries.remove(service);
                reconcileAgain.accept(service);
            });
        }
    }
}
