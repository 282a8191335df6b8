package dev.metallbj.controller.status.check;

import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.controller.status.model.NodeHealth;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.Check;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.controller.status.snapshot.SpeakerReport;
import dev.metallbj.controller.status.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.text.ProblemFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns the problems that speakers report into causes. Reports of the same kind and subject are merged. */
final class ReportChecks {
    /** The kinds that are expected while the peer is down or restarting, which has its own problem. */
    private static final Set<String> ABOUT_PEER =
            Set.of("GossipPeerSilent", "GossipUdpBlocked", "GossipTcpBlocked", "GossipBlocked");

    private static final String BLOCKED = "GossipBlocked";

    /** The codes whose subject is a Service or its IP. Hundreds of such reports can have one cause. */
    private static final Set<ProblemCode> PER_SERVICE =
            Set.of(ProblemCode.ADDRESS_CONFLICT, ProblemCode.DUPLICATE_ANSWER, ProblemCode.ANNOUNCED_OUTSIDE_SUBNET);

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
        context.snapshot.reports().forEach((node, report) -> {
            for (NodeProblem problem : report.problems()) {
                if (isCurrent(node, problem) && !isSymptom(problem, node, report)) {
                    kinds.computeIfAbsent(isFirewalled(problem) ? BLOCKED : problem.kind(), _ -> new LinkedHashMap<>())
                            .computeIfAbsent(problem.subject(), _ -> new TreeMap<>())
                            .put(node, problem);
                }
            }
        });
        for (String node : context.nodes.runningReports().keySet()) {
            if (context.nodes.isIsolated(node)) {
                kinds.computeIfAbsent(BLOCKED, _ -> new LinkedHashMap<>()).putIfAbsent(node, new TreeMap<>());
            }
        }
        Optional.ofNullable(kinds.remove(BLOCKED)).map(this::gossipBlocked).ifPresent(context::add);
        kinds.forEach((kind, subjects) -> {
            ProblemCode code = ProblemCode.ofReportedKind(kind);
            boolean isMerged = PER_SERVICE.contains(code) && subjects.size() > 1;
            subjects.forEach((subject, byNode) -> {
                NodeProblem first = byNode.firstEntry().getValue();
                String id =
                        isMerged ? kind : kind + "/" + subject + (byNode.size() == 1 ? "/" + byNode.firstKey() : "");
                Level level = first.isError() ? Level.ERROR : Level.WARNING;
                ObjectName about = ProblemFormats.parsePeer(subject)
                        .map(ObjectName::peer)
                        .orElseGet(() -> about(code, subject, byNode.keySet()));
                String text = text(code, first, byNode.keySet());
                context.addFor(subject, new Cause(id, code, level, about, subject, text, first.remedy()));
            });
        });
    }

    /** Returns whether a silent peer is known to be up, or connections to its gossip port time out. */
    private boolean isFirewalled(NodeProblem problem) {
        return problem.kind().equals("GossipPeerSilent")
                && (problem.text().contains("a firewall drops the packets")
                        || context.nodes.isIsolated(problem.subject()))
                && context.snapshot.nodes().containsKey(problem.subject());
    }

    /** Returns one cause, whose ID stays the same while more speakers notice the firewall. */
    private Cause gossipBlocked(Map<String, ? extends Map<String, NodeProblem>> byPeer) {
        String port = context.nodes.gossipPort();
        String peer = Collections.min(byPeer.keySet());
        Set<String> reporters = new TreeSet<>(context.nodes.reportedDeadBy(peer));
        byPeer.values().forEach(byNode -> reporters.addAll(byNode.keySet()));
        String text;
        if (byPeer.size() == 1) {
            text = context.nodes.describeUnreachable(peer, reporters) + ", although " + peer + " is up";
        } else {
            reporters.addAll(byPeer.keySet());
            text = "some of the nodes " + Phrases.and(reporters) + " cannot reach each other on port " + port
                    + " (TCP and UDP), although they are up";
        }
        ObjectName about = byPeer.size() == 1 ? ObjectName.node(peer) : ObjectName.CLUSTER;
        return Cause.error(ProblemCode.GOSSIP_BLOCKED, about, "Gossip is blocked: " + text)
                .fix("allow TCP and UDP port " + port + " between all nodes in the firewall")
                .withValue(String.join(",", new TreeSet<>(byPeer.keySet())))
                .groupedBy("");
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

    private boolean isSymptom(NodeProblem problem, String reporter, SpeakerReport report) {
        if (problem.kind().equals("FramesBlocked")) {
            // The anti-spoofing check is acknowledged over UDP.
            return report.problems().stream().anyMatch(other -> other.kind().equals("GossipUdpBlocked"));
        }
        String peer = problem.subject();
        if (!ABOUT_PEER.contains(problem.kind()) || !context.snapshot.nodes().containsKey(peer)) {
            return false;
        }
        boolean isReporterIsolated = !context.nodes.reportedDeadBy(reporter).isEmpty()
                && context.nodes.reportedDeadBy(peer).isEmpty();
        return isReporterIsolated || context.nodes.state(peer) != NodeHealth.State.RUNNING;
    }

    private ObjectName about(ProblemCode code, String subject, Set<String> nodes) {
        if (code.check() == Check.GOSSIP
                && nodes.size() > 1
                && context.snapshot.nodes().containsKey(subject)) {
            return ObjectName.node(subject);
        }
        return nodes.size() == 1 ? ObjectName.node(nodes.iterator().next()) : ObjectName.CLUSTER;
    }

    private String text(ProblemCode code, NodeProblem problem, Set<String> nodes) {
        String subject = problem.subject();
        String where = Phrases.and(nodes);
        String details = problem.text().isEmpty() ? "" : ": " + problem.text();
        return switch (code) {
            case ADDRESS_CONFLICT ->
                "IP conflict: " + withServices(subject) + " is also used by "
                        + ProblemFormats.parseConflict(problem.text())
                                .map(host -> "MAC " + host.mac() + ", seen on " + where + "/" + host.interfaceName())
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
