package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.ownership.AnnouncementPlanner;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Announce;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Unable;
import dev.metallbj.speaker.layer2.plan.AnnouncementPlan.Withdraw;
import dev.metallbj.speaker.layer2.plan.Coverage;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies each Service's plan to the {@link AddressTable}, and reports the changes. Owned by the announcer's loop
 * thread.
 */
public final class ServiceAnnouncements {
    private static final String NO_INTERFACE = "noInterface";

    /** A Service that this node replies for. */
    private static final class AnnouncedService {
        Coverage coverage = Coverage.NOTHING;

        /** Since when this node has replied for any of the IPs without a gap. */
        long since;

        /** The IPs that were last logged as announced. */
        List<IpAddress> logged = List.of();

        /** Whether the Service's status names this node. */
        boolean reported;
    }

    private final ClusterView cluster;
    private final AnnouncementPlanner planner;
    private final AddressTable table;
    private final AnnouncementLog log;
    private final Map<String, AnnouncedService> announced = new HashMap<>();
    private final InterfaceFailureTracker failures;
    private final AwayFromHomeTracker away;

    public ServiceAnnouncements(
            ClusterView cluster, AnnouncementPlanner planner, AddressTable table, AnnouncementLog log) {
        this.cluster = cluster;
        this.planner = planner;
        this.table = table;
        this.log = log;
        this.away = new AwayFromHomeTracker(log::awayFromHome);
        this.failures = new InterfaceFailureTracker(log::announceFailed);
    }

    /**
     * Evaluates the Service and applies the result.
     *
     * @param service the Service's namespace/name
     * @param again receives the other Services that have to be evaluated again as a result
     */
    public void reconcile(String service, long now, Consumer<String> again) {
        AnnouncedService current = announced.get(service);
        AnnouncementPlan plan = switch (cluster.service(service)) {
            case Lookup.Absent(String reason) -> {
                planner.forget(service, now, again);
                yield new Withdraw(reason);
            }
            case Lookup.Present(ServiceView view) ->
                planner.plan(service, view, current == null ? Coverage.NOTHING : current.coverage, now, again);
        };
        switch (plan) {
            case Announce announce -> {
                announce(service, announce, now);
                failures.update(
                        service, announce.unanswerable(), announce.coverage().interfaces(), now);
            }
            case Unable(List<IpAddress> ips, Interfaces interfaces) -> {
                withdraw(service, NO_INTERFACE);
                failures.update(service, ips, interfaces, now);
            }
            case Withdraw(String reason) -> {
                withdraw(service, reason);
                failures.end(service);
            }
        }
    }

    private void announce(String service, Announce plan, long now) {
        AnnouncedService current = announced.computeIfAbsent(service, _ -> new AnnouncedService());
        Coverage before = current.coverage;
        Coverage coverage = plan.coverage();
        if (!coverage.equals(before)) {
            before.ips().stream().filter(ip -> !coverage.ips().contains(ip)).forEach(ip -> table.release(ip, service));
            for (IpAddress ip : coverage.ips()) {

                table.hold(
                        ip,
                        service,
                        coverage.interfaces(),
                        !coverage.releasing().contains(ip),
                        coverage.standIn());
            }
            if (before.standIn().isPresent() || Collections.disjoint(before.ips(), coverage.ips())) {
                current.since = now;
            }
            current.coverage = coverage;
        }

        boolean owns = coverage.standIn().isEmpty();
        if (owns
                && !current.logged.equals(coverage.ips())
                && coverage.releasing().size() < coverage.ips().size()) {
            // An added IP causes no new Event: an interface gets its IPv6 link-local address a second after carrier.
            boolean isNew = Collections.disjoint(current.logged, coverage.ips());
            log.announced(service, plan.pool(), coverage.ips(), plan.origin(), isNew);
            current.logged = coverage.ips();
        }
        if (owns && (!current.reported || !coverage.interfaces().equals(before.interfaces()))) {
            log.owned(service, coverage.interfaces(), !plan.origin().from().isEmpty());
        } else if (!owns && current.reported) {
            log.disowned(service);
        }
        current.reported = owns;
        away.update(service, owns && plan.awayFromHome(), now);
    }

    private void withdraw(String service, String reason) {
        AnnouncedService current = announced.remove(service);
        if (current == null) {
            return;
        }
        current.coverage.ips().forEach(ip -> table.release(ip, service));
        if (!current.logged.isEmpty()) {
            log.withdrawn(service, current.logged, reason);
        }
        // While the speaker is replaced, its node keeps the Service.
        if (current.reported && !planner.isReplaced()) {
            log.disowned(service);
        }
        away.end(service);
    }

    /**
     * Stops replying for all Services.
     *
     * @param reason one word in camel case, for the log
     */
    public void withdrawAll(String reason) {
        List.copyOf(announced.keySet()).forEach(service -> withdraw(service, reason));
    }

    /** Returns the Services for which this node replies for the IP. */
    public Set<String> holders(IpAddress ip) {
        return table.holders(ip);
    }

    /** Returns a Service for which this node has announced the IP for at least the given time. */
    public Optional<String> ownedFor(IpAddress ip, long nanos, long now) {
        for (String service : table.holders(ip)) {
            AnnouncedService current = announced.get(service);
            if (current != null && !current.coverage.releasing().contains(ip) && now - current.since >= nanos) {
                return Optional.of(service);
            }
        }
        return Optional.empty();
    }

    /** Processes timeouts. */
    public void tick(long now) {
        away.tick(now);
        failures.tick(now);
    }

    /** Returns when {@link #tick} has work next. */
    public long nextDue() {
        return Math.min(away.nextDue(), failures.nextDue());
    }
}
