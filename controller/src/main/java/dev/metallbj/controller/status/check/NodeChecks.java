package dev.metallbj.controller.status.check;

import dev.metallbj.controller.home.ImageProcessors;
import dev.metallbj.controller.status.model.NodeHealth;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.status.snapshot.EventInfo;
import dev.metallbj.controller.status.snapshot.SpeakerInfo;
import dev.metallbj.controller.status.snapshot.SpeakerReport;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Checks that the nodes are up, and that each has a working speaker. */
final class NodeChecks {
    /** A ready speaker writes its first report within seconds. */
    private static final Duration REPORT_TIMEOUT = Duration.ofMinutes(1);

    /** Allows for clock skew between the reporting node and the nodes that took over. */
    private static final Duration FAILOVER_WINDOW = Duration.ofSeconds(10);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private NodeChecks() {}

    static void run(CheckContext context) {
        ClusterSnapshot snapshot = context.snapshot;
        if (!snapshot.knowsElectionInputs()) {
            return;
        }
        boolean hasAdvertisements = !snapshot.config().advertisements().isEmpty()
                || !snapshot.onDemand().bgp().advertisements().isEmpty();
        if (snapshot.speakers().isEmpty() && hasAdvertisements && context.hasPersisted(ProblemCode.NO_SPEAKERS)) {
            context.add(noSpeakers(context));
        }
        List<String> withoutPod = new ArrayList<>();
        for (NodeInfo node : snapshot.nodes().values()) {
            SpeakerInfo speaker = snapshot.speakers().get(node.name());
            if (speaker != null) {
                checkNode(context, node, speaker);
            } else if (hasImage(context, node) && node.isReady()) {
                withoutPod.add(node.name());
            }
        }
        snapshot.onDemand()
                .polled()
                .daemonSet()
                .filter(set ->
                        set.current() < set.desired() && !withoutPod.isEmpty() && context.hasPersisted(withoutPod))
                .ifPresent(set -> context.add(Cause.error(
                        ProblemCode.SPEAKER_MISSING,
                        new ObjectName("DaemonSet", set.name()),
                        "DaemonSet " + set.name() + " has " + set.current() + " of " + set.desired() + " speaker Pods; "
                                + Phrases.and(withoutPod, "has", "have") + " none",
                        "check its Events: " + context.kubectl("describe daemonset " + set.name()))));
    }

    static Cause noSpeakers(CheckContext context) {
        return Cause.error(
                ProblemCode.NO_SPEAKERS,
                ObjectName.CLUSTER,
                "no node has a speaker Pod",
                "check the DaemonSet's Events: "
                        + context.kubectl("describe daemonset -l app.kubernetes.io/component=speaker"));
    }

    private static boolean hasImage(CheckContext context, NodeInfo node) {
        ImageProcessors image = context.snapshot.installation().architectures();
        Optional<String> missing = image.missing(node.view().labels());
        missing.ifPresent(architecture -> context.add(Cause.warning(
                        ProblemCode.NO_IMAGE,
                        ObjectName.node(node.name()),
                        "Node " + node.name() + " has no speaker: " + image.cause(architecture),
                        image.remedy(architecture))
                .withValue(architecture)));
        return missing.isEmpty();
    }

    private static void checkNode(CheckContext context, NodeInfo node, SpeakerInfo speaker) {
        NodeHealth.State state = context.nodes.state(node.name());
        ObjectName about = ObjectName.node(node.name());
        SpeakerReport report = context.snapshot.reports().get(node.name());
        if (state == NodeHealth.State.DOWN || !node.isReady()) {
            // A node that was drained first is down for planned maintenance.
            if (!node.view().unschedulable()) {
                addNodeDown(context, node, state);
            }
        } else if (state == NodeHealth.State.SPEAKER_FAILED) {
            context.add(Cause.error(
                            ProblemCode.SPEAKER_NOT_READY,
                            about,
                            "Speaker Pod " + speaker.pod() + " on node " + node.name() + " has not been ready since "
                                    + speaker.since()
                                    + (speaker.waitingReason().isEmpty() ? "" : ": " + speaker.waitingReason()),
                            "check " + context.kubectl("describe pod " + speaker.pod()) + " and "
                                    + context.kubectl("logs " + speaker.pod()))
                    .withValue(speaker.waitingReason()));
        } else if (state == NodeHealth.State.RUNNING
                && (report == null || report.version().isEmpty())
                && context.snapshot.hasElapsed(speaker.since(), REPORT_TIMEOUT)) {
            context.add(Cause.warning(
                    ProblemCode.NO_REPORT,
                    about,
                    "Speaker Pod " + speaker.pod() + " is ready but has not reported the status of node " + node.name(),
                    "upgrade the speaker and its RBAC roles, and check its log for API errors: "
                            + context.kubectl("logs " + speaker.pod())));
        }
    }

    private static void addNodeDown(CheckContext context, NodeInfo node, NodeHealth.State state) {
        String name = node.name();
        List<String> reporters = context.nodes.reportedDeadBy(name);
        Instant earliest = context.nodes
                .deadSince(name)
                .map(since -> since.minus(FAILOVER_WINDOW))
                .orElse(Instant.MAX);
        Map<String, Instant> failovers = new HashMap<>();
        for (EventInfo event : context.snapshot.onDemand().events()) {
            if (event.time().isAfter(earliest)
                    && event.move()
                            .filter(move ->
                                    move.from().equals(name) && move.cause().equals("failover"))
                            .isPresent()) {
                failovers.put(event.object(), event.time());
            }
        }
        StringBuilder text =
                new StringBuilder("Node " + name + (state == NodeHealth.State.DOWN ? " is down" : " is NotReady"));
        if (!failovers.isEmpty()) {
            long ips = context.snapshot.services().stream()
                    .filter(service -> failovers.containsKey(service.key().toString()))
                    .flatMap(service -> service.addresses().stream())
                    .distinct()
                    .count();
            text.append("; " + Phrases.count(ips, "IP") + " failed over at "
                    + TIME.format(Collections.min(failovers.values())));
        }
        if (!reporters.isEmpty()) {
            text.append(". " + context.nodes.describeUnreachable(name, reporters));
        } else if (state == NodeHealth.State.DOWN) {
            text.append(" (NotReady)");
        }
        Cause cause = Cause.warning(
                ProblemCode.NODE_DOWN,
                ObjectName.node(name),
                text.toString(),
                "check the node, its network link and its speaker: `kubectl describe node " + name + "`");
        context.add(cause);
        failovers.keySet().forEach(service -> context.addFor(service, cause));
    }
}
