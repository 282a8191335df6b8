package dev.metallbj.speaker.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.bgp.routes.RouteDecision;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.bgp.routes.RouteTable;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.layer2.telemetry.ServiceLogFormatter;
import dev.metallbj.speaker.status.BgpStatuses;
import dev.metallbj.text.EventReason;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the Services that BGP announces in the log, Events, a metric and ServiceBGPStatus objects. Reports are queued
 * until {@link #flush}, so that they do not delay routes.
 */
final class ServiceReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceReporter.class);

    private record Transition(String service, Optional<Announce> before, RouteDecision after) {}

    private final String node;
    private final ServiceLogFormatter lines;
    private final ServiceEvents events;
    private final AnnounceMetrics metrics;
    private final BgpStatuses statuses;
    private final RouteTable table;
    private final Queue<Transition> pending = new ArrayDeque<>();
    private final Set<String> conflicting = new HashSet<>();

    ServiceReporter(
            String node, ServiceEvents events, AnnounceMetrics metrics, BgpStatuses statuses, RouteTable table) {
        this.node = node;
        this.lines = new ServiceLogFormatter(LOG, "bgp", node);
        this.events = events;
        this.metrics = metrics;
        this.statuses = statuses;
        this.table = table;
    }

    void decided(String service, Optional<Announce> before, RouteDecision after) {
        if (before.isPresent() ? !before.get().equals(after) : after instanceof Announce) {
            pending.add(new Transition(service, before, after));
        }
    }

    /** Reports at most {@code limit} changes, and returns whether the queue is empty. */
    boolean flush(int limit) {
        for (int i = 0; i < limit && !pending.isEmpty(); i++) {
            report(pending.remove());
        }
        return pending.isEmpty();
    }

    private void report(Transition transition) {
        String service = transition.service();
        List<IpAddress> before = transition.before().map(Announce::ips).orElse(List.of());
        switch (transition.after()) {
            case Announce now -> {
                statuses.putService(service, now.peers());
                if (!now.ips().equals(before)) {
                    metrics.byBgp(service, before, now.ips());
                    lines.announced(service, now.pool(), now.ips());
                    events.normal(service, EventReason.NODE_ASSIGNED, lines.assigned(), Map.of());
                }
                reportConflict(service, now);
            }
            case RouteDecision.Withhold(String reason) -> {
                statuses.putService(service, List.of());
                metrics.byBgp(service, before, List.of());
                conflicting.remove(service);
                lines.withdrawn(service, before, reason);
            }
        }
    }

    private void reportConflict(String service, Announce announce) {
        Set<String> advertisements = table.conflicting(announce);
        if (advertisements.isEmpty()) {
            conflicting.remove(service);
        } else if (conflicting.add(service)) {
            events.warning(
                    service,
                    EventReason.CONFLICTING_ADVERTISEMENTS,
                    "the BGPAdvertisements "
                            + String.join(", ", advertisements)
                            + " set different "
                            + String.join(" and ", table.conflictingFields(announce))
                            + " values for the same route, so node \""
                            + node
                            + "\" sends the highest: make them equal, or give them different peers or nodes");
        }
    }
}
