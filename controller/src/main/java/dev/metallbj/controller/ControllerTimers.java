package dev.metallbj.controller;

import dev.metallbj.controller.service.plan.ServicePlanner;
import java.time.Duration;

/**
 * The controller's long delays. Users cannot configure them; integration tests shorten them. Immutable.
 *
 * @param reassignmentGracePeriod how long a Service keeps an IP after its pool was deleted or its sharing became
 *     invalid
 * @param homeCorrectionDelay how long a new leader waits before it makes announcing nodes the home nodes. After a full
 *     outage, nodes return one by one, and the first one announces every IP for a while
 * @param statusPageLinger how long the status page's watches stay open after its last request
 */
public record ControllerTimers(
        Duration reassignmentGracePeriod, Duration homeCorrectionDelay, Duration statusPageLinger) {

    /** The values used in production. */
    public static final ControllerTimers DEFAULT =
            new ControllerTimers(ServicePlanner.GRACE_PERIOD, Duration.ofSeconds(30), Duration.ofMinutes(1));
}
