package dev.metallbj.controller.service.plan;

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
    /** One pool change can give thousands of Services these reasons. */
    private static final List<PendingReason> POOL_REASONS = List.of(
            PendingReason.NO_POOLS,
            PendingReason.INVALID_CONFIGURATION,
            PendingReason.POOL_CHANGED,
            PendingReason.ADDRESS_REMOVED,
            PendingReason.PREVIOUS_POOL_MISSING);

    /** Returns whether only the condition changes. */
    public boolean leavesAddresses(ServiceView service) {
        return ingress.equals(service.ingress())
                && !service.foreignIngress()
                && pool.equals(service.annotations().allocatedFrom());
    }

    /** Returns whether the write can be deferred, because it only rewords the condition or reports a pool change. */
    public boolean canWait(ServiceView service) {
        return condition.isPresent()
                && leavesAddresses(service)
                && (service.condition().filter(condition.get()::agreesWith).isPresent()
                        || POOL_REASONS.stream().anyMatch(condition.get()::hasReason));
    }
}
