package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.SuggestedFix;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceView;
import java.util.List;
import java.util.Optional;

/**
 * The IPs, pool annotation and Assigned condition to write, in one request to the {@code status} subresource.
 *
 * @param ingress the complete new {@code status.loadBalancer.ingress[].ip}; empty to remove all
 * @param pool the new value of {@value ServiceAnnotations#ALLOCATED_FROM}; empty to remove the annotation
 * @param condition the new condition; empty to remove it
 */
public record DesiredStatus(List<String> ingress, Optional<String> pool, Optional<AssignedCondition> condition) {
    /** Returns whether only the condition changes. */
    public boolean leavesAddresses(ServiceView service) {
        return ingress.equals(service.ingress())
                && !service.foreignIngress()
                && pool.equals(service.annotations().allocatedFrom());
    }

    /**
     * Returns whether the write can be deferred, because it only rewords the condition or reports that there are no
     * usable pools, or that a Service keeps an IP after its pool has changed. A pool change can cause thousands of these.
     */
    public boolean canWait(ServiceView service) {
        if (condition.isEmpty() || !leavesAddresses(service)) {
            return false;
        }
        boolean onlyReworded =
                service.condition().isPresent() && service.condition().get().agreesWith(condition.get());
        String reason = condition.get().reason();
        return onlyReworded
                || SuggestedFix.in(condition.get().message()).equals(Optional.of(SuggestedFix.RESTORE_RANGE))
                || reason.equals(PendingReason.NO_POOLS.condition())
                || reason.equals(PendingReason.INVALID_CONFIGURATION.condition());
    }
}
