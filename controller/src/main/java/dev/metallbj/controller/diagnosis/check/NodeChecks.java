package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.diagnosis.model.NodeHealth.State;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.placement.ImageArchitectures;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.election.Endpoints;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the nodes are up, and that each has a working speaker. */
final class NodeChecks {
    /** A ready speaker writes its first report within seconds. */
    private static final Duration REPORT_TIMEOUT = Duration.ofMinutes(1);

    /** Allows for clock skew between the reporting node and the nodes that took over. */
    private static final Duration FAILOVER_WINDOW = Duration.ofSeconds(10);

    private NodeChecks() {}

    static void run(CheckContext context) {
        ClusterSnapshot snapshot = context.snapshot;
        if (!snapshot.knowsElectionInputs()) {
            return;
        }
        boolean isUsed = !snapshot.config().advertisements().isEmpty()
                || !snapshot.bgp().advertisements().isEmpty();
        if (snapshot.speakers().isEmpty() && isUsed && context.hasPersisted(ProblemCode.NO_SPEAKERS)) {
            context.add(noSpeakers(context));
        }
        List<String> withoutPod = new ArrayList<>();
        for (NodeInfo node : snapshot.nodes().values()) {
            SpeakerInfo speaker = snapshot.speakers().get(node.name());
            if (speaker != null) {
                checkNode(context, node, speaker);
            } else if (checkImage(context, node) && node.isReady()) {
                withoutPod.add(node.name());
            }
        }
        addFailedSpeakers(context);
        snapshot.onDemand().polled().daemonSet().ifPresent(set -> {
            if (set.current() < set.desired() && !withoutPod.isEmpty() && context.hasPersisted(withoutPod)) {
                String text = "DaemonSet " + set.name() + " has " + set.current() + " of " + set.desired()
                        + " speaker Pods; " + Phrases.and(withoutPod, "has", "have") + " none";
                context.add(Cause.error(ProblemCode.SPEAKER_MISSING, new ObjectName("DaemonSet", set.name()), text)
                        .fix("check its Events: " + context.kubectl(SuggestedCommand.DESCRIBE_DAEMON_SET, set.name())));
            }
        });
    }

    static Cause noSpeakers(CheckContext context) {
        String command = context.kubectl(SuggestedCommand.DESCRIBE_SPEAKER_DAEMON_SETS);
        return Cause.error(ProblemCode.NO_SPEAKERS, "no node has a speaker Pod")
                .fix("check the DaemonSet's Events: " + command);
    }

    /** Returns whether the image supports the node, and adds a problem if it does not. */
    private static boolean checkImage(CheckContext context, NodeInfo node) {
        ImageArchitectures image = context.snapshot.installation().architectures();
        Optional<String> missing = image.missing(node.labels());
        missing.ifPresent(architecture -> {
            String text = "Node " + node.name() + " has no speaker: " + image.cause(architecture);
            context.add(Cause.warning(ProblemCode.NO_IMAGE, ObjectName.node(node.name()), text)
                    .fix(image.remedy(architecture))
                    .withValue(architecture));
        });
        return missing.isEmpty();
    }

    private static void checkNode(CheckContext context, NodeInfo node, SpeakerInfo speaker) {
        State state = context.nodes.state(node.name());
        boolean hasReported = !context.snapshot.report(node.name()).version().isEmpty();
        String pod = "Speaker Pod " + speaker.pod() + " on node " + node.name();
        String logs = context.kubectl(SuggestedCommand.POD_LOGS, speaker.pod());
        if (state == State.RUNNING && !node.isReady()) {
            checkUnreadyAnnouncer(context, node);
        } else if (state == State.DOWN || !node.isReady()) {
            // A node that was drained first is down for planned maintenance.
            List<String> withEndpoints =
                    state == State.DOWN ? servicesWithEndpointsOn(context, node.name()) : List.of();
            if (!node.view().unschedulable() || !withEndpoints.isEmpty()) {
                addNodeDown(context, node.name(), state, withEndpoints);
            }
        } else if (state == State.RESTARTING) {
            context.defer(); // The speaker counts as failed if it does not become ready in time.
        } else if (state == State.RUNNING && node.view().networkUnavailable()) {
            checkUnavailableNetwork(context, node.name());
        } else if (state == State.RUNNING
                && !hasReported
                && context.snapshot.hasLoaded(Topic.SPEAKER_REPORTS)
                && !context.metalLbNodes.contains(node.name())
                && context.hasLasted(speaker.since(), REPORT_TIMEOUT)) {
            String text = pod + " is ready but has not reported its node's status";
            context.add(Cause.warning(ProblemCode.NO_REPORT, ObjectName.node(node.name()), text)
                    .fix("upgrade the speaker and its RBAC roles, and check its log for API errors: " + logs));
        }
    }

    /** The node keeps the IPs that no Ready node can serve, although it may no longer follow their endpoints. */
    private static void checkUnreadyAnnouncer(CheckContext context, NodeInfo node) {
        String name = node.name();
        List<ServiceInfo> routed = routedFrom(context, name);
        if (node.view().unschedulable() && routed.isEmpty()) {
            return;
        }
        long ips = countAnnouncedIps(context, name, routed);
        String text = "Node " + name + " is NotReady, but its speaker runs and "
                + (ips == 0
                        ? "can still announce the IPs that no Ready node can serve"
                        : "still announces " + Phrases.count(ips, "IP"))
                + ". If its kube-proxy has stopped or lost the API server, requests fail once a Service's Pods are replaced";
        String fix = "repair the node, or cordon it, which moves its layer 2 IPs and breaks their connections: "
                + SuggestedCommand.CORDON.format(name)
                + (routed.isEmpty()
                        ? ""
                        : ". A speaker without the API server keeps its BGP routes, so shut down its sessions on the router");
        context.add(Cause.warning(ProblemCode.NODE_DOWN, ObjectName.node(name), text)
                .fix(fix));
    }

    /** Such a node announces only what no other node can serve, so nothing else shows that requests may fail. */
    private static void checkUnavailableNetwork(CheckContext context, String node) {
        long ips = countAnnouncedIps(context, node, routedFrom(context, node));
        if (ips > 0) {
            String text = "Node " + node + " has the condition NetworkUnavailable, but still announces "
                    + Phrases.count(ips, "IP") + ". Requests may fail, unless its network plugin is only restarting";
            context.add(Cause.warning(ProblemCode.NODE_DOWN, ObjectName.node(node), text)
                    .fix("repair the node's network plugin: " + SuggestedCommand.DESCRIBE_NODE.format(node)));
        }
    }

    private static List<ServiceInfo> routedFrom(CheckContext context, String node) {
        return context.snapshot.services().stream()
                .filter(service -> context.bgp.sentRoutes(service).stream()
                        .anyMatch(route -> route.node().equals(node)))
                .toList();
    }

    private static long countAnnouncedIps(CheckContext context, String node, List<ServiceInfo> routed) {
        Stream<ServiceInfo> announced = context.snapshot.services().stream()
                .filter(service ->
                        context.snapshot.onDemand().announcements().getOrDefault(service.key(), List.of()).stream()
                                .max(Comparator.comparing(Announcement::since))
                                .filter(newest -> newest.node().equals(node))
                                .isPresent());
        return Stream.concat(announced, routed.stream())
                .flatMap(service -> service.addresses().stream())
                .distinct()
                .count();
    }

    /** Adds one problem for all speakers that have failed in the same way. */
    private static void addFailedSpeakers(CheckContext context) {
        Map<String, List<SpeakerInfo>> byFailure = context.snapshot.speakers().values().stream()
                .filter(speaker -> context.nodes.state(speaker.node()) == State.SPEAKER_FAILED)
                .collect(Collectors.groupingBy(NodeChecks::describeFailure));
        byFailure.forEach((failure, speakers) -> {
            SpeakerInfo first = speakers.getFirst();
            List<String> nodes = speakers.stream().map(SpeakerInfo::node).toList();
            String text = (nodes.size() == 1
                            ? "Speaker Pod " + first.pod() + " on node " + first.node() + " has"
                            : "The speaker Pods on nodes " + Phrases.and(nodes) + " have")
                    + (first.isReady() ? " stopped responding" : " not been ready since " + first.since())
                    + failure;
            String memory = first.crashReason().equals("OOMKilled")
                    ? "raise the chart value speaker.resources.limits.memory, and "
                    : "";
            String log = context.kubectl(
                    first.crashReason().isEmpty() ? SuggestedCommand.POD_LOGS : SuggestedCommand.PREVIOUS_POD_LOGS,
                    first.pod());
            Cause cause = Cause.error(ProblemCode.SPEAKER_NOT_READY, ObjectName.nodes(nodes), text)
                    .fix(memory + "check " + context.kubectl(SuggestedCommand.DESCRIBE_POD, first.pod()) + " and "
                            + log)
                    .withValue(first.waitingReason().isEmpty() ? first.crashReason() : first.waitingReason())
                    .groupedBy(first.node());
            context.addOn(nodes, cause);
            nodes.forEach(node -> context.speakerFailures.put(node, cause));
        });
    }

    private static String describeFailure(SpeakerInfo speaker) {
        if (speaker.isReady()) {
            return " to gossip, and another speaker stands in";
        }
        String reasons = Stream.of(speaker.waitingReason(), speaker.crashReason())
                .filter(reason -> !reason.isEmpty())
                .collect(Collectors.joining(" after "));
        return reasons.isEmpty() ? "" : ": " + reasons;
    }

    /** Returns the Services whose connections kube-proxy on the other nodes still forwards to this node. */
    private static List<String> servicesWithEndpointsOn(CheckContext context, String node) {
        return context.snapshot.services().stream()
                .filter(service -> !service.isLocal() && !service.addresses().isEmpty())
                .filter(service -> {
                    Endpoints endpoints = context.snapshot.endpointsOf(service.key());
                    return endpoints != null && endpoints.readyNodes().contains(node);
                })
                .map(ServiceInfo::name)
                .toList();
    }

    private static void addNodeDown(CheckContext context, String node, State state, List<String> withEndpoints) {
        List<String> reporters = context.nodes.reportedDeadBy(node);
        Instant earliest = context.nodes.deadSince(node).orElse(Instant.MAX).minus(FAILOVER_WINDOW);
        Map<String, Instant> failovers = new HashMap<>();
        for (EventInfo event : context.snapshot.onDemand().events()) {
            if (event.time().isAfter(earliest) && event.isFailoverFrom(node)) {
                failovers.put(event.object(), event.time());
            }
        }
        String text = "Node " + node + (state != State.DOWN ? " is NotReady" : " is down");
        if (!failovers.isEmpty()) {
            long ips = context.snapshot.services().stream()
                    .filter(service -> failovers.containsKey(service.name()))
                    .flatMap(service -> service.addresses().stream())
                    .distinct()
                    .count();
            Instant first = Collections.min(failovers.values());
            text += "; " + Phrases.count(ips, "IP") + " failed over at %tT UTC".formatted(first.atZone(ZoneOffset.UTC));
        }
        if (state == State.DOWN) {
            text += reporters.isEmpty() ? " (NotReady)" : ". " + context.nodes.describeUnreachable(node, reporters);
        }
        if (!withEndpoints.isEmpty()) {
            text += ". The node still has ready endpoints of " + Phrases.count(withEndpoints.size(), "Service")
                    + ", so the connections that kube-proxy sends there fail until Kubernetes marks it NotReady";
        }
        Cause cause = Cause.warning(ProblemCode.NODE_DOWN, ObjectName.node(node), text)
                .fix("check the node, its cable or VPN, and its speaker: "
                        + SuggestedCommand.DESCRIBE_NODE.format(node));
        context.add(cause);
        withEndpoints.forEach(service -> context.addFor(service, cause));
    }
}
