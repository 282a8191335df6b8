package dev.metallbj.controller.status.check;

import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.controller.status.check.ServiceStatus.State;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.BgpState.Route;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.DataGap.Topic;
import dev.metallbj.controller.status.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Endpoints;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Determines the state of each Service, and the reason if it is pending or not announced. */
final class ServiceChecks {
    private final CheckContext context;
    private final ClusterSnapshot snapshot;
    private final boolean knowsAnnouncements;
    private final Layer2Causes layer2;
    private final long processed;
    private final Map<String, Instant> lastWriteByNode = new HashMap<>();

    /** Thousands of Services may have equal causes, which share one instance. */
    private final Map<Cause, Cause> interned = new HashMap<>();

    private ServiceChecks(CheckContext context) {
        this.context = context;
        snapshot = context.snapshot;
        knowsAnnouncements = snapshot.onDemand().knows(Topic.ANNOUNCEMENTS);
        layer2 = new Layer2Causes(context);
        processed = snapshot.services().stream()
                .filter(AllocationCauses::isProcessed)
                .count();
        for (List<Announcement> announcements :
                snapshot.onDemand().announcements().values()) {
            announcements.forEach(
                    status -> lastWriteByNode.merge(status.node(), status.since(), (a, b) -> a.isAfter(b) ? a : b));
        }
    }

    static List<ServiceStatus> run(CheckContext context) {
        ServiceChecks checks = new ServiceChecks(context);
        List<ServiceStatus> services =
                context.snapshot.services().stream().map(checks::check).toList();
        services.forEach(context::link);
        return services;
    }

    private ServiceStatus check(ServiceInfo service) {
        List<Cause> causes = new ArrayList<>(context.causesFor(service));
        Optional<Cause> allocation = AllocationCauses.find(context, service, processed);
        Optional<Announcement> announcement = Optional.empty();
        List<Route> routes = List.of();
        Optional<Cause> reason = allocation;
        State state = State.WAITING;
        if (!service.addresses().isEmpty()) {
            announcement = announcement(service);
            routes = context.bgp.sentRoutes(service);
            if (announcement.isPresent() || !routes.isEmpty()) {
                state = State.ANNOUNCED;
                reason = Optional.empty();
                BgpChecks.sessionsDown(context, service).forEach(cause -> causes.add(cause.withLevel(Level.WARNING)));
            } else {
                reason = whyNotAnnounced(service);
                state = reason.isPresent() ? State.SILENT : State.UNKNOWN;
            }
            allocation.ifPresent(cause -> causes.add(cause.withLevel(Level.WARNING)));
        }
        service.unknownAnnotations().forEach(key -> causes.add(AllocationCauses.unknownAnnotation(service, key)));
        reason.ifPresent(cause -> {
            causes.remove(cause);
            causes.addFirst(cause);
        });
        causes.replaceAll(cause -> interned.computeIfAbsent(cause, same -> same));
        return new ServiceStatus(service, state, announcement, routes, List.copyOf(causes), reason.isPresent());
    }

    /** Returns the newest status of a live node. A dead node's status remains until another node takes over. */
    private Optional<Announcement> announcement(ServiceInfo service) {
        Announcement newest = null;
        for (Announcement status : snapshot.onDemand().announcements().getOrDefault(service.key(), List.of())) {
            if (context.nodes.mayAnnounce(status.node())
                    && (newest == null || status.since().isAfter(newest.since()))) {
                newest = status;
            }
        }
        return Optional.ofNullable(newest);
    }

    /** Returns empty if the reason cannot be known, or if the gap is probably part of a move or a speaker restart. */
    private Optional<Cause> whyNotAnnounced(ServiceInfo service) {
        if (!snapshot.knowsElectionInputs()) {
            return Optional.empty();
        }
        if (!snapshot.onDemand().isWatched()) {
            return layer2.find(service).filter(cause -> Layer2Causes.CONFIGURATION_CODES.contains(cause.code()));
        }
        if (!knowsAnnouncements) {
            return Optional.empty();
        }
        Endpoints endpoints = snapshot.endpoints().get(service.key());
        if (endpoints != null && !endpoints.anyServing()) {
            return Optional.of(
                    Cause.warning(ProblemCode.NO_ENDPOINTS, ObjectName.CLUSTER, "no ready endpoints")
                            .fix(
                                    "start Pods that match the selector, and check their readiness: `kubectl get endpointslices -A`"));
        }
        if (context.bgp.isOnlyProtocol(service)) {
            return BgpChecks.whyNotAdvertised(context, service);
        }
        return layer2.find(service)
                .or(() -> context.reported(service, ProblemCode.ADDRESS_CONFLICT))
                .or(() -> explainMissingStatus(service));
    }

    private Optional<Cause> explainMissingStatus(ServiceInfo service) {
        if (!context.hasPersisted(service.key()) || context.nodes.isAnyRestarting()) {
            return Optional.empty();
        }
        if (snapshot.speakers().isEmpty()) {
            return Optional.of(NodeChecks.noSpeakers(context));
        }
        if (!(context.election.decide(service) instanceof Decision.Announce decision)) {
            return Optional.empty();
        }
        // A speaker writes only a few dozen statuses per second, so a large failover takes a while to appear.
        String node = decision.winner();
        SpeakerInfo speaker = snapshot.speakers().get(node);
        if (speaker == null
                || !snapshot.hasElapsed(lastWriteByNode.getOrDefault(node, Instant.EPOCH), Diagnosis.GRACE_PERIOD)) {
            return Optional.empty();
        }
        String text = "node " + node + " wins the election, but its speaker reports no announcement";
        return Optional.of(Cause.error(ProblemCode.NOT_ANNOUNCED, ObjectName.node(node), text)
                .fix("check the Service's Events and the speaker's log: " + context.kubectl("logs " + speaker.pod())));
    }
}
