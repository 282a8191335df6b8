package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.service.request.PendingReason;
import dev.metallbj.controller.service.request.ServiceEvent;
import java.util.List;
import java.util.Optional;

/**
 * The IPs that the current pools offer a Service, before any wait is considered.
 *
 * @param assignment the IPs that it would have; empty for none
 * @param shortfall what it would lack; empty if it would be satisfied
 * @param events the Events to emit if it gets these IPs
 */
record Selection(Optional<Assignment> assignment, Optional<Shortfall> shortfall, List<ServiceEvent> events) {
    /** What a Service lacks. */
    enum Lack {
        /** It gets no IP, or not the requested one. */
        UNMET,
        MALFORMED_REQUEST,
        REQUIRED_FAMILY,
        PREFERRED_FAMILY
    }

    /** @param problem the cause, and the suggested fix */
    record Shortfall(Lack lack, PendingReason reason, String problem) {}

    /** Returns whether the Service would have the IP or pool that it requests, if it requests one. */
    boolean meetsRequest() {
        return shortfall
                .filter(found -> found.lack() == Lack.UNMET || found.lack() == Lack.MALFORMED_REQUEST)
                .isEmpty();
    }
}
