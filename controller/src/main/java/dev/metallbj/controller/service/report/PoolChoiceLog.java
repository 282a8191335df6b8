package dev.metallbj.controller.service.report;

import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.service.plan.AddressHistory;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.runtime.log.LogEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains in the debug log why a Service gets its IPs from a pool. Used on the reconciler thread. */
public final class PoolChoiceLog {
    private static final Logger LOG = LoggerFactory.getLogger(PoolChoiceLog.class);

    /** A cluster can have 1,000 pools. */
    private static final int MAX_POOLS_LOGGED = 20;

    private PoolChoiceLog() {}

    /** Logs the choice if the plan gives the Service other IPs than its status lists. */
    public static void log(ServiceView service, Plan plan, Allocator allocator) {
        if (!LOG.isDebugEnabled()
                || plan.after().isEmpty()
                || plan.write()
                        .filter(write -> !write.ingress().equals(service.ingress()))
                        .isEmpty()) {
            return;
        }
        Assignment assignment = plan.after().get();
        LOG.atDebug()
                .addKeyValue("event", LogEvent.POOL_CHOSEN)
                .addKeyValue("service", service.key().toString())
                .addKeyValue("pool", assignment.pool())
                .addKeyValue("reason", reason(service, assignment, allocator))
                .addKeyValue(
                        "poolOrder",
                        allocator.describePoolOrder(service.allocationRequest()).stream()
                                .limit(MAX_POOLS_LOGGED)
                                .toList())
                .log("chose a pool for a Service");
    }

    static String reason(ServiceView service, Assignment assignment, Allocator allocator) {
        if (RequestedAddresses.of(service) instanceof RequestedAddresses.Specific) {
            return "the Service requests IPs of this pool";
        }
        if (!service.annotations().addressPool().isEmpty()) {
            return "the Service requests this pool";
        }
        if (AddressHistory.of(service, allocator).stream().anyMatch(assignment.addresses()::contains)) {
            return "the Service has or had an IP of this pool";
        }
        if (service.annotations()
                .legacyAllocatedFrom()
                .filter(assignment.pool()::equals)
                .isPresent()) {
            return "the annotation metallb.universe.tf/ip-allocated-from-pool prefers this pool";
        }
        return "this is the first pool that has free IPs of the Service's families";
    }
}
