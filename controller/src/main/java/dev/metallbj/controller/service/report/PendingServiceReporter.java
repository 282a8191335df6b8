package dev.metallbj.controller.service.report;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.WaitingServices;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.text.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports pending Services, in a metric at once and in the log periodically. Used on the reconciler thread. */
public final class PendingServiceReporter {

    private static final Logger LOG = LoggerFactory.getLogger(PendingServiceReporter.class);

    /** Services in one line. */
    private static final int NAMED = 10;

    /** The maximum length of the message about one Service. */
    private static final int WORDS = 200;

    private final GaugeFamily pending;

    /** Declares the family; while nothing waits it has no series. */
    public PendingServiceReporter(Metrics metrics) {
        pending = metrics.gauge(
                "metallb_controller_services_pending",
                "Number of services that have fewer IPs than they request, per reason",
                "reason");
    }

    /** Counts the Services that wait now. */
    public void count(WaitingServices waiting) {
        pending.clear();
        waiting.countByReason().forEach((reason, count) -> pending.set(count, reason));
    }

    /** Counts none: they are the leader's to count. */
    public void clear() {
        pending.clear();
    }

    /**
     * Logs the number of pending Services, their reasons and the oldest ones, if there are any (behaviour 10).
     *
     * @param words returns the message of a Service's condition
     */
    public void log(WaitingServices waiting, Function<ServiceKey, String> words) {
        List<ServiceKey> all = waiting.all();
        if (all.isEmpty()) {
            return;
        }
        LOG.atInfo()
                .addKeyValue("event", "pending")
                .addKeyValue("count", all.size())
                .addKeyValue("reasons", waiting.countByReason().toString())
                .addKeyValue("services", longest(waiting, words))
                .log("Services are pending");
    }

    /** Returns the Services that have been pending longest, each with its reason and truncated message. */
    public static List<String> longest(WaitingServices waiting, Function<ServiceKey, String> words) {
        List<ServiceKey> all = waiting.all();
        List<String> longest = new ArrayList<>();
        for (ServiceKey service : all.subList(0, Math.min(NAMED, all.size()))) {
            waiting.waiting(service)
                    .ifPresent(why -> longest.add(line(service, why.reason().label(), words.apply(service))));
        }
        return longest;
    }

    private static String line(ServiceKey service, String reason, String words) {
        return service + ": " + reason + (words.isEmpty() ? "" : ": " + Truncation.escapeAndTruncate(words, WORDS));
    }
}
