package dev.metallbj.controller.service.plan;

import dev.metallbj.controller.allocator.Assignment;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceEvent;
import java.util.List;
import java.util.Optional;

/**
 * The decision for one Service. The allocator has already been changed, and the caller carries out the rest.
 *
 * @param write empty if nothing needs to be written
 * @param events the Events to emit once the write has succeeded. Without a write, they were emitted when the condition
 *     was written; for a Service without a condition, the caller must avoid repeating them
 * @param waiting why the Service lacks something that it requests; empty if it does not
 * @param before the Service's assignment before this plan
 * @param after its assignment now
 */
public record Plan(
        ServiceKey service,
        Optional<DesiredStatus> write,
        List<ServiceEvent> events,
        Optional<Waiting> waiting,
        Optional<Assignment> before,
        Optional<Assignment> after) {}
