package dev.metallbj.lab.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds a Prometheus configuration with jobs for the prometheus.io annotations and for ServiceMonitors, as the
 * Prometheus Operator generates them. Debian's Prometheus lacks Kubernetes service discovery, so
 * {@link DiscoveredTargets} replaces it; the relabeling rules are the usual ones.
 *
 * <p>See file_sd_config and relabel_config in the Prometheus documentation, and ServiceMonitor in the Prometheus
 * Operator's API reference.
 */
final class ScrapeConfiguration {
    /** The job of {@link #byAnnotations}. */
    static final String ANNOTATIONS = "kubernetes-pods";

    private static final String META = "__meta_kubernetes_";

    private final Path token;
    private final Path targets;
    private final StringBuilder jobs = new StringBuilder();

    /**
     * Creates a configuration without jobs.
     *
     * @param token the file with Prometheus's token, for HTTPS targets
     * @param targets the directory that {@link DiscoveredTargets} writes to
     */
    ScrapeConfiguration(Path token, Path targets) {
        this.token = token;
        this.targets = targets;
    }

    /** Adds the job from Prometheus's example configuration, which scrapes annotated Pods. */
    ScrapeConfiguration byAnnotations() {
        job(
                ANNOTATIONS,
                "pod",
                "  authorization: {credentials_file: " + token + "}\n  tls_config: {insecure_skip_verify: true}\n",
                List.of(
                        keep(List.of("pod_annotation_prometheus_io_scrape"), "true"),
                        replace(List.of("pod_annotation_prometheus_io_scheme"), "(https?)", "__scheme__", "$1"),
                        replace(List.of("pod_annotation_prometheus_io_path"), "(.+)", "__metrics_path__", "$1"),
                        "{source_labels: [__address__, " + META + "pod_annotation_prometheus_io_port], "
                                + "regex: '([^:]+)(?::\\d+)?;(\\d+)', replacement: '$1:$2', target_label: __address__}",
                        "{action: labelmap, regex: " + META + "pod_label_(.+)}",
                        replace(List.of("namespace"), "(.*)", "namespace", "$1"),
                        replace(List.of("pod_name"), "(.*)", "pod", "$1")));
        return this;
    }

    /**
     * Adds the job that the operator generates for the first endpoint of a ServiceMonitor.
     *
     * @param monitor a ServiceMonitor whose selector uses matchLabels
     * @param name the job name
     */
    ScrapeConfiguration byServiceMonitor(JsonNode monitor, String name) {
        JsonNode endpoint = monitor.at("/spec/endpoints/0");
        List<String> rules = new ArrayList<>();
        for (Map.Entry<String, String> label :
                RenderedChart.texts(monitor.at("/spec/selector/matchLabels")).entrySet()) {
            String key = DiscoveredTargets.sanitized(label.getKey());
            rules.add(keep(
                    List.of("service_label_" + key, "service_labelpresent_" + key), "(" + label.getValue() + ");true"));
        }
        rules.add(keep(List.of("endpoint_port_name"), endpoint.path("port").asText()));
        rules.add(replace(
                List.of("endpoint_address_target_kind", "endpoint_address_target_name"), "Node;(.*)", "node", "$1"));
        rules.add(replace(
                List.of("endpoint_address_target_kind", "endpoint_address_target_name"), "Pod;(.*)", "pod", "$1"));
        rules.add(replace(List.of("namespace"), "(.*)", "namespace", "$1"));
        rules.add(replace(List.of("service_name"), "(.*)", "service", "$1"));
        rules.add(replace(List.of("pod_name"), "(.+)", "pod", "$1"));
        rules.add(replace(List.of("pod_container_name"), "(.*)", "container", "$1"));
        rules.add("{action: drop, source_labels: [" + META + "pod_phase], regex: '(Failed|Succeeded)'}");
        rules.add(replace(List.of("service_name"), "(.*)", "job", "$1"));
        String jobLabel = monitor.at("/spec/jobLabel").asText("");
        if (!jobLabel.isEmpty()) {
            rules.add(replace(List.of("service_label_" + DiscoveredTargets.sanitized(jobLabel)), "(.+)", "job", "$1"));
        }
        rules.add(
                "{target_label: endpoint, replacement: " + endpoint.path("port").asText() + "}");
        String settings = "  honor_labels: " + endpoint.path("honorLabels").asBoolean() + "\n  scheme: "
                + endpoint.path("scheme").asText("http") + "\n";
        job(name, "endpoints", settings, rules);
        return this;
    }

    /** Returns the configuration, which loads the given rule file. */
    String text(Path alerts) {
        return """
                global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}
                rule_files: [%s]
                scrape_configs:
                %s""".formatted(alerts, jobs);
    }

    private void job(String name, String role, String settings, List<String> rules) {
        jobs.append("- job_name: ").append(name).append('\n').append(settings);
        jobs.append("  file_sd_configs: [{files: [")
                .append(targets.resolve(role + ".json"))
                .append("]}]\n");
        jobs.append("  relabel_configs:\n");
        rules.forEach(rule -> jobs.append("  - ").append(rule).append('\n'));
    }

    private static String keep(List<String> labels, String regex) {
        return "{action: keep, source_labels: " + meta(labels) + ", regex: '" + regex + "'}";
    }

    private static String replace(List<String> labels, String regex, String target, String replacement) {
        return "{source_labels: " + meta(labels) + ", regex: '" + regex + "', target_label: " + target
                + ", replacement: '" + replacement + "'}";
    }

    private static List<String> meta(List<String> labels) {
        return labels.stream().map(label -> META + label).toList();
    }
}
