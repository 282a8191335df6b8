package dev.metallbj.controller.service.state;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.service.plan.AddressHistory;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.text.EventReason;
import java.util.List;
import java.util.Optional;

/**
 * Decides which conditions and annotation copies a Service should have (behaviour 3.7).
 *
 * <p>The controller writes a condition and its copy in one request. A copy that differs from its condition was
 * therefore removed or overwritten by another client, and is left alone from then on. This needs no memory, so it holds
 * across restarts.
 *
 * <p>Pure and not thread-safe; one instance per leadership term.
 */
public final class StoredStatePlanner {
    private static final ServiceEvent COPY_STOPPED = ServiceEvent.normal(
            EventReason.ANNOTATION_COPY_STOPPED,
            "The annotation " + HomeNode.ANNOTATION + " or " + Service.ADDRESS_HISTORY + " was removed, overwritten or"
                    + " rejected, so the controller no longer updates it on this Service. The IPs and the home node are"
                    + " not affected, because they are stored in the status. To stop writing these annotations on all"
                    + " Services, set the chart value controller.annotationCopies=false");

    /**
     * The decision for one Service.
     *
     * @param state what the Service should have
     * @param notice the Event for a Service whose copy is no longer updated
     */
    public record Decision(StoredState state, Optional<ServiceEvent> notice) {}

    private final Allocator allocator;
    private final boolean writesCopies;

    /** @param writesCopies the value of {@code --annotation-copies} */
    public StoredStatePlanner(Allocator allocator, boolean writesCopies) {
        this.allocator = allocator;
        this.writesCopies = writesCopies;
    }

    /** Decides the stored state for this plan. */
    public Decision plan(ServiceView service, Plan plan, HomePlan home) {
        StoredState before = service.state();
        boolean historyStopped = isHistoryCopyStopped(service);
        Optional<String> history = history(service, plan);
        Optional<String> historyAnnotation = before.historyAnnotation();
        if (history.isPresent() && !historyStopped) {
            historyAnnotation = history.filter(_ -> writesCopies)
                    .map(ips -> AddressHistory.annotation(ips, service, plan, allocator));
            if (!service.isLoadBalancer() && writesCopies) {
                history = Optional.empty(); // The copy is enough, so the status of another Service type stays clean.
            }
        } else if (history.isEmpty() && !service.isLoadBalancer()) {
            // A stored Service can have this entry without IPs, and a change back would then count as a restore.
            historyAnnotation = historyAnnotation.map(AddressHistory::withoutOwner);
        }
        StoredState after =
                new StoredState(home.home(), history, homeAnnotation(before, home, historyStopped), historyAnnotation);

        boolean homeStopped = before.home().isPresent()
                && home.home().isPresent()
                && !home.leavesAnnotation()
                && !after.homeAnnotation().equals(home.home());
        boolean notifies = writesCopies && (historyStopped || homeStopped);
        return new Decision(after, notifies ? Optional.of(COPY_STOPPED) : Optional.empty());
    }

    private Optional<String> history(ServiceView service, Plan plan) {
        StoredState state = service.state();
        Optional<DesiredStatus> move = plan.write().filter(write -> !write.leavesAddresses(service));
        // A Service that MetalLB assigned has no history, and taking it over must not cause a write.
        boolean migrates = isHistoryOutdated(service)
                && (state.history().isPresent() || state.historyAnnotation().isPresent());
        List<String> ips = move.map(DesiredStatus::ingress).orElse(service.ingress());
        // The condition would end the restore before the Service has its IPs back.
        if (move.isEmpty() && !migrates || service.isRestored() && ips.isEmpty()) {
            return state.history();
        }
        return Optional.of(AddressHistory.after(ips, service, allocator)).filter(history -> !history.isEmpty());
    }

    /** Returns whether the status has IPs that the condition does not list first, as after a write in a format before 6. */
    private static boolean isHistoryOutdated(ServiceView service) {
        return !service.ingress().isEmpty()
                && !AddressHistory.startsWith(service.state().history().orElse(""), service.ingress());
    }

    private static boolean isHistoryCopyStopped(ServiceView service) {
        StoredState state = service.state();
        Optional<String> copy = state.historyAnnotation().map(AddressHistory::withoutOwner);
        return state.history().isPresent()
                && !copy.equals(state.history())
                && !(isHistoryOutdated(service) && AddressHistory.startsWith(copy.orElse(""), service.ingress()));
    }

    private Optional<String> homeAnnotation(StoredState before, HomePlan plan, boolean historyStopped) {
        if (plan.leavesAnnotation()) {
            return before.homeAnnotation();
        }
        // An owner that removes one of the copies would remove the other one too.
        Optional<String> newCopy = plan.home().filter(_ -> writesCopies && !historyStopped);
        return switch (plan.input().annotation()) {
            case CURRENT, NEWER -> plan.home().filter(_ -> writesCopies);
            case EDITED -> plan.home().isPresent() ? newCopy : before.homeAnnotation();
            case ABSENT -> before.home().isEmpty() ? newCopy : Optional.empty();
            case STALE -> before.homeAnnotation();
        };
    }
}
