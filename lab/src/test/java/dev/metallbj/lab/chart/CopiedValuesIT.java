package dev.metallbj.lab.chart;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Most users keep a full copy of the {@code values.yaml} of MetalLB's chart. Tests that each key keeps its effect. */
@Tag("chart")
class CopiedValuesIT {
    /** Enables the features that all copies leave disabled, so that their settings appear in the output. */
    static final String ALL_ON = """
            prometheus:
              scrapeAnnotations: true
              serviceAccount: prometheus
              namespace: monitoring
              podMonitor: {enabled: true}
              serviceMonitor: {enabled: true}
              prometheusRule: {enabled: true}
            networkpolicies: {enabled: true, defaultDeny: true}
            grafana: {dashboard: {enabled: true}}
            """;

    private static final String PROBE = "(controller|speaker)\\.(\\w+Probe)";

    /** Maps each key to the JSON pointer at which its value appears in the {@link #view}. */
    private static final Map<Pattern, String> VALUE_POINTERS = patterns(
            PROBE + "\\.(\\w+(?:Threshold|Seconds))",
            "/$1/container/$2/$3",
            PROBE + "\\.port",
            "/$1/ports/health",
            PROBE + "\\.enabled",
            "/$1/has/$2",
            "(controller|speaker)\\.enabled",
            "/$1/has/container",
            "(controller|speaker)\\.logLevel",
            "/$1/arguments/log-level",
            "(controller|speaker)\\.serviceAccount\\.create",
            "/has/ServiceAccount~1metallb-$1",
            "controller\\.strategy\\.type",
            "/controller/spec/strategy/type",
            "controller\\.securityContext\\.(\\w+)",
            "/controller/pod/securityContext/$1",
            "controller\\.tlsMinVersion",
            "/controller/arguments/tls-min-version",
            "controller\\.webhookMode",
            "/controller/arguments/webhook-mode",
            "speaker\\.updateStrategy\\.type",
            "/speaker/spec/updateStrategy/type",
            "speaker\\.tolerateMaster",
            "/speaker/has/tolerations",
            "speaker\\.memberlist\\.enabled",
            "/speaker/has/METALLB_ML_BIND_ADDR",
            "speaker\\.memberlist\\.mlBindPort",
            "/speaker/environment/METALLB_ML_BIND_PORT",
            "speaker\\.memberlist\\.mlSecretKeyPath",
            "/speaker/environment/METALLB_ML_SECRET_KEY_PATH",
            "speaker\\.excludeInterfaces\\.enabled",
            "/has/ConfigMap~1metallb-excludel2",
            "speaker\\.ignoreExcludeLB",
            "/speaker/has/ignore-exclude-lb",
            "rbac\\.create",
            "/has/ClusterRole~1metallb:speaker",
            "crds\\.enabled",
            "/has/CustomResourceDefinition~1ipaddresspools.metallb.io",
            "crds\\.validationFailurePolicy",
            "/objects/ValidatingWebhookConfiguration~1metallb-webhook-configuration/webhooks/0/failurePolicy",
            "networkpolicies\\.apiPort",
            "/on/objects/NetworkPolicy~1controller/spec/egress/0/ports/0/port",
            "networkpolicies\\.enabled",
            "/has/NetworkPolicy~1controller",
            "networkpolicies\\.defaultDeny",
            "/has/NetworkPolicy~1default-deny",
            "prometheus\\.metricsPort",
            "/speaker/arguments/port",
            "prometheus\\.scrapeAnnotations",
            "/speaker/has/annotations",
            "prometheus\\.rbacPrometheus",
            "/on/has/Role~1metallb-prometheus",
            "prometheus\\.rbacPrometheus\\.enabled",
            "/on/has/Role~1metallb-prometheus",
            "prometheus\\.podMonitor\\.enabled",
            "/has/PodMonitor~1metallb-speaker",
            "prometheus\\.podMonitor\\.jobLabel",
            "/on/objects/PodMonitor~1metallb-speaker/spec/jobLabel",
            "prometheus\\.serviceMonitor\\.enabled",
            "/has/ServiceMonitor~1metallb-speaker-monitor",
            "prometheus\\.serviceMonitor\\.jobLabel",
            "/on/objects/ServiceMonitor~1metallb-speaker-monitor/spec/jobLabel",
            "prometheus\\.prometheusRule\\.enabled",
            "/has/PrometheusRule~1metallb",
            "prometheus\\.prometheusRule\\.(\\w+)\\.enabled",
            "/on/alerts/$1/enabled",
            "prometheus\\.prometheusRule\\.(\\w+)\\.labels\\.severity",
            "/on/alerts/$1/severity",
            "prometheus\\.prometheusRule\\.addressPoolUsage\\.thresholds",
            "/on/alerts/usage");

    /** The keys that are checked separately, and those that apply only with HTTPS. */
    private static final Pattern CHECKED_SEPARATELY =
            Pattern.compile("(controller|speaker)\\.image\\.\\w+|prometheus\\.serviceMonitor\\.\\w+\\.tlsConfig\\..*");

    @TempDir
    static Path directory = Path.of("");

    private static Helm helm;
    private static ValuesSchema schema;
    private static JsonNode chartDefaults;

    @BeforeAll
    static void read() throws Exception {
        helm = Helm.withoutCluster(directory);
        schema = ValuesSchema.read(ProjectFiles.get("helm/metallb/values.schema.json"));
        chartDefaults = new ObjectMapper()
                .valueToTree(Serialization.unmarshal(
                        Files.readString(ProjectFiles.get("helm/metallb/values.yaml")), Map.class));
    }

    static List<String> versions() {
        return MetalLbDefaults.versions();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void everyMetalLbDefaultKeepsItsEffect(String version) {
        String copy = MetalLbDefaults.file(version);
        RenderedObjects rendered = Charts.render(helm, directory, copy);
        ObjectNode view = view(rendered);
        view.set("on", view(Charts.render(helm, directory, copy, "-f", Charts.file(directory, ALL_ON))));
        Map<String, String> wrong = new TreeMap<>();
        MetalLbDefaults.of(version).forEach((path, value) -> {
            if (!isWithoutEffect(path) && !CHECKED_SEPARATELY.matcher(path).matches()) {
                String found = isEmpty(value) ? ownDefault(path) : renderedValue(view, path);
                String wanted = isEmpty(value) ? "" : text(value);
                if (!wanted.equals(found)) {
                    wrong.put(path, "expected " + wanted + ", but found " + found);
                }
            }
        });
        assertEquals(Map.of(), wrong);
        for (String workload : List.of("Deployment/metallb-controller", "DaemonSet/metallb-speaker")) {
            JsonNode container = rendered.container(workload);
            assertEquals(
                    "localhost/metallb-java:" + ProjectFiles.version(),
                    container.path("image").asText());
            assertEquals("IfNotPresent", container.path("imagePullPolicy").asText());
            boolean https = version.startsWith("0.16");
            assertEquals(https, container.path("args").toString().contains("\"--metrics-secure\""));
            assertEquals(
                    https ? "metricshttps" : "monitoring",
                    container.at("/ports/0/name").asText());
        }
    }

    @Test
    void everyKeyIsKnown() {
        List<String> unknown = MetalLbDefaults.paths().stream()
                .filter(path -> !isWithoutEffect(path) && !isUsed(path))
                .toList();
        assertEquals(List.of(), unknown);
    }

    /** A partial copy of the 0.16 values cannot be recognized, so the chart's notes explain how to enable HTTPS. */
    @Test
    void onlyAFullCopyOf016EnablesHttpsAutomatically() {
        assertFalse(Charts.render(helm, directory, "prometheus: {metricsPort: 9120}")
                .text()
                .contains("metricshttps"));
        String off = Charts.file(directory, "prometheus: {secureMetrics: false}");
        RenderedObjects plain = Charts.render(helm, directory, MetalLbDefaults.file("0.16.1"), "-f", off);
        assertFalse(plain.text().contains("metricshttps"));
        assertTrue(plain.text().contains("--port=9120"));
    }

    private static boolean isWithoutEffect(String path) {
        return pathAndParents(path).stream()
                .map(schema.keys()::get)
                .anyMatch(key -> key != null
                        && (key.effect() == ValuesSchema.Effect.NONE || key.effect() == ValuesSchema.Effect.GONE));
    }

    /** Returns whether the key is used, or is inside a free-form value that is used. */
    private static boolean isUsed(String path) {
        return pathAndParents(path).stream()
                .map(schema.keys()::get)
                .anyMatch(key -> key != null && key.effect() == ValuesSchema.Effect.USED);
    }

    /** Returns the path and all of its parents. */
    private static List<String> pathAndParents(String path) {
        List<String> paths = new ArrayList<>(List.of(path));
        for (int dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            paths.add(path.substring(0, dot));
        }
        return paths;
    }

    private static String text(JsonNode value) {
        return value.isContainerNode() ? value.toString() : value.asText();
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isNull()
                || value.isMissingNode()
                || (value.isContainerNode() ? value.isEmpty() : value.asText().isEmpty());
    }

    /** Returns this chart's default, which must be empty where MetalLB's is, because Helm would merge the two. */
    private static String ownDefault(String path) {
        JsonNode value = chartDefaults.at("/" + path.replace('.', '/'));
        return isEmpty(value) ? "" : value.toString();
    }

    private static String renderedValue(JsonNode view, String path) {
        for (Map.Entry<Pattern, String> meaning : VALUE_POINTERS.entrySet()) {
            Matcher matcher = meaning.getKey().matcher(path);
            if (matcher.matches()) {
                JsonNode found = view.at(matcher.replaceFirst(meaning.getValue()));
                return found.isMissingNode() ? "false" : text(found);
            }
        }
        return "the key has no entry in VALUE_POINTERS";
    }

    /** Arranges the rendered objects for lookup by JSON pointer. Under "has", everything that exists maps to true. */
    private static ObjectNode view(RenderedObjects rendered) {
        ObjectNode view = new ObjectMapper().createObjectNode();
        rendered.objects().forEach((name, object) -> {
            view.withObject("/objects").set(name, object);
            view.withObject("/has").put(name, true);
        });
        view.set("controller", workload(rendered.get("Deployment/metallb-controller")));
        view.set("speaker", workload(rendered.get("DaemonSet/metallb-speaker")));
        rendered.find("PrometheusRule/metallb").ifPresent(rules -> view.set("alerts", alerts(rules)));
        return view;
    }

    private static ObjectNode workload(JsonNode workload) {
        ObjectNode view = new ObjectMapper().createObjectNode();
        JsonNode container = workload.at("/spec/template/spec/containers/0");
        view.set("spec", workload.path("spec"));
        view.set("pod", workload.at("/spec/template/spec"));
        view.set("container", container);
        ObjectNode has = view.withObject("/has").put("container", true);
        container.fieldNames().forEachRemaining(name -> has.put(name, true));
        workload.at("/spec/template/spec").fieldNames().forEachRemaining(name -> has.put(name, true));
        workload.at("/spec/template/metadata").fieldNames().forEachRemaining(name -> has.put(name, true));
        container.path("args").forEach(argument -> {
            String[] parts = argument.asText().substring("--".length()).split("=", 2);
            has.put(parts[0], true);
            view.withObject("/arguments").put(parts[0], parts.length > 1 ? parts[1] : "");
        });
        container.path("env").forEach(variable -> {
            has.put(variable.path("name").asText(), true);
            view.withObject("/environment").set(variable.path("name").asText(), variable.path("value"));
        });
        container
                .path("ports")
                .forEach(port -> view.withObject("/ports").set(port.path("name").asText(), port.path("containerPort")));
        return view;
    }

    /** Indexes the alerting rules by their keys in the values. */
    private static ObjectNode alerts(JsonNode rules) {
        Map<String, JsonNode> byName = new LinkedHashMap<>();
        rules.at("/spec/groups/0/rules")
                .forEach(rule -> byName.put(rule.path("alert").asText(), rule));
        ObjectNode view = new ObjectMapper().createObjectNode();
        Map.of(
                        "staleConfig", "MetalLBStaleConfig",
                        "configNotLoaded", "MetalLBConfigNotLoaded",
                        "bgpSessionDown", "MetalLBBGPSessionDown",
                        "addressPoolExhausted", "MetalLBAddressPoolExhausted",
                        "addressPoolUsage", "MetalLBAddressPoolUsage75Percent")
                .forEach((value, alert) -> {
                    view.withObject("/" + value).put("enabled", byName.containsKey(alert));
                    view.withObject("/" + value)
                            .set("severity", requireNonNull(byName.get(alert)).at("/labels/severity"));
                });
        Pattern usage = Pattern.compile("MetalLBAddressPoolUsage(\\d+)Percent");
        view.put(
                "usage",
                byName.entrySet().stream()
                        .filter(rule -> usage.matcher(rule.getKey()).matches())
                        .map(rule ->
                                "{\"percent\":" + usage.matcher(rule.getKey()).replaceFirst("$1") + ",\"labels\":"
                                        + rule.getValue().path("labels") + "}")
                        .collect(Collectors.joining(",", "[", "]")));
        return view;
    }

    private static Map<Pattern, String> patterns(String... pairs) {
        Map<Pattern, String> patterns = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            patterns.put(Pattern.compile(pairs[i]), pairs[i + 1]);
        }
        return patterns;
    }
}
