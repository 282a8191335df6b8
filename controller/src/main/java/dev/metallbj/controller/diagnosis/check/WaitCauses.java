package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.allocator.SuggestedFix;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.service.request.PendingReason;
import java.util.Optional;

/** Explains the controller's timed waits, during which a Service stays as it is. */
final class WaitCauses {
    private record Wait(ProblemCode code, String title, String fix) {}

    private WaitCauses() {}

    /**
     * Returns the cause if the reason is that of a timed wait.
     *
     * @param text the message of the Service's condition, without its fix
     */
    static Optional<Cause> find(ClusterSnapshot snapshot, ServiceInfo service, PendingReason reason, String text) {
        String pool = "pool \"" + service.pool() + "\"";
        String orLoseIp =
                ". Otherwise, the Service gets an IP from another pool if it can, which breaks its connections";
        boolean hasGatewayIp = service.ips().stream()
                .anyMatch(ip -> snapshot.owned().gateways().contains(ip)
                        && snapshot.config().poolOf(ip).isPresent());
        Wait wait = switch (reason) {
            case POOL_CHANGED ->
                new Wait(
                        ProblemCode.NOT_ASSIGNED,
                        "Waiting for a changed pool",
                        "wait until the pool has settled, which needs no action");
            case ADDRESS_REMOVED ->
                hasGatewayIp
                        ? new Wait(
                                ProblemCode.GATEWAY_ADDRESS,
                                "Service has a gateway's IP",
                                "wait until the Service has another IP, and remove the gateway's from the pool")
                        : new Wait(
                                ProblemCode.REQUEST_NOT_ALLOWED,
                                "IP removed from its pool",
                                SuggestedFix.RESTORE_RANGE.sentence()
                                        + " Otherwise, the Service gets another IP if it can, which breaks its connections");
            case NAMESPACE_EXCLUDED ->
                new Wait(
                        ProblemCode.REQUEST_NOT_ALLOWED,
                        "Pool no longer allows the namespace",
                        "to keep the IP, restore the labels of namespace \""
                                + service.key().namespace() + "\", or allow it in the serviceAllocation of " + pool
                                + orLoseIp);
            case SERVICE_EXCLUDED ->
                new Wait(
                        ProblemCode.REQUEST_NOT_ALLOWED,
                        "Pool no longer selects the Service",
                        "to keep the IP, restore the Service's labels, or select it with the serviceSelectors of "
                                + pool + orLoseIp);
            case SHARING_CHANGED ->
                new Wait(
                        ProblemCode.ADDRESS_IN_USE,
                        "Services no longer share their IP",
                        SuggestedFix.RESTORE_SHARING.sentence() + " With Local, they also need the same selector");
            case PREVIOUS_POOL_MISSING ->
                new Wait(
                        ProblemCode.REQUESTED_POOL_MISSING,
                        "Pool of the previous IP is missing",
                        SuggestedFix.RESTORE_POOL.sentence() + " Otherwise, the Service gets another IP if it can");
            default -> null;
        };
        return Optional.ofNullable(wait)
                .map(found -> Cause.error(found.code, ObjectName.service(service.key()), text)
                        .withTitle(found.title)
                        .fix(found.fix)
                        .withValue(service.pool())
                        .groupedBy(reason.condition()));
    }
}
