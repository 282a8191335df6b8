package dev.metallbj.controller.service.report;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.WaitingServices;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports pending Services, in a metric at once and in the log periodically. Used on the reconciler thread. */
public final class PendingServiceReporter {

    private static final Logger LOG = LoggerFactory.getLogger(PendingServiceReporter.class);

    /** The maximum number of Services in one log line. */
    private static final int MAX_LISTED_SERVICES = 10;

    /** The maximum length of the message about one Service. */
    private static final int MAX_MESSAGE_LENGTH = 200;

    private final GaugeFamily pending;
    private Set<String> reasons = Set.of();

    /** Registers the metric family. It has no series while no Service is pending. */
    public PendingServiceReporter(Metrics metrics) {
        pending = metrics.gauge(
                "metallb_controller_services_pending",
                "Number of services that have fewer IPs than they request, per reason",
                "reason");
    }

    /** Updates the metric. */
    public void count(WaitingServices waiting) {
        // A series that remains is never removed, because a concurrent scrape would miss it.
        Map<String, Integer> counts = waiting.countByReason();
        counts.forEach((reason, count) -> pending.set(count, reason));
        reasons.stream().filter(reason -> !counts.containsKey(reason)).forEach(pending::remove);
        reasons = counts.keySet();
    }

    /** Removes all series, because only the leader counts pending Services. */
    public void clear() {
        pending.clear();
    }

    /**
     * Logs the number of pending Services, their reasons and the oldest ones, if there are any (behaviour 10).
     *
     * @param message returns the message of a Service's condition
     */
    public void log(WaitingServices waiting, Function<ServiceKey, String> message) {
        List<ServiceKey> all = waiting.all();
        if (all.isEmpty()) {
            return;
        }
        LOG.atInfo()
                .addKeyValue("event", LogEvent.PENDING)
                .addKeyValue("count", all.size())
                .addKeyValue("reasons", waiting.countByReason().toString())
                .addKeyValue("services", describeOldest(waiting, message))
                .log("Services are pending");
    }

    /** Returns the Services that have been pending longest, each with its reason and truncated message. */
    public static List<String> describeOldest(WaitingServices waiting, Function<ServiceKey, String> message) {
        List<ServiceKey> all = waiting.all();
        List<String> longest = new ArrayList<>();
        for (ServiceKey service : all.subList(0, Math.min(MAX_LISTED_SERVICES, all.size()))) {
            waiting.waiting(service)
                    .ifPresent(why -> longest.add(line(service, why.reason().label(), message.apply(service))));
        }
        return longest;
    }

    private static String line(ServiceKey service, String reason, String message) {
        return service + ": " + reason
                + (message.isEmpty() ? "" : ": " + Truncation.escapeAndTruncate(message, MAX_MESSAGE_LENGTH));
    }
}
