package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.controller.service.thread.Scheduler;
import dev.metallbj.controller.service.write.RepeatedWriteLimiter;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Turns plans into status changes and submits them, within the limit for repeated writes. A change also carries the
 * Events of failed attempts. Used on the reconciler thread.
 */
final class PlanSubmitter {
    private static final String HELD_BACK =
            "the previous controller did not release its Lease, and may still be assigning an IP."
                    + " The service gets its IP once that is ruled out, within " + Term.WRITE_TIMEOUT.toSeconds()
                    + " s";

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
     * @param needsNewRevision whether to write even if nothing changes
     * @return false if the write was deferred, in which case nothing was done
     */
    boolean submit(
            Service service,
            ServiceView view,
            Plan plan,
            StoredState state,
            boolean urgent,
            boolean firstPass,
            boolean needsNewRevision) {
        Optional<StatusChange> earlier = writes.withdraw(plan.service());
        boolean changesState = !state.equals(StoredState.of(service));
        if (plan.write().isPresent()) {
            if (!urgent
                    && !needsNewRevision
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
        } else if (needsConfirmation(view, needsNewRevision)) {
            submitWithinLimit(StatusChange.ofConfirmation(plan.service(), service));
        } else {
            reporter.upToDate(plan.service());
        }
        return true;
    }

    /**
     * Reports why the Service does not get its new IP yet.
     *
     * @param needsNewRevision whether to write even if the Service already has that report
     */
    void holdBack(Service service, ServiceView view, boolean needsNewRevision) {
        AssignedCondition condition =
                new AssignedCondition(!view.ingress().isEmpty(), PendingReason.LEADER_CHANGE.condition(), HELD_BACK);
        writes.withdraw(view.key());
        if (view.condition().filter(condition::agreesWith).isEmpty()) {
            DesiredStatus status = new DesiredStatus(
                    ServiceViews.entries(service), view.annotations().allocatedFrom(), Optional.of(condition));
            submitWithinLimit(StatusChange.of(
                    view.key(),
                    service,
                    status,
                    List.of(ServiceEvent.normal(EventReason.ASSIGNMENT_DELAYED, HELD_BACK))));
        } else if (needsNewRevision) {
            submitWithinLimit(StatusChange.ofConfirmation(view.key(), service));
        }
    }

    /**
     * The IPs of a write with an unknown result stay occupied until the Service has a new revision. A Service with neither
     * an IP nor a condition gets one when its grace period ends.
     */
    private boolean needsConfirmation(ServiceView view, boolean needsNewRevision) {
        return (needsNewRevision || !writes.sentIps(view).isEmpty())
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
