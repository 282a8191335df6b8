package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.diagnosis.check.ServiceStatus.State;
import dev.metallbj.controller.diagnosis.model.ElectionModel;
import dev.metallbj.controller.diagnosis.model.NodeHealth;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.SharedIp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines the state of each Service, and the reason if it is pending or not announced. Each IP and protocol needs a
 * speaker's report. Without one, the Service is unknown until there is a cause.
 */
final class ServiceChecks {
    private static final int MAX_NAMED_SHARERS = 5;

    /** Keeps an announced Service from being green. It is not a problem. */
    private static final Cause UNDECIDED = Cause.error(
                    ProblemCode.STATUS_UNKNOWN, "A possible fault is in its grace period, so a check has no result yet")
            .withLevel(Level.UNKNOWN)
            .groupedBy("grace-period");

    private final CheckContext context;
    private final ClusterSnapshot snapshot;
    private final boolean knowsAnnouncements;
    private final Layer2Causes layer2;
    private final ElectionModel standInElection;
    private final ReachabilityChecks reachability;
    private final InterfaceChecks interfaces;
    private final SplitCheck split;
    private final long processed;
    private final Map<String, Instant> lastWriteByNode = new HashMap<>();
    private final Map<IpAddress, NodeInfo> nodesByOwnAddress = new HashMap<>();
    private final Map<Announcement, Set<IpFamily>> repliedFamilies = new HashMap<>();

    /** Thousands of Services may have equal causes, which share one instance. */
    private final Map<Cause, Cause> interned = new HashMap<>();

    private ServiceChecks(CheckContext context) {
        this.context = context;
        snapshot = context.snapshot;
        knowsAnnouncements = snapshot.onDemand().knows(Topic.ANNOUNCEMENTS);
        layer2 = new Layer2Causes(context);
        standInElection = context.election.withStandIns();
        reachability = new ReachabilityChecks(context, layer2);
        interfaces = new InterfaceChecks(context);
        split = new SplitCheck(context);
        snapshot.nodes()
                .values()
                .forEach(node -> node.view().addresses().forEach(ip -> nodesByOwnAddress.put(ip, node)));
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
        if (!context.snapshot.onDemand().knows(Topic.ENDPOINTS)
                && services.stream().anyMatch(status -> status.state() == State.ANNOUNCED)) {
            context.undecided.add(Check.ANNOUNCEMENTS); // Their ports and IP families have not been checked.
        }
        return services;
    }

    private ServiceStatus check(ServiceInfo service) {
        List<Cause> causes = new ArrayList<>(context.causesFor(service));
        Optional<Cause> allocation = AllocationCauses.find(context, service, processed);
        boolean hasIp = !service.addresses().isEmpty();
        Optional<Announcement> reported = hasIp ? announcement(service) : Optional.empty();
        Optional<Announcement> byKernel = hasIp && reported.isEmpty() ? kernelReplies(service) : Optional.empty();
        byKernel.ifPresent(status -> causes.add(ownAddress(service, status.node())));
        Optional<Announcement> announcement = reported.or(() -> byKernel);
        List<Route> routes = hasIp ? context.bgp.sentRoutes(service) : List.of();
        List<String> unannounced = List.of();
        Optional<Cause> reason = allocation;
        State state = State.WAITING;
        if (hasIp) {
            context.decide(Check.NODE_NETWORKING, () -> interfaces.checkFailover(service));
            List<String> noLayer2 = byKernel.isPresent() ? List.of() : withoutLayer2(service, announcement);
            List<String> noBgp = withoutBgp(service, routes);
            List<Cause> gateways = causes.stream()
                    .filter(cause -> cause.code() == ProblemCode.GATEWAY_ADDRESS)
                    .map(cause -> cause.withLevel(Level.ERROR))
                    .toList();
            // A status covers the whole Service, so it does not show that one of two IPs is a gateway's.
            unannounced = noLayer2.isEmpty() && gateways.isEmpty()
                    ? List.of()
                    : service.addresses().stream()
                            .filter(ip -> (noLayer2.contains(ip) && noBgp.contains(ip))
                                    || gateways.stream()
                                            .anyMatch(cause -> cause.value().equals(ip)))
                            .toList();
            List<Cause> gaps = new ArrayList<>(gateways);
            List<Cause> risks = new ArrayList<>();
            boolean isDecided = context.decide(Check.ANNOUNCEMENTS, () -> {
                gaps.addAll(gateways.isEmpty() ? explain(service, announcement, noLayer2, noBgp) : List.of());
                risks.addAll(reachability.find(service, announcement, routes));
            });
            if (unannounced.isEmpty()) {
                state = State.ANNOUNCED;
                reason = Optional.empty();
                gaps.forEach(cause -> causes.add(cause.withLevel(Level.WARNING)));
            } else {
                state = gaps.stream().allMatch(cause -> isOnlyUnreported(service, cause))
                        ? State.UNKNOWN
                        : State.SILENT;
                reason = gaps.stream().findFirst().map(cause -> allowForSplit(service, cause));
                causes.addAll(gaps);
            }
            causes.addAll(risks);
            if (state == State.ANNOUNCED && !isDecided) {
                causes.add(UNDECIDED);
            }
            allocation.ifPresent(cause -> causes.add(cause.withLevel(Level.WARNING)));
        }
        AllocationCauses.deletion(service).ifPresent(causes::add);
        service.unknownAnnotations().forEach(key -> causes.add(AllocationCauses.unknownAnnotation(service, key)));
        reason.ifPresent(cause -> {
            causes.removeIf(other -> other.id().equals(cause.id()));
            causes.addFirst(cause);
        });
        causes.replaceAll(cause -> interned.computeIfAbsent(cause, same -> ValuesAdvice.addTo(same, context.snapshot)));
        return new ServiceStatus(
                service, state, announcement, routes, unannounced, List.copyOf(causes), reason.isPresent());
    }

    /** The side of a split without the API server cannot write a status, so a missing one proves nothing. */
    private boolean isOnlyUnreported(ServiceInfo service, Cause cause) {
        return cause.code() == ProblemCode.NOT_ANNOUNCED && split.canExplain(service, cause);
    }

    private Cause allowForSplit(ServiceInfo service, Cause cause) {
        return split.canExplain(service, cause) ? cause.withRemark(SplitCheck.REMARK) : cause;
    }

    /** A ServiceL2Status covers the whole Service, but its node may not reach the clients of each IP. */
    private List<String> withoutLayer2(ServiceInfo service, Optional<Announcement> announcement) {
        if (announcement.isEmpty()) {
            return service.addresses();
        }
        Set<IpFamily> families = repliedFamilies.computeIfAbsent(announcement.get(), this::findFamilies);
        return service.addresses().stream()
                .filter(ip -> !families.contains(ServiceInfo.familyOf(ip))
                        || IpAddress.tryParse(ip)
                                .flatMap(parsed -> interfaces.fault(announcement.get(), parsed))
                                .isPresent())
                .toList();
    }

    private Set<IpFamily> findFamilies(Announcement announcement) {
        List<String> allowed = announcement.links();
        return snapshot.report(announcement.node())
                .usableInterfaces()
                .map(links -> links.stream()
                        .filter(link -> allowed.isEmpty() || allowed.contains(link.interfaceName()))
                        .flatMap(link -> link.families().stream())
                        .collect(Collectors.toSet()))
                .orElseGet(() -> Set.of(IpFamily.values()));
    }

    private List<String> withoutBgp(ServiceInfo service, List<Route> routes) {
        return routes.isEmpty()
                ? service.addresses()
                : service.addresses().stream()
                        .filter(ip -> !context.bgp.carries(routes, ServiceInfo.familyOf(ip)))
                        .toList();
    }

    /** Returns the newest status of a live node. A dead node's status remains until another node takes over. */
    private Optional<Announcement> announcement(ServiceInfo service) {
        if (context.bgp.isOnlyProtocol(service) && !anySpeakerRejectsConfiguration()) {
            // After a switch to BGP, speakers delete only a few dozen statuses per second.
            return Optional.empty();
        }
        Announcement newest = null;
        for (Announcement status : snapshot.onDemand().announcements().getOrDefault(service.key(), List.of())) {
            if (isCurrent(service, status.node())
                    && (newest == null || status.since().isAfter(newest.since()))) {
                newest = status;
            }
        }
        return Optional.ofNullable(newest);
    }

    /** Returns the node whose kernel serves the Service without a speaker, because all its IPs are the node's own. */
    private Optional<Announcement> kernelReplies(ServiceInfo service) {
        List<IpAddress> ips = service.ips();
        NodeInfo node = ips.isEmpty() ? null : nodesByOwnAddress.get(ips.getFirst());
        if (node == null
                || !node.isReady()
                || context.nodes.state(node.name()) == NodeHealth.State.DOWN
                || !node.view().addresses().containsAll(ips)
                // Outside the pools, node addresses are the work of another load balancer.
                || snapshot.config().poolOf(ips.getFirst()).isEmpty()
                || context.bgp.isOnlyProtocol(service)) {
            return Optional.empty();
        }
        Endpoints endpoints = snapshot.endpointsOf(service.key());
        boolean canServe = endpoints == null
                || (service.isLocal() ? endpoints.servingNodes().contains(node.name()) : endpoints.anyServing());
        return canServe ? Optional.of(new Announcement(node.name(), List.of(), service.created())) : Optional.empty();
    }

    private static Cause ownAddress(ServiceInfo service, String node) {
        String text = service.name() + " uses the address of node " + node
                + ", so that node's kernel replies for it although no speaker announces it";
        return Cause.note(ProblemCode.NODES_IN_POOL, ObjectName.node(node), text)
                .fix("if the Service needs failover, give it an IP that is not a node's address")
                .groupedBy("node/" + node);
    }

    /**
     * A speaker that is down cannot delete its status, so that counts only while its stand-in has reason to reply. A
     * stand-in that rejects the configuration still uses an earlier one, which is not known here.
     */
    private boolean isCurrent(ServiceInfo service, String node) {
        return context.nodes.hasLiveSpeaker(node)
                || (context.nodes.withStandIn().contains(node)
                        && (standInElection.isEligible(service, node) || anySpeakerRejectsConfiguration()));
    }

    private boolean anySpeakerRejectsConfiguration() {
        return context.nodes.runningReports().values().stream()
                .anyMatch(report -> !report.configError().isEmpty());
    }

    /**
     * Returns a cause for each protocol that should announce an IP and does not. There is none if the reason cannot be
     * known, or if the gap is probably part of a move or a speaker restart.
     */
    private List<Cause> explain(
            ServiceInfo service, Optional<Announcement> announcement, List<String> noLayer2, List<String> noBgp) {
        boolean isSilent = announcement.isEmpty() && noBgp.equals(service.addresses());
        boolean lacksBgp = !noBgp.isEmpty()
                && (!context.bgp.advertisements(service).isEmpty()
                        || (isSilent && context.bgp.isOnlyProtocol(service)));
        boolean lacksLayer2 = !noLayer2.isEmpty()
                && ((isSilent && !lacksBgp)
                        || !context.election.advertisements(service).isEmpty());
        if (!snapshot.knowsElectionInputs() || !(lacksLayer2 || lacksBgp)) {
            return List.of();
        }
        if (!snapshot.onDemand().isWatched()) {
            return layer2
                    .find(service)
                    .filter(cause -> Layer2Causes.CONFIGURATION_CODES.contains(cause.code()))
                    .stream()
                    .toList();
        }
        if (!knowsAnnouncements || snapshot.onDemand().gaps().contains(DataGap.LOADING_ENDPOINTS)) {
            return List.of();
        }
        EndpointInfo endpoints = snapshot.endpointInfo(service.key());
        if (endpoints != null && !endpoints.serving().anyServing()) {
            return isSilent
                    ? List.of(AllocationCauses.deletion(service)
                            .orElseGet(() -> EndpointCauses.explain(context, service, endpoints)))
                    : List.of();
        }
        if (snapshot.speakers().isEmpty()) {
            return context.hasPersisted(service.key()) ? List.of(NodeChecks.noSpeakers(context)) : List.of();
        }
        if (isSilent && endpoints != null && isLeftOut(service, endpoints)) {
            return context.hasPersisted(service.key()) ? List.of(leftOut(service)) : List.of();
        }
        List<Cause> causes = new ArrayList<>(2);
        if (lacksLayer2) {
            whyNoLayer2(service, announcement, noLayer2.getFirst()).ifPresent(causes::add);
        }
        if (lacksBgp) {
            context.decide(Check.BGP, () -> whyNoBgp(service, noBgp).ifPresent(causes::add));
        }
        return causes;
    }

    /**
     * Returns whether other Services keep the IP on nodes where this one has no endpoint. If none of its own nodes has
     * a live speaker, that is the cause instead.
     */
    private boolean isLeftOut(ServiceInfo service, EndpointInfo endpoints) {
        if (!service.isLocal()
                || endpoints.serving().servingNodes().stream().noneMatch(context.nodes::hasLiveSpeaker)) {
            return false;
        }
        Set<String> announcers = new HashSet<>();
        for (ServiceInfo sharer : context.election.sharing(service)) {
            announcement(sharer).ifPresent(status -> announcers.add(status.node()));
            context.bgp.sentRoutes(sharer).forEach(route -> announcers.add(route.node()));
        }
        return !announcers.isEmpty()
                && Collections.disjoint(announcers, endpoints.serving().servingNodes());
    }

    private Cause leftOut(ServiceInfo service) {
        String ip = service.addresses().getFirst();
        String text = ip + " is shared, and no eligible node has endpoints of all its Services ("
                + context.election.sharedIp(service).describe(MAX_NAMED_SHARERS) + ")";
        return Cause.error(ProblemCode.SHARED_IP_ELSEWHERE, text)
                .fix(SharedIp.SUGGESTED_FIX)
                .withValue(ip)
                .groupedBy(ip);
    }

    private Optional<Cause> whyNoBgp(ServiceInfo service, List<String> noBgp) {
        return noBgp.equals(service.addresses())
                ? BgpChecks.whyNotAdvertised(context, service)
                : BgpChecks.whyFamilyMissing(context, service, ServiceInfo.familyOf(noBgp.getFirst()));
    }

    private Optional<Cause> whyNoLayer2(ServiceInfo service, Optional<Announcement> announcement, String ip) {
        if (announcement.isEmpty()) {
            return layer2.find(service)
                    .or(() -> context.reported(service, ProblemCode.ADDRESS_CONFLICT))
                    .or(() -> explainMissingStatus(service));
        }
        // The node's report follows a change of its interfaces by a few seconds.
        if (!context.hasPersisted(service.key())) {
            return Optional.empty();
        }
        String node = announcement.get().node();
        return IpAddress.tryParse(ip)
                .flatMap(parsed -> interfaces
                        .fault(announcement.get(), parsed)
                        .map(fault -> interfaces.outage(service, node, parsed, fault)))
                .or(() -> Optional.of(noFamily(node, ServiceInfo.familyOf(ip))));
    }

    private static Cause noFamily(String node, IpFamily family) {
        String text = "node " + node + " has no interface that can announce " + family + " addresses";
        String fix = family == IpFamily.IPV6
                ? "enable IPv6 on the nodes (net.ipv6.conf.all.disable_ipv6=0). The interface needs a link-local address"
                : "check that the node's interface is up and uses ARP";
        return Cause.error(ProblemCode.NO_IP_FAMILY, ObjectName.CLUSTER, text)
                .fix(fix)
                .withValue(family.toString())
                .groupedBy(family.toString());
    }

    private Optional<Cause> explainMissingStatus(ServiceInfo service) {
        if (!context.hasPersisted(service.key()) || context.awaitsRestart()) {
            return Optional.empty();
        }

        Optional<Cause> unready = unreadyMember();
        if (unready.isPresent() || !(context.election.decide(service) instanceof Decision.Announce decision)) {
            return unready;
        }
        // A speaker writes only a few dozen statuses per second, so a large failover takes a while to appear.
        String node = decision.winner();
        SpeakerInfo speaker = snapshot.speakers().get(node);
        // MetalLB before 0.14 writes no status at all.
        boolean writesNoStatus = context.metalLbNodes.contains(node) && !lastWriteByNode.containsKey(node);
        if (speaker == null
                || writesNoStatus
                || !context.hasLasted(lastWriteByNode.getOrDefault(node, Instant.EPOCH), Diagnosis.GRACE_PERIOD)) {
            return Optional.empty();
        }
        String text = "node " + node + " wins the election, but its speaker reports no announcement";
        return Optional.of(Cause.error(ProblemCode.NOT_ANNOUNCED, ObjectName.node(node), text)
                .fix("check the Service's Events and the speaker's log: "
                        + context.kubectl(SuggestedCommand.POD_LOGS, speaker.pod())));
    }

    /** A running speaker that is not ready may be a gossip member. No other speaker then announces its share of IPs. */
    private Optional<Cause> unreadyMember() {
        return snapshot.speakers().values().stream()
                .filter(speaker -> speaker.waitingReason().isEmpty()
                        && speaker.crashReason().isEmpty())
                .flatMap(speaker -> Stream.ofNullable(context.speakerFailures.get(speaker.node())))
                .findFirst();
    }
}
