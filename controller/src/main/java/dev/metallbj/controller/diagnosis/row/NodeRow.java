package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.election.NodeView;
import dev.metallbj.text.GoDuration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A node, as the views show it.
 *
 * @param state {@code announces}, {@code ready} or {@code out}
 * @param text why the node does not announce, if it cannot, and whether it is cordoned
 * @param addresses the number of Service IPs that it announces
 * @param status a more specific state, for display
 * @param ips the node's own addresses
 * @param problems the IDs of the problems that concern the node
 */
public record NodeRow(
        String name,
        Level level,
        String state,
        String text,
        int addresses,
        List<SpeakerReport.Link> links,
        Optional<Speaker> speaker,
        List<BgpState.Session> sessions,
        String status,
        List<String> ips,
        List<String> problems) {

    private static final Condition NOT_READY = new Condition("NotReady", false, Level.UNKNOWN, "The node is NotReady.");
    private static final Condition CORDONED =
            new Condition("Cordoned", true, Level.OK, "It announces only the IPs that no other node can.");

    /**
     * The node's speaker Pod.
     *
     * @param failoverTime in Go's notation; empty if the speaker does not report one
     */
    public record Speaker(String pod, String version, boolean ready, String failoverTime) {}

    /** The state of a node, with the level that applies if no problem concerns it. */
    private record Condition(String status, boolean isEligible, Level level, String text) {}

    /** Returns all nodes, sorted by name. */
    public static List<NodeRow> all(Diagnosis diagnosis) {
        IpCounter counter = new IpCounter();
        // A grouped problem is about the object of its first cause, or about the cluster.
        Map<ObjectName, Set<String>> causeIds = new HashMap<>();
        for (ServiceStatus status : diagnosis.services()) {
            for (Cause cause : status.causes()) {
                ObjectName about =
                        cause.code() == ProblemCode.NO_IP_FAMILY ? ObjectName.node(status.node()) : cause.about();
                causeIds.computeIfAbsent(about, _ -> new HashSet<>()).add(cause.id());
            }
            status.routingNodes().forEach(node -> counter.add(node, status.service(), status.announced()));
            if (!status.node().isEmpty() && !status.routingNodes().contains(status.node())) {
                counter.add(status.node(), status.service(), status.announced());
            }
        }
        return diagnosis.snapshot().nodes().values().stream()
                .map(node -> of(
                        diagnosis,
                        node,
                        counter.count(node.name()),
                        causeIds.getOrDefault(ObjectName.node(node.name()), Set.of())))
                .toList();
    }

    private static NodeRow of(Diagnosis diagnosis, NodeInfo node, int addresses, Set<String> causeIds) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        SpeakerReport report = snapshot.report(node.name());
        String failoverTime = report.settings()
                .flatMap(SpeakerReport.Settings::failoverTime)
                .map(GoDuration::print)
                .orElse("");
        Optional<Speaker> speaker = Optional.ofNullable(snapshot.speakers().get(node.name()))
                .map(pod -> new Speaker(pod.pod(), snapshot.version(pod), pod.isReady(), failoverTime));
        List<BgpState.Session> sessions = diagnosis.bgp().sessions(node.name());
        List<Problem> problems = diagnosis.problems(
                problem -> causeIds.contains(problem.id()) || concerns(diagnosis, problem, node.name(), sessions));
        Condition condition = condition(diagnosis, node, addresses);
        return new NodeRow(
                node.name(),
                condition.level.worse(Problem.worst(problems)),
                !condition.isEligible ? "out" : addresses > 0 ? "announces" : "ready",
                node.view().unschedulable() && !condition.equals(CORDONED)
                        ? (condition.text + " It is cordoned.").strip()
                        : condition.text,
                addresses,
                report.links(),
                speaker,
                sessions,
                condition.status,
                node.addresses().stream().map(IpAddress::toString).toList(),
                Problem.ids(problems));
    }

    private static boolean concerns(
            Diagnosis diagnosis, Problem problem, String node, List<BgpState.Session> sessions) {
        ObjectName about = problem.about();
        if (problem.code() == ProblemCode.SESSION_DOWN) {
            return sessions.stream().anyMatch(session -> session.isDownWith(about.name()));
        }
        return about.equals(ObjectName.node(node))
                || diagnosis.problemsByNode().getOrDefault(node, Set.of()).contains(problem.id());
    }

    private static Condition condition(Diagnosis diagnosis, NodeInfo node, int addresses) {
        return switch (diagnosis.nodes().state(node.name())) {
            case DOWN ->
                node.isReady()
                        ? new Condition("Down", false, Level.UNKNOWN, "The other speakers cannot reach it.")
                        : NOT_READY;
            case NO_SPEAKER ->
                new Condition("NoSpeaker", false, node.isReady() ? Level.OK : Level.UNKNOWN, "No speaker runs on it.");
            case RESTARTING -> new Condition("SpeakerNotReady", false, Level.UNKNOWN, "Its speaker is restarting.");
            case SPEAKER_FAILED ->
                new Condition("SpeakerNotReady", false, Level.UNKNOWN, "Its speaker is not working.");
            case UNKNOWN -> new Condition("Unknown", true, Level.UNKNOWN, "The state of its speaker is unknown.");
            case RUNNING -> node.isReady() ? runningCondition(diagnosis, node, addresses) : NOT_READY;
        };
    }

    private static Condition runningCondition(Diagnosis diagnosis, NodeInfo node, int addresses) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<List<LabelSelector>> selectors = Stream.concat(
                        snapshot.config().advertisements().stream().map(Layer2Advertisement::nodeSelectors),
                        snapshot.bgp().advertisements().stream().map(Advertisement::nodeSelectors))
                .toList();
        if (node.view().networkUnavailable()) {
            return new Condition(
                    "NetworkUnavailable", false, Level.UNKNOWN, "It has the condition NetworkUnavailable.");
        }
        if (addresses > 0) {
            return new Condition("Announcing", true, Level.OK, "");
        }
        if (node.view().isExcludedByLabel() && !diagnosis.nodes().ignoresExcludeLabel()) {
            return new Condition("Excluded", false, Level.OK, "It has the label " + NodeView.EXCLUDE_LABEL + ".");
        }
        if (!selectors.isEmpty() && !node.matchesAny(selectors)) {
            return new Condition("NotSelected", false, Level.OK, "No advertisement selects it.");
        }
        return node.view().unschedulable() ? CORDONED : new Condition("Ready", true, Level.OK, "");
    }
}
