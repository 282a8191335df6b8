package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.model.NodeHealth;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.text.AddressAdvice;
import dev.metallbj.text.ProblemFormats;
import dev.metallbj.text.SpeakerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Turns the problems that speakers report into causes. Reports of the same kind and subject are merged. */
final class ReportChecks {
    /** The codes whose subject is a Service or its IP. Hundreds of such reports can have one cause. */
    private static final Set<ProblemCode> PER_SERVICE =
            Set.of(ProblemCode.ADDRESS_CONFLICT, ProblemCode.DUPLICATE_ANSWER, ProblemCode.ANNOUNCED_OUTSIDE_SUBNET);

    /** The codes whose subject is a pool, and whose text names an interface of the reporting node. */
    private static final Set<ProblemCode> PER_POOL =
            Set.of(ProblemCode.REVERSE_PATH_RISK, ProblemCode.FORWARDING_DISABLED);

    /** The time for a speaker that does not become ready to report why. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(45);

    private final CheckContext context;
    private final Map<String, List<String>> servicesByIp = new HashMap<>();

    /** The reported problems, by kind, subject and reporting node. */
    private final Map<String, Map<String, TreeMap<String, NodeProblem>>> kinds = new TreeMap<>();

    ReportChecks(CheckContext context) {
        this.context = context;
    }

    void run() {
        List<GossipChecks.Report> reports = new ArrayList<>();
        context.snapshot
                .reports()
                .forEach((node, report) -> report.problems().stream()
                        .filter(problem -> !SpeakerFact.isFact(problem.kind()))
                        .filter(problem -> isCurrent(node, problem) && !hasOtherCause(problem, node, report))
                        .forEach(problem -> reports.add(new GossipChecks.Report(node, problem))));
        for (GossipChecks.Report report : GossipChecks.run(context, reports)) {
            kinds.computeIfAbsent(report.problem().kind(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(report.problem().subject(), _ -> new TreeMap<>())
                    .put(report.node(), report.problem());
        }
        kinds.forEach((kind, subjects) -> {
            ProblemCode code = ProblemCode.ofReportedKind(kind);
            boolean isMerged = PER_SERVICE.contains(code) && subjects.size() > 1;
            subjects.forEach((subject, byNode) -> {
                Collection<NavigableMap<String, NodeProblem>> groups = group(code, byNode);
                for (NavigableMap<String, NodeProblem> group : groups) {
                    boolean needsNode = group.size() == 1 || groups.size() > 1;
                    String id = isMerged ? kind : kind + "/" + subject + (needsNode ? "/" + group.firstKey() : "");
                    add(id, code, group, isMerged);
                }
            });
        });
    }

    /** Separates the nodes whose fixes differ, because each fix names the node's own interface. */
    private static Collection<NavigableMap<String, NodeProblem>> group(
            ProblemCode code, NavigableMap<String, NodeProblem> byNode) {
        if (!PER_POOL.contains(code)) {
            return List.of(byNode);
        }
        Map<NodeProblem, NavigableMap<String, NodeProblem>> groups = new LinkedHashMap<>();
        byNode.forEach((node, problem) ->
                groups.computeIfAbsent(problem, _ -> new TreeMap<>()).put(node, problem));
        return groups.values();
    }

    private void add(String id, ProblemCode code, NavigableMap<String, NodeProblem> byNode, boolean isMerged) {
        NodeProblem reported = byNode.firstEntry().getValue();
        String subject = reported.subject();
        NodeProblem first = code == ProblemCode.FRAMES_BLOCKED && lacksAddress(byNode.firstKey(), subject)
                ? withVlanAsCause(reported)
                : reported;
        if (code == ProblemCode.GATEWAY_ADDRESS) {
            context.addFor(subject, gateway(first, byNode.keySet()));
            return;
        }
        ObjectName about = ProblemFormats.parsePeer(subject)
                .map(ObjectName::peer)
                .orElseGet(() -> about(code, subject, byNode.keySet()));
        String text = text(code, first, byNode.keySet());
        Cause cause = new Cause(id, code, level(first), about, subject, text, remedy(first, about));
        context.addFor(subject, cause);
        if (isMerged || about.equals(ObjectName.CLUSTER)) {
            context.addOn(byNode.keySet(), cause);
        }
    }

    private static Level level(NodeProblem problem) {
        return switch (problem.severity()) {
            case ERROR -> Level.ERROR;
            case WARNING -> Level.WARNING;
            case HINT -> Level.NOTE;
        };
    }

    /** Returns a warning, which becomes an error if a Service has the IP. */
    private Cause gateway(NodeProblem problem, Set<String> nodes) {
        String ip = problem.subject();
        Optional<String> pool = IpAddress.tryParse(ip)
                .flatMap(context.snapshot.config()::poolOf)
                .map(Pool::name);
        String gateway = ProblemFormats.parseConflict(problem.text())
                .map(host -> "an address of a gateway (the IPv6 router with MAC " + host.mac() + ")")
                .orElse("the gateway of " + Phrases.and(nodes));
        String text = ip + pool.map(name -> " in pool \"" + name + "\"").orElse("") + " is " + gateway
                + ", so speakers do not announce it";
        return Cause.warning(
                        ProblemCode.GATEWAY_ADDRESS, pool.map(ObjectName::pool).orElse(ObjectName.CLUSTER), text)
                .fix(problem.remedy())
                .withValue(ip)
                .groupedBy(ip);
    }

    /** Returns false for the report of a stopped speaker, which may be out of date. */
    private boolean isCurrent(String node, NodeProblem problem) {
        // A speaker that cannot open its port never becomes ready.
        Duration delay = problem.kind().equals("GossipBindFailed") ? Duration.ZERO : STARTUP_TIMEOUT;
        SpeakerInfo speaker = context.snapshot.speakers().get(node);
        return speaker != null
                && (speaker.isReady()
                        || (context.nodes.state(node) != NodeHealth.State.DOWN
                                && speaker.waitingReason().isEmpty()
                                && context.snapshot.hasElapsed(speaker.since(), delay)));
    }

    private boolean hasOtherCause(NodeProblem problem, String node, SpeakerReport report) {
        return switch (ProblemCode.ofReportedKind(problem.kind())) {
            // The anti-spoofing check is acknowledged over UDP.
            case FRAMES_BLOCKED ->
                report.problems().stream().anyMatch(other -> other.kind().equals("GossipUdpBlocked"))
                        || isSilentOnAnyNode(problem.subject());
            // InterfaceChecks knows which IPs need the interface.
            case INTERFACE_UNREACHABLE -> true;
            // ReachabilityChecks covers the other hints, with the subnets of all nodes.
            case NODE_PROBLEM -> level(problem) == Level.NOTE;
            case ANNOUNCED_OUTSIDE_SUBNET ->
                context.snapshot.onDemand().isWatched() && isOutage(problem.subject(), node);
            // ReachabilityChecks explains why routers and forwarding nodes reply for an anycast address.
            case DUPLICATE_ANSWER, ADDRESS_CONFLICT ->
                IpAddress.tryParse(problem.subject())
                        .filter(ip -> !ip.isV4()
                                && context.networks.reservingSubnet(ip).isPresent())
                        .isPresent();
            default -> false;
        };
    }

    /** An anti-spoofing check also fails if the interface of its receiver passes nothing. */
    private boolean isSilentOnAnyNode(String interfaceName) {
        return context.nodes.runningReports().values().stream()
                .anyMatch(
                        report -> report.subjects(SpeakerFact.INTERFACE_SILENT).contains(interfaceName));
    }

    /** Without an address, a speaker cannot check whether ordinary frames pass. */
    private boolean lacksAddress(String node, String interfaceName) {
        Map<String, Set<Cidr>> subnets = context.snapshot.report(node).subnets();
        return !subnets.isEmpty()
                && subnets.getOrDefault(interfaceName, Set.of()).isEmpty();
    }

    private static NodeProblem withVlanAsCause(NodeProblem problem) {
        return new NodeProblem(
                problem.severity(),
                problem.kind(),
                problem.subject(),
                "no other node has received a test frame. Either the interface's VLAN passes nothing, so that its IPs are unreachable, or "
                        + problem.text(),
                Phrases.terminate(problem.remedy())
                        + " Use a client in that VLAN, and if the test fails, check the VLAN before the filter");
    }

    private boolean isOutage(String service, String node) {
        String[] parts = service.split("/", 2);
        return context.snapshot.service(new ServiceKey(parts[0], parts[parts.length - 1])).stream()
                .flatMap(found -> found.ips().stream())
                .anyMatch(ip -> lacksFamily(node, ip)
                        || context.networks
                                .fault(node, context.networks.of(ip), List.of())
                                .isPresent());
    }

    /** Such a node is not in the IP's subnet either, but ServiceChecks reports the missing family as the cause. */
    private boolean lacksFamily(String node, IpAddress ip) {
        return context.snapshot
                .report(node)
                .usableInterfaces()
                .filter(links ->
                        links.stream().noneMatch(link -> link.families().contains(ip.family())))
                .isPresent();
    }

    private String describe(ProblemFormats.ConflictingHost host) {
        return context.snapshot
                .nodeWithMac(host.mac())
                .map(node -> "node " + node + " (MAC " + host.mac() + ")")
                .orElse("MAC " + host.mac());
    }

    private String remedy(NodeProblem problem, ObjectName about) {
        if (about.kind().equals("BGPPeer")) {
            return Phrases.terminate(problem.remedy()) + " " + BgpChecks.RESTART_WARNING;
        }
        return ProblemFormats.parseConflict(problem.text())
                .flatMap(host -> context.snapshot.nodeWithMac(host.mac()))
                .map(node -> "check whether another load balancer announces the IP on node " + node
                        + ". To end the conflict, " + AddressAdvice.usedBy("that node"))
                .orElse(problem.remedy());
    }

    private ObjectName about(ProblemCode code, String subject, Set<String> nodes) {
        if (code.check() == Check.GOSSIP
                && nodes.size() > 1
                && context.snapshot.nodes().containsKey(subject)) {
            return ObjectName.node(subject);
        }
        return ObjectName.nodes(nodes);
    }

    private String text(ProblemCode code, NodeProblem problem, Set<String> nodes) {
        String subject = problem.subject();
        String where = Phrases.and(nodes);
        String details = problem.text().isEmpty() ? "" : ": " + problem.text();
        return switch (code) {
            case ADDRESS_CONFLICT ->
                "IP conflict: " + withServices(subject) + " is also used by "
                        + ProblemFormats.parseConflict(problem.text())
                                .map(host -> describe(host) + ", seen on " + where + "/" + host.interfaceName())
                                .orElse("another host, seen on " + where);

            case GOSSIP_UDP_BLOCKED, GOSSIP_TCP_BLOCKED ->
                (code == ProblemCode.GOSSIP_UDP_BLOCKED ? "UDP " : "TCP ") + context.nodes.gossipPort()
                        + " is blocked between " + subject + " and " + where;
            case DUPLICATE_ANSWER -> code.title() + ": " + withServices(subject) + ", seen on " + where + details;
            default ->
                (code == ProblemCode.NODE_PROBLEM ? problem.kind() : code.title()) + " on " + where
                        + (problem.text().contains(subject) ? "" : " (" + subject + ")") + details;
        };
    }

    /** Appends the Services that have an IP. A speaker reports the IP, but users search for the Service. */
    private String withServices(String ip) {
        if (servicesByIp.isEmpty()) {
            kinds.values().forEach(kind -> kind.keySet().forEach(key -> servicesByIp.put(key, new ArrayList<>())));
            for (ServiceInfo service : context.snapshot.services()) {
                service.addresses().stream()
                        .map(servicesByIp::get)
                        .filter(Objects::nonNull)
                        .forEach(names -> names.add(service.name()));
            }
        }
        List<String> services = servicesByIp.getOrDefault(ip, List.of());
        return services.isEmpty() ? ip : ip + " (" + Phrases.list(services) + ")";
    }
}
