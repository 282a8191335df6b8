package dev.metallbj.lab.chart;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the chart's objects the names, labels and selectors of MetalLB's {@code metallb-native.yaml}, so that they
 * replace MetalLB's objects in place and overlays find them. It edits the text, which keeps the comments.
 *
 * <p>The chart's own labels stay, because the controller and the kubectl plugin find the Pods by them.
 */
final class NativeManifests {
    /** The Helm arguments for what the chart's values can express. */
    static final List<String> VALUES =
            List.of("--set", "speaker.secretName=memberlist", "--set", "prometheus.scrapeAnnotations=true");

    /** The part of a kustomization that serves the metrics as MetalLB 0.16 does. */
    static final String HTTPS_PATCHES = """
            # As in MetalLB 0.16, metrics are served over HTTPS on port 9120, and require a token.
            patches:
            - target: {kind: "Deployment|DaemonSet"}
              patch: |
                - {op: replace, path: /spec/template/spec/containers/0/args/0, value: --port=9120}
                - {op: add, path: /spec/template/spec/containers/0/args/2, value: --metrics-secure}
                - {op: replace, path: /spec/template/spec/containers/0/ports/0, value: {name: metricshttps, containerPort: 9120}}
                - {op: replace, path: /spec/template/metadata/annotations/prometheus.io~1port, value: "9120"}
                - {op: add, path: /spec/template/metadata/annotations/prometheus.io~1scheme, value: https}
            - target: {kind: ClusterRole, name: "metallb-java:.*"}
              patch: |
                - {op: add, path: /rules/-, value: {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}}
                - {op: add, path: /rules/-, value: {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}}
            """;

    private static final String SEPARATOR = "---\n";
    private static final Pattern KIND = Pattern.compile("(?m)^kind: (\\w+)$");
    private static final String LABELS = "(?m)^  labels:\n";
    private static final String SELECTOR =
            "(?m)(?<=^  selector:\n|^    matchLabels:\n)(?:( +)app\\.kubernetes\\.io/.*\n)+";

    private NativeManifests() {}

    /**
     * Converts manifests that were rendered with {@link #VALUES} for the release {@code metallb}.
     *
     * @throws IllegalStateException if the templates no longer contain a part that must be edited
     */
    static String from(String rendered) {
        return documents(rendered)
                // MetalLB's manifests have no metrics Services, so users who need them have their own.
                .filter(document -> !document.contains("-monitor-service\n"))
                .map(NativeManifests::convert)
                .collect(joining());
    }

    /** Splits manifests into documents that each begin with the separator. */
    static Stream<String> documents(String manifests) {
        return Stream.of(manifests.split("(?m)^" + SEPARATOR))
                .filter(document -> !document.isBlank())
                .map(document -> SEPARATOR + document);
    }

    private static String convert(String document) {
        String renamed = document.replaceAll("(?m)\\bmetallb-(controller|speaker)(?=]?$)", "$1")
                // The Lease has the same name in every installation.
                .replace("[leases]\n  resourceNames: [controller]", "[leases]\n  resourceNames: [metallb-controller]")
                .replaceAll("(?m)\\bmetallb:(controller|speaker)$", "metallb-system:$1");
        Matcher kind = KIND.matcher(document);
        return switch (kind.find() ? kind.group(1) : "") {
            case "Deployment" -> workload(renamed, "controller");
            case "DaemonSet" -> withSpeakerEnvironment(workload(renamed, "speaker"));
            case "Service" -> edit(renamed, SELECTOR, "$1component: controller\n");
            case "ServiceAccount", "ClusterRole", "ClusterRoleBinding" -> labeled(renamed);
            case "Role", "RoleBinding" ->
                labeled(renamed).replaceAll("(?m)(?<!ServiceAccount\n)^  name: speaker$", "  name: pod-lister");
            default -> document;
        };
    }

    private static String labeled(String document) {
        return edit(document, LABELS, "$0    app: metallb\n");
    }

    private static String workload(String document, String component) {
        String labeled = labeled(edit(document, LABELS, "$0    component: " + component + "\n"));
        return edit(labeled, SELECTOR, "$1app: metallb\n$1component: " + component + "\n");
    }

    /**
     * Lets the speakers discover MetalLB's during the rollout. The default gossip port is omitted, because an overlay
     * that appends the variable would duplicate it.
     */
    private static String withSpeakerEnvironment(String daemonSet) {
        String discovering =
                edit(daemonSet, "(name: METALLB_ML_LABELS\n +value:).*", "$1 app=metallb,component=speaker");
        return edit(discovering, " +- name: METALLB_ML_BIND_PORT\n.*\n", "");
    }

    private static String edit(String document, String regex, String replacement) {
        Matcher matcher = Pattern.compile(regex).matcher(document);
        if (!matcher.find()) {
            throw new IllegalStateException("nothing matches " + regex + " in:\n" + document);
        }
        return matcher.replaceFirst(replacement);
    }
}
