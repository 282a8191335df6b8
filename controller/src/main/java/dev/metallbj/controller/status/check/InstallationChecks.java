package dev.metallbj.controller.status.check;

import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot.Installation;
import dev.metallbj.controller.status.snapshot.DataGap;
import dev.metallbj.controller.status.snapshot.OnDemandState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the controller, its permissions and its namespace, and that all components have the same version. */
final class InstallationChecks {
    private static final String POD_SECURITY_LABEL = "pod-security.kubernetes.io/enforce";

    /** A rollout counts as being in progress while any speaker is younger than this. */
    private static final Duration ROLLOUT_WINDOW = Duration.ofMinutes(10);

    private InstallationChecks() {}

    static void run(CheckContext context) {
        checkController(context);
        checkGaps(context);
        checkPodSecurity(context);
        checkVersions(context);
    }

    private static void checkController(CheckContext context) {
        List<String> problems = context.snapshot.installation().readinessProblems();
        if (!problems.isEmpty()) {
            context.add(Cause.error(
                    ProblemCode.CONTROLLER_NOT_READY,
                    ObjectName.CLUSTER,
                    "The controller is not ready: " + String.join("; ", problems),
                    "check its log: " + context.kubectl("logs -l app.kubernetes.io/component=controller --tail=50")));
        }
        OnDemandState.Polled polled = context.snapshot.onDemand().polled();
        polled.otherControllers()
                .forEach((name, description) -> context.add(Cause.error(
                        ProblemCode.ANOTHER_CONTROLLER,
                        new ObjectName("Deployment", name),
                        "Conflicting controller: " + description,
                        "remove one of the controllers: " + context.kubectl("get deployments"))));
        polled.webhookError()
                .ifPresent(
                        error -> context.add(
                                Cause.error(
                                        ProblemCode.WEBHOOK_AUTHORITY,
                                        new ObjectName(
                                                "ValidatingWebhookConfiguration", "metallb-webhook-configuration"),
                                        "The API server does not trust the webhook, so pools and advertisements cannot be changed: "
                                                + error,
                                        "run the controller with the chart's RBAC roles so that it can write the caBundle, or delete the unused webhooks")));
    }

    private static void checkGaps(CheckContext context) {
        OnDemandState state = context.snapshot.onDemand();
        List<String> denied = state.gaps().stream()
                .map(DataGap::permission)
                .filter(permission -> !permission.isEmpty())
                .toList();
        if (!denied.isEmpty()) {
            context.add(Cause.warning(
                    ProblemCode.RIGHTS,
                    ObjectName.CLUSTER,
                    "The status is incomplete because the controller lacks RBAC permissions: "
                            + String.join("; ", denied),
                    "install the RBAC roles of this version with `helm upgrade` or `kubectl apply -k deploy`"));
        }
        if (state.gaps().contains(new DataGap(DataGap.Topic.ANNOUNCEMENTS, ""))
                && context.hasPersisted(ProblemCode.STATUS_UNKNOWN)) {
            context.add(Cause.warning(
                    ProblemCode.STATUS_UNKNOWN,
                    ObjectName.CLUSTER,
                    "Announcements are unknown because the controller has not finished listing the Service statuses",
                    "try again. If the problem persists, check the API server and the CRDs: "
                            + context.kubectl("get servicel2statuses,servicebgpstatuses")));
        }
    }

    private static void checkPodSecurity(CheckContext context) {
        Installation installation = context.snapshot.installation();
        String level = installation.namespaceLabels().getOrDefault(POD_SECURITY_LABEL, "privileged");
        if (!level.equals("privileged")) {
            context.add(Cause.error(
                            ProblemCode.POD_SECURITY,
                            new ObjectName("Namespace", installation.namespace()),
                            "New speaker Pods cannot start: namespace " + installation.namespace() + " has the label "
                                    + POD_SECURITY_LABEL + "=" + level
                                    + ", but speakers need the host network and NET_RAW",
                            "`kubectl label namespace " + installation.namespace() + " --overwrite "
                                    + POD_SECURITY_LABEL + "=privileged`")
                    .withValue(level));
        }
    }

    private static void checkVersions(CheckContext context) {
        ClusterSnapshot snapshot = context.snapshot;
        if (!snapshot.speakers().values().stream()
                .allMatch(speaker -> snapshot.hasElapsed(speaker.since(), ROLLOUT_WINDOW))) {
            return;
        }
        String own = snapshot.installation().version();
        Map<String, List<String>> others = new TreeMap<>();
        context.nodes.runningReports().forEach((node, report) -> {
            if (!report.version().isEmpty() && !report.version().equals(own)) {
                others.computeIfAbsent(report.version(), _ -> new ArrayList<>()).add(node);
            }
        });
        if (!others.isEmpty()) {
            context.add(Cause.warning(
                    ProblemCode.VERSIONS,
                    ObjectName.CLUSTER,
                    "The controller has version " + own + ", but speakers have "
                            + others.entrySet().stream()
                                    .map(entry -> entry.getKey() + " on " + Phrases.and(entry.getValue()))
                                    .collect(Collectors.joining("; ")),
                    "finish the upgrade. With updateStrategy OnDelete, delete the old Pods: "
                            + context.kubectl("get pods -l app.kubernetes.io/component=speaker -o wide")));
        }
    }
}
