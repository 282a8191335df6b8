package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.diagnosis.model.VersionOrder;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.Installation;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Checks the controller, its permissions and its namespace, and that all components have the same version. */
final class InstallationChecks {
    private static final String POD_SECURITY_LABEL = "pod-security.kubernetes.io/enforce";
    private static final ObjectName WEBHOOK =
            new ObjectName("ValidatingWebhookConfiguration", "metallb-webhook-configuration");

    /** A rollout counts as being in progress while any speaker is younger than this. */
    private static final Duration ROLLOUT_WINDOW = Duration.ofMinutes(10);

    private InstallationChecks() {}

    static void run(CheckContext context) {
        checkController(context, context.snapshot.onDemand().polled());
        checkValues(context, context.snapshot.installation().valuesError());
        checkGaps(context, context.snapshot.onDemand().gaps());
        checkCaches(context, context.snapshot.onDemand());
        checkPodSecurity(context, context.snapshot.installation());
        checkVersions(context, context.snapshot);
    }

    /** Adds the only problem that can be known without the API server, and returns every Service as unknown. */
    static List<ServiceStatus> reportOutdated(CheckContext context) {
        Instant since = context.snapshot.installation().apiUnreachableSince().orElseThrow();
        String text = "The controller has not reached the API server since " + since.truncatedTo(ChronoUnit.SECONDS)
                + ", so it assigns no IPs and cannot check the Services. The speakers do not depend on it";
        Cause cause = Cause.error(ProblemCode.API_UNREACHABLE, text)
                .fix("check the network plugin on the controller's node, NetworkPolicies, and its log: "
                        + context.kubectl(SuggestedCommand.CONTROLLER_LOGS));
        context.add(cause);
        List<Cause> causes = List.of(cause.withLevel(Level.UNKNOWN));
        List<ServiceStatus> services = context.snapshot.services().stream()
                .map(service -> new ServiceStatus(
                        service,
                        ServiceStatus.State.UNKNOWN,
                        Optional.empty(),
                        List.of(),
                        service.addresses(),
                        causes,
                        false))
                .toList();
        services.forEach(context::link);
        return services;
    }

    private static void checkController(CheckContext context, OnDemandState.Polled polled) {
        String reasons = String.join("; ", context.snapshot.installation().readinessProblems());
        // Every controller is unready while it starts. Its other conditions can be met only after its caches load.
        Object phase = List.of(ProblemCode.CONTROLLER_NOT_READY, context.snapshot.hasLoaded(DataGap.Topic.SERVICES));
        if (!reasons.isEmpty() && context.hasPersisted(phase)) {
            context.add(Cause.error(ProblemCode.CONTROLLER_NOT_READY, "The controller is not ready: " + reasons)
                    .fix("check its log: " + context.kubectl(SuggestedCommand.CONTROLLER_LOGS)));
        }
        polled.otherControllers().forEach((name, description) -> {
            String text = "Conflicting controller: " + description;
            context.add(Cause.error(ProblemCode.ANOTHER_CONTROLLER, new ObjectName("Deployment", name), text)
                    .fix(
                            "scale one of the controllers to zero replicas. Uninstalling its release can also delete the speakers and the pools. To find it, run "
                                    + context.kubectl(SuggestedCommand.LIST_DEPLOYMENTS)));
        });
        polled.webhookError().ifPresent(error -> {
            String text =
                    "The API server does not trust the webhook, so it stores changes to MetalLB's resources unchecked, or rejects them all if failurePolicy is Fail: ";
            context.add(
                    Cause.error(ProblemCode.WEBHOOK_AUTHORITY, WEBHOOK, text + error)
                            .fix(
                                    "let the controller write the caBundle with the chart's RBAC roles, or delete unused webhooks"));
        });
    }

    private static void checkValues(CheckContext context, String error) {
        if (!error.isEmpty()) {
            String text = "The chart values are not fully applied, and the existing objects stay in effect: " + error;
            context.add(Cause.error(ProblemCode.CONFIGURATION, text)
                    .groupedBy("values")
                    .fix(
                            "correct or remove the named entry of ipAddressPools or l2Advertisements, and upgrade the release."
                                    + " After a timeout, check the cluster's admission webhooks instead"));
        }
    }

    private static void checkGaps(CheckContext context, List<DataGap> gaps) {
        String denied = gaps.stream()
                .map(DataGap::permission)
                .filter(permission -> !permission.isEmpty())
                .collect(Collectors.joining("; "));
        if (!denied.isEmpty()) {
            String text = "The status is incomplete because the controller lacks RBAC permissions: " + denied;
            context.add(
                    Cause.warning(ProblemCode.RIGHTS, ObjectName.CLUSTER, text)
                            .fix(
                                    "install the RBAC roles of this version: repeat your helm upgrade or kubectl apply with your own values or overlay, because the defaults would replace your image and settings"));
        }
        DataGap loading = new DataGap(DataGap.Topic.ANNOUNCEMENTS, "");
        if (gaps.contains(loading) && context.hasPersisted(loading)) {
            String text = "Announcements are unknown because the controller has not finished listing Service statuses";
            String command = context.kubectl(SuggestedCommand.LIST_SERVICE_STATUSES);
            context.add(Cause.warning(ProblemCode.STATUS_UNKNOWN, ObjectName.CLUSTER, text)
                    .fix("try again. If the problem persists, check the API server and the CRDs: " + command));
        }
        DataGap bgp = new DataGap(DataGap.Topic.BGP, "");
        if (gaps.contains(bgp) && !gaps.contains(loading) && context.hasPersisted(bgp)) {
            String command = context.kubectl(SuggestedCommand.LIST_BGP_OBJECTS);
            context.add(Cause.warning(
                            ProblemCode.STATUS_UNKNOWN,
                            ObjectName.CLUSTER,
                            "The state of BGP is unknown because the controller cannot list all BGP resources")
                    .fix("check that their CRDs are installed: " + command));
        }
    }

    /** Reports the permanent caches that do not load, unless another problem explains that. */
    private static void checkCaches(CheckContext context, OnDemandState onDemand) {
        List<String> unloaded = context.snapshot.installation().unloaded().stream()
                .filter(topic -> topic != DataGap.Topic.SERVICES && onDemand.knows(topic))
                .map(DataGap.Topic::phrase)
                .toList();
        if (!unloaded.isEmpty() && context.hasPersisted(unloaded)) {
            String text = "Some checks lack data because the controller has not loaded " + Phrases.and(unloaded);
            context.add(Cause.warning(ProblemCode.STATUS_UNKNOWN, ObjectName.CLUSTER, text)
                    .groupedBy("caches")
                    .fix(
                            "try again. If the problem persists, check the controller's log for a missing CRD or RBAC permission: "
                                    + context.kubectl(SuggestedCommand.CONTROLLER_LOGS)));
        }
    }

    private static void checkPodSecurity(CheckContext context, Installation installation) {
        String namespace = installation.namespace();
        String level = installation.namespaceLabels().getOrDefault(POD_SECURITY_LABEL, "privileged");
        if (!level.equals("privileged")) {
            String text = "New speaker Pods cannot start: namespace " + namespace + " has the label "
                    + POD_SECURITY_LABEL + "=" + level + ", but speakers need the host network and NET_RAW";
            context.add(Cause.error(ProblemCode.POD_SECURITY, new ObjectName("Namespace", namespace), text)
                    .fix(context.kubectl(SuggestedCommand.ALLOW_PRIVILEGED_PODS))
                    .withValue(level));
        }
    }

    private static void checkVersions(CheckContext context, ClusterSnapshot snapshot) {
        String own = snapshot.installation().version();
        StringJoiner others = new StringJoiner("; ");
        context.nodes.groupRunningBy(SpeakerReport::version, own).entrySet().stream()
                .sorted(Map.Entry.comparingByKey(VersionOrder.OLDEST_FIRST))
                .forEach(group -> others.add(group.getKey() + " on " + Phrases.and(group.getValue())));
        if (others.length() > 0
                && snapshot.speakers().values().stream()
                        .allMatch(speaker -> context.hasLasted(speaker.since(), ROLLOUT_WINDOW))) {
            String text = "The controller has version " + own + ", but speakers have " + others;
            String command = context.kubectl(SuggestedCommand.LIST_SPEAKER_PODS);
            context.add(Cause.warning(ProblemCode.VERSIONS, ObjectName.CLUSTER, text)
                    .fix("finish the upgrade. With updateStrategy OnDelete, delete the old Pods one at a time: "
                            + command));
        }
    }
}
