package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.speaker.netlink.ExcludeFile;
import dev.metallbj.speaker.netlink.InterfaceExcludes;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what the chart renders, without a cluster or root. Each Helm call takes about 0.1 s. */
@Tag("chart")
class ChartIT {
    private static final String DEPLOYMENT = "Deployment/metallb-controller";
    private static final String DAEMON_SET = "DaemonSet/metallb-speaker";
    private static final String CRD = "CustomResourceDefinition/";

    @TempDir
    static Path directory = Path.of("");

    private static Helm helm;
    private static RenderedObjects plain;

    @BeforeAll
    static void render() {
        helm = Helm.withoutCluster(directory);
        plain = Charts.render(helm, directory, "");
    }

    @Test
    void immutableSelectorsStayUnchanged() {
        for (String component : List.of("controller", "speaker")) {
            JsonNode workload = plain.get(component.equals("controller") ? DEPLOYMENT : DAEMON_SET);
            String selector =
                    "{\"app.kubernetes.io/name\":\"metallb\",\"app.kubernetes.io/instance\":\"metallb\",\"app.kubernetes.io/component\":\""
                            + component + "\"}";
            assertEquals(json(selector), workload.at("/spec/selector/matchLabels"));
            JsonNode labels = workload.at("/spec/template/metadata/labels");
            assertEquals(component, labels.path("component").asText());
            assertEquals("metallb", labels.path("app").asText());
            assertFalse(workload.at("/metadata/labels").has("app"));
            assertEquals(
                    component,
                    workload.at("/spec/template/spec/containers/0/name").asText());
        }
    }

    @Test
    void alwaysRendersMetricsServices() {
        for (String component : List.of("controller", "speaker")) {
            JsonNode service = plain.get("Service/metallb-" + component + "-monitor-service");
            assertEquals("None", service.at("/spec/clusterIP").asText());
            assertEquals(
                    "metallb",
                    service.at("/metadata/labels")
                            .path("app.kubernetes.io/name")
                            .asText());
            assertEquals("metrics", service.at("/spec/ports/0/name").asText());
            assertEquals(7472, service.at("/spec/ports/0/port").asInt());
            assertEquals("monitoring", service.at("/spec/ports/0/targetPort").asText());
        }
        long others = plain.objects().entrySet().stream()
                .filter(object -> object.getKey().startsWith("Service/"))
                .filter(object -> !object.getKey().endsWith("-monitor-service"))
                .filter(object -> object.getValue().at("/spec/ports").toString().contains("\"metrics\""))
                .count();
        assertEquals(0, others);
    }

    @Test
    void allCrdsHaveTheKeepPolicy() {
        List<JsonNode> crds = plain.objects().entrySet().stream()
                .filter(object -> object.getKey().startsWith(CRD))
                .map(java.util.Map.Entry::getValue)
                .toList();
        assertEquals(10, crds.size());
        for (JsonNode one : crds) {
            assertEquals(
                    "keep",
                    one.at("/metadata/annotations")
                            .path("helm.sh/resource-policy")
                            .asText());
        }
        assertFalse(
                Charts.render(helm, directory, "crds: {enabled: false}").text().contains(CRD.replace("/", "")));
    }

    @Test
    void omitsTheSessionStateCrdForFrrK8s() {
        String crd = CRD + "bgpsessionstates.frrk8s.metallb.io";
        assertTrue(plain.find(crd).isPresent());
        for (String values : List.of("crds: {bgpSessionState: false}", "frrk8s: {external: true}")) {
            assertTrue(Charts.render(helm, directory, values).find(crd).isEmpty(), values);
        }
    }

    @Test
    void bgpHasFlagsOnlyWhereItDiffersFromTheDefaults() {
        assertFalse(args(plain, DAEMON_SET).toString().contains("--bgp"));
        assertEquals(
                plain.text(),
                Charts.render(helm, directory, "speaker: {bgp: null}").text());
        RenderedObjects set = Charts.render(
                helm, directory, "speaker: {bgp: {enabled: false, cordon: ignore, drainTime: 0, localDelay: 1s}}");
        assertTrue(args(set, DAEMON_SET)
                .containsAll(
                        List.of("--bgp=false", "--bgp-cordon=ignore", "--bgp-drain-time=0", "--bgp-local-delay=1s")));
        assertFalse(set.get("Role/metallb-speaker").toString().contains("bgp"));
        assertTrue(Charts.renderError(helm, directory, "speaker: {bgp: {drainTime: 2}}")
                .contains("drainTime"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {gratuitousARPInterval: 30}                        | --garp-interval=30s
            {gratuitousARPInterval: 2147483647}                | --garp-interval=2147483647s
            {failoverTime: 5s}                                 | --failover-time=5s
            {failoverTime: 300ms}                              | --failover-time=300ms
            {failoverTime: null}                               | ''
            {standIn: 0}                                       | --stand-in=0
            {layer2: {probes: false}}                          | --layer2-probes=false
            {gratuitousARPInterval: 0, layer2: {probes: true}} | ''
            """)
    void layer2ValuesBecomeFlags(String values, String flag) {
        List<String> added = args(Charts.render(helm, directory, "speaker: " + values), DAEMON_SET);
        added.removeAll(args(plain, DAEMON_SET));
        assertEquals(flag, String.join(" ", added));
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "2500ms, 6", "10s, 13", "1m0.5s, 64"})
    void theSpeakersGracePeriodCoversTheDrainTime(String drainTime, int seconds) {
        RenderedObjects rendered = Charts.render(helm, directory, "speaker: {bgp: {drainTime: " + drainTime + "}}");
        assertEquals(
                seconds,
                rendered.pod(DAEMON_SET)
                        .at("/spec/terminationGracePeriodSeconds")
                        .asInt());
    }

    @Test
    void theSpeakerHasOnlyNetRaw() {
        JsonNode security = plain.container(DAEMON_SET).path("securityContext");
        assertEquals(json("""
                {"runAsUser": 0, "allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
                 "capabilities": {"drop": ["ALL"], "add": ["NET_RAW"]}, "seccompProfile": {"type": "RuntimeDefault"}}
                """), security);
        JsonNode pod = plain.pod(DAEMON_SET).path("spec");
        assertTrue(pod.path("hostNetwork").asBoolean());
        assertEquals(5, pod.path("terminationGracePeriodSeconds").asInt());
        assertEquals(List.of("node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane"), keys(pod));
    }

    @Test
    void theControllerRunsUnprivilegedWithTheDefaultStrategy() {
        JsonNode pod = plain.pod(DEPLOYMENT).path("spec");
        assertTrue(pod.at("/securityContext/runAsNonRoot").asBoolean());
        assertEquals(json("{\"drop\": [\"ALL\"]}"), plain.container(DEPLOYMENT).at("/securityContext/capabilities"));
        assertEquals(json("""
                {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}}
                """), plain.get(DEPLOYMENT).at("/spec/strategy"));
        assertTrue(plain.find("PodDisruptionBudget/metallb-controller").isEmpty());
        // Every copy of MetalLB's values contains this setting.
        assertEquals(
                plain.text(),
                Charts.render(helm, directory, "controller: {strategy: {type: RollingUpdate}}")
                        .text());
    }

    /** On one node, a second Pod could never be scheduled. */
    @Test
    void aSingleControllerWithRequiredAntiAffinityHasNoSurge() {
        RenderedObjects rendered = Charts.render(helm, directory, """
                controller:
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {component: controller}}}
                """);
        assertEquals(
                json("{\"maxSurge\": 0, \"maxUnavailable\": 1}"),
                rendered.get(DEPLOYMENT).at("/spec/strategy/rollingUpdate"));
    }

    @Test
    void probesUseTheHealthPort() {
        for (String workload : List.of(DEPLOYMENT, DAEMON_SET)) {
            JsonNode container = plain.container(workload);
            assertEquals("/readyz", container.at("/readinessProbe/httpGet/path").asText());
            assertEquals("/healthz", container.at("/livenessProbe/httpGet/path").asText());
            for (String probe : List.of("readinessProbe", "livenessProbe", "startupProbe")) {
                assertEquals("health", container.path(probe).at("/httpGet/port").asText());
            }
        }
    }

    /** The speaker's health port is on the host network, but only the local kubelet needs it. */
    @Test
    void theSpeakersHealthPortBindsToLoopback() {
        JsonNode speaker = plain.container(DAEMON_SET);
        assertTrue(speaker.path("args").toString().contains("--health-probe-bind-address=127.0.0.1"));
        assertEquals("127.0.0.1", speaker.at("/livenessProbe/httpGet/host").asText());
        JsonNode controller = plain.container(DEPLOYMENT);
        assertFalse(controller.path("args").toString().contains("--health-probe-bind-address"));
        assertTrue(controller.at("/livenessProbe/httpGet/host").isMissingNode());
    }

    @Test
    void twoReplicasGetARollingUpdateAndADisruptionBudget() {
        RenderedObjects two = Charts.render(helm, directory, "controller: {replicas: 2}");
        assertEquals(
                "RollingUpdate", two.get(DEPLOYMENT).at("/spec/strategy/type").asText());
        assertEquals(
                1,
                two.get("PodDisruptionBudget/metallb-controller")
                        .at("/spec/maxUnavailable")
                        .asInt());
    }

    @Test
    void namesFollowTheReleaseAndFixedOnesDoNot() {
        RenderedObjects other = RenderedObjects.of(helm.run("template", "lb", Charts.CHART, "-n", "elsewhere"));
        other.get("Deployment/lb-metallb-controller");
        other.get("Service/metallb-webhook-service");
        other.get("ValidatingWebhookConfiguration/metallb-webhook-configuration");
        other.get("ConfigMap/metallb-excludel2");
        assertTrue(other.container("DaemonSet/lb-metallb-speaker").toString().contains("METALLB_ML_SECRET_KEY_PATH"));
        assertTrue(other.pod("DaemonSet/lb-metallb-speaker").toString().contains("\"lb-metallb-memberlist\""));
        RenderedObjects contained = RenderedObjects.of(helm.run("template", "my-metallb-2", Charts.CHART));
        contained.get("Deployment/my-metallb-2-controller");
        RenderedObjects overridden = Charts.render(helm, directory, "{fullnameOverride: x, nameOverride: why}");
        JsonNode selector = overridden.get("Deployment/x-controller").at("/spec/selector/matchLabels");
        assertEquals("why", selector.path("app.kubernetes.io/name").asText());
    }

    @Test
    void excludedInterfacesMatchTheSpeakersDefaults() {
        String file = plain.get("ConfigMap/metallb-excludel2")
                .at("/data/excludel2.yaml")
                .asText();
        assertEquals(
                Map.of("announcedInterfacesToExclude", Set.copyOf(InterfaceExcludes.DEFAULT_EXPRESSIONS)),
                Serialization.unmarshal(file, new TypeReference<Map<String, Set<String>>>() {}));
    }

    /** Without the file, the speaker uses its default list. It reads the file once, so a new name forces a restart. */
    @Test
    void eachListOfExcludedInterfacesHasItsOwnConfigMap() {
        Map<String, String> expected = Map.of(
                "{}", "docker0 vxlan.calico vxlan-v6.calico",
                "{enabled: false}", "",
                "{extraPatterns: ['^wg\\d+$']}", "docker0 vxlan.calico vxlan-v6.calico wg0",
                "{extraPatterns: ['^eth0$', '[#: \"]']}", "docker0 vxlan.calico vxlan-v6.calico eth0",
                "{enabled: false, extraPatterns: ['^wg\\d+$']}", "wg0");
        Set<String> names = new HashSet<>();
        expected.forEach((values, excluded) -> {
            RenderedObjects rendered = Charts.render(helm, directory, "speaker: {excludeInterfaces: " + values + "}");
            JsonNode volume = rendered.pod(DAEMON_SET).at("/spec/volumes/2");
            assertEquals("metallb-excludel2", volume.path("name").asText());
            String map = volume.at("/configMap/name").asText();
            assertTrue(names.add(map), map);
            String file =
                    rendered.get("ConfigMap/" + map).at("/data/excludel2.yaml").asText();
            InterfaceExcludes excludes =
                    ExcludeFile.read(Path.of(Charts.file(directory, file)), problem -> fail(problem));
            assertEquals(
                    excluded,
                    Stream.of("docker0", "vxlan.calico", "vxlan-v6.calico", "vxlan100", "wg0", "eth0")
                            .filter(excludes::excludes)
                            .collect(Collectors.joining(" ")),
                    values);
        });
    }

    @Test
    void eachWorkloadHasItsOwnRevisionHistoryLimit() {
        RenderedObjects rendered = Charts.render(
                helm, directory, "{controller: {revisionHistoryLimit: 0}, speaker: {revisionHistoryLimit: 10}}");
        assertEquals(json("0"), rendered.get(DEPLOYMENT).at("/spec/revisionHistoryLimit"));
        assertEquals(json("10"), rendered.get(DAEMON_SET).at("/spec/revisionHistoryLimit"));
    }

    /** The Prometheus Operator takes the job name from the label of the Service that {@code jobLabel} names. */
    @ParameterizedTest
    @CsvSource({"'', metallb", "jobLabel: name, metallb-controller-monitor-service"})
    void oneValueRestoresMetalLbsJobNames(String value, String controllerJob) {
        RenderedObjects rendered = Charts.render(helm, directory, """
                prometheus: {serviceMonitor: {enabled: true, controller: {%s}}, namespace: monitoring, serviceAccount: prometheus}
                """.formatted(value));
        Map.of("controller", controllerJob, "speaker", "metallb").forEach((component, job) -> {
            String monitor = "metallb-" + component + "-monitor";
            String label = rendered.get("ServiceMonitor/" + monitor)
                    .at("/spec/jobLabel")
                    .asText();
            assertEquals(
                    job,
                    rendered.get("Service/" + monitor + "-service")
                            .at("/metadata/labels")
                            .path(label)
                            .asText());
        });
    }

    @Test
    void theSpeakerSelectorIsSetEvenWithoutGossip() {
        RenderedObjects rendered = Charts.render(helm, directory, "speaker: {memberlist: {enabled: false}}");
        List<String> names = rendered.container(DAEMON_SET).path("env").findValuesAsText("name");
        assertEquals(
                List.of("METALLB_ML_LABELS"),
                names.stream().filter(name -> name.startsWith("METALLB_ML_")).toList());
        assertFalse(rendered.pod(DAEMON_SET).toString().contains("memberlist"));
    }

    @Test
    void aCustomProbePortSetsTheFlagAndTheContainerPort() {
        RenderedObjects rendered = Charts.render(helm, directory, "speaker: {livenessProbe: {port: 18000}}");
        assertTrue(args(rendered, DAEMON_SET).contains("--health-probe-port=18000"));
        assertEquals(
                18000,
                rendered.container(DAEMON_SET).at("/ports/1/containerPort").asInt());
        assertFalse(args(plain, DAEMON_SET).toString().contains("health-probe-port"));
    }

    /** Helm treats a key without a value as a deletion of the default, but users mean a commented-out section. */
    @Test
    @Tag("slow")
    void anEmptySectionUsesItsDefaults() throws Exception {
        JsonNode values = new ObjectMapper()
                .valueToTree(
                        Serialization.unmarshal(Files.readString(Path.of(Charts.CHART, "values.yaml")), Map.class));
        List<String> sections = new ArrayList<>();
        collectSections(values, "", sections);
        assertTrue(sections.containsAll(
                List.of("crds", "prometheus.serviceMonitor.speaker", "controller.securityContext")));
        List<String> wrong = sections.stream()
                .filter(section ->
                        !Charts.render(helm, directory, emptied(section)).text().equals(plain.text()))
                .toList();
        assertEquals(List.of("controller.securityContext"), wrong);
    }

    /** OpenShift rejects fixed IDs, and assigns its own. */
    @Test
    void aNullSecurityContextIsRemoved() {
        RenderedObjects rendered = Charts.render(helm, directory, "controller: {securityContext: null}");
        assertFalse(rendered.pod(DEPLOYMENT).path("spec").has("securityContext"));
    }

    private static void collectSections(JsonNode values, String prefix, List<String> sections) {
        values.properties().forEach(entry -> {
            if (entry.getValue().isObject()) {
                sections.add(prefix + entry.getKey());
                collectSections(entry.getValue(), prefix + entry.getKey() + ".", sections);
            }
        });
    }

    private static String emptied(String section) {
        return "{" + section.replace(".", ": {") + ": " + "}".repeat(section.split("\\.").length);
    }

    @Test
    void omitsEmptyPoolFields() {
        RenderedObjects rendered = Charts.render(helm, directory, """
                ipAddressPools:
                - name: 7
                  labels:
                  addresses: [192.0.2.0/28]
                  autoAssign:
                  serviceAllocation: {priority: , namespaces: [a]}
                """);
        String objects = rendered.get("ConfigMap/metallb-values-objects")
                .at("/data/objects.json")
                .asText();
        assertEquals(json("""
                [{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool",
                  "metadata": {"name": "7", "namespace": "metallb-system"},
                  "spec": {"addresses": ["192.0.2.0/28"], "serviceAllocation": {"namespaces": ["a"]}}}]
                """), json(objects));
    }

    @Test
    void convertsNumbersWhereStringsAreRequired() {
        RenderedObjects rendered = Charts.render(helm, directory, """
                image: {tag: 20250101}
                tls: {curvePreferences: 29}
                speaker: {nodeSelector: {rack: 12345678, lb: true}, podAnnotations: {since: 2025}}
                """);
        assertTrue(args(rendered, DAEMON_SET).contains("--tls-curve-preferences=29"));
        assertEquals(
                "localhost/metallb-java:20250101",
                rendered.container(DAEMON_SET).path("image").asText());
        JsonNode pod = rendered.pod(DAEMON_SET);
        assertEquals(
                json("{\"kubernetes.io/os\": \"linux\", \"rack\": \"12345678\", \"lb\": \"true\"}"),
                pod.at("/spec/nodeSelector"));
        assertEquals(json("{\"since\": \"2025\"}"), pod.at("/metadata/annotations"));
    }

    @Test
    void passesTheLoadBalancerClassToBothComponents() {
        RenderedObjects rendered = Charts.render(helm, directory, "loadBalancerClass: metallb");
        for (String workload : List.of(DEPLOYMENT, DAEMON_SET)) {
            assertTrue(args(rendered, workload).contains("--lb-class=metallb"));
            assertFalse(args(plain, workload).toString().contains("lb-class"));
        }
    }

    @Test
    void userTolerationsFollowTheControlPlaneOnes() {
        RenderedObjects rendered =
                Charts.render(helm, directory, "speaker: {tolerations: [{key: mine, operator: Exists}]}");
        assertEquals(
                List.of("node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane", "mine"),
                keys(rendered.pod(DAEMON_SET).path("spec")));
        RenderedObjects none = Charts.render(helm, directory, "speaker: {tolerateMaster: false}");
        assertEquals(List.of(), keys(none.pod(DAEMON_SET).path("spec")));
    }

    @Test
    void inlinePoolsAndAdvertisementsBecomeOneConfigMap() throws Exception {
        RenderedObjects rendered = Charts.render(helm, directory, """
                ipAddressPools: [{name: a, addresses: [192.0.2.0/28], labels: {zone: one}, serviceAllocation: {priority: 50}}]
                spec:
                  bgpPeers: []
                  l2Advertisements: [{name: b}]
                """);
        JsonNode objects = new ObjectMapper()
                .readTree(rendered.get("ConfigMap/metallb-values-objects")
                        .at("/data")
                        .path("objects.json")
                        .asText());
        assertEquals(json("""
                [{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool",
                  "metadata": {"name": "a", "namespace": "metallb-system", "labels": {"zone": "one"}},
                  "spec": {"addresses": ["192.0.2.0/28"], "serviceAllocation": {"priority": 50}}},
                 {"apiVersion": "metallb.io/v1beta1", "kind": "L2Advertisement",
                  "metadata": {"name": "b", "namespace": "metallb-system"}, "spec": {}}]
                """), objects);
        assertTrue(args(rendered, DEPLOYMENT).contains("--objects-configmap=metallb-values-objects"));
        assertTrue(plain.find("ConfigMap/metallb-values-objects").isEmpty());
        assertFalse(plain.get("Role/metallb-controller").toString().contains("metallb-values-objects"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ipAddressPools: [{name: a, adresses: [b]}]                     | at '/ipAddressPools/0': missing property 'addresses'
            ipAddressPools: [{addresses: [b]}]                             | at '/ipAddressPools/0': missing property 'name'
            l2Advertisements: [{name: a, spec: {}}]                        | at '/l2Advertisements/0/spec'
            spec: {l2Advertisements: [{name: a}, {name: a}]}               | the name "a" is used twice
            crds: {validationFailurePolicy: Perhaps}                       | at '/crds/validationFailurePolicy': value must be one of 'Ignore', 'Fail'
            prometheus: {metricsPort: 123456}                              | at '/prometheus/metricsPort'
            prometheus: {podMonitor: {interval: -30}}                      | at '/prometheus/podMonitor/interval'
            controller: {logLevel: loud}                                   | at '/controller/logLevel'
            configInline: {address-pools: []}                              | It has no address-pools to convert
            configInline: "a: b: c"                                        | It cannot be converted because it is not valid YAML
            speaker: {excludeInterfaces: {extraPatterns: ["*wg"]}}         | extraPatterns: "*wg" is not a regular expression
            existingConfigMap: old                                         | kubectl get configmap old -n metallb-system
            speaker: {livenessProbe: {port: 18000}, readinessProbe: {port: 18001}} | speaker.livenessProbe.port is 18000, speaker.readinessProbe.port is 18001
            prometheus: {serviceMonitor: {enabled: true}}                  | prometheus.serviceAccount is empty
            """)
    void rejectsInvalidValuesWithTheirPath(String values, String expected) {
        String error = Charts.renderError(helm, directory, values);
        assertTrue(error.contains(expected), error);
    }

    @Test
    void monitorsFindTheServicesPort() {
        RenderedObjects rendered = Charts.render(helm, directory, """
                prometheus:
                  scrapeAnnotations: true
                  serviceAccount: prometheus
                  namespace: monitoring
                  serviceMonitor: {enabled: true, interval: 15s, speaker: {additionalLabels: {team: net}}}
                  podMonitor: {enabled: true, interval: 0}
                """);
        assertFalse(rendered.get("PodMonitor/metallb-speaker").toString().contains("interval"));
        JsonNode monitor = rendered.get("ServiceMonitor/metallb-speaker-monitor");
        assertEquals("metrics", monitor.at("/spec/endpoints/0/port").asText());
        assertEquals("15s", monitor.at("/spec/endpoints/0/interval").asText());
        assertEquals("net", monitor.at("/metadata/labels/team").asText());
        assertEquals(
                "metallb-speaker-monitor-service",
                monitor.at("/spec/selector/matchLabels/name").asText());
        assertEquals(
                "monitoring",
                rendered.get("PodMonitor/metallb-controller")
                        .at("/spec/podMetricsEndpoints/0/port")
                        .asText());
        assertEquals(
                "prometheus",
                rendered.get("RoleBinding/metallb-prometheus")
                        .at("/subjects/0/name")
                        .asText());
        assertEquals(
                "7472",
                rendered.pod(DAEMON_SET)
                        .at("/metadata/annotations")
                        .path("prometheus.io/port")
                        .asText());
    }

    @Test
    void aCertificateEnablesAuthenticatedHttpsMetrics() {
        RenderedObjects old = Charts.render(helm, directory, """
                prometheus: {secureMetricsPort: 9120, controllerMetricsTLSSecret: c, speakerMetricsTLSSecret: s}
                """);
        RenderedObjects recent =
                Charts.render(helm, directory, "tls: {controllerMetricsTLSSecret: c, speakerMetricsTLSSecret: s}");
        for (RenderedObjects one : List.of(old, recent)) {
            assertTrue(args(one, DAEMON_SET).contains("--metrics-cert-dir=/etc/metrics"));
            assertFalse(args(one, DAEMON_SET).contains("--metrics-secure"));
            assertTrue(one.pod(DAEMON_SET).toString().contains("\"secretName\":\"s\""));
            assertTrue(one.get("ClusterRole/metallb:controller").toString().contains("tokenreviews"));
        }
        assertTrue(args(old, DEPLOYMENT).contains("--port=9120"));
        assertTrue(args(recent, DEPLOYMENT).contains("--port=7472"));
        assertFalse(plain.get("ClusterRole/metallb:speaker").toString().contains("tokenreviews"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {secureMetrics: true}                          | 7472
            {secureMetricsPort: 9120}                      | 9120
            {secureMetrics: true, secureMetricsPort: 8443} | 8443
            """)
    void secureMetricsNeedNoCertificate(String values, String port) {
        RenderedObjects rendered = Charts.render(helm, directory, "prometheus: " + values);
        for (String workload : List.of(DEPLOYMENT, DAEMON_SET)) {
            assertTrue(args(rendered, workload).containsAll(List.of("--port=" + port, "--metrics-secure")));
            assertEquals(
                    json("{\"name\": \"metricshttps\", \"containerPort\": " + port + "}"),
                    rendered.container(workload).at("/ports/0"));
        }
        assertTrue(rendered.get("ClusterRole/metallb:speaker").toString().contains("subjectaccessreviews"));
        assertTrue(rendered.get("ClusterRole/metallb:controller").toString().contains("tokenreviews"));
    }

    /** As with MetalLB, users select HTTPS endpoints by the port name. */
    @Test
    void httpsScrapesUseTheHttpsPortName() {
        RenderedObjects rendered = Charts.render(helm, directory, """
                prometheus:
                  secureMetrics: true
                  scrapeAnnotations: true
                  serviceAccount: prometheus
                  namespace: monitoring
                  serviceMonitor: {enabled: true}
                  podMonitor: {enabled: true}
                networkpolicies: {enabled: true}
                """);
        JsonNode service =
                rendered.get("Service/metallb-speaker-monitor-service").at("/spec/ports/0");
        assertEquals("metricshttps", service.path("name").asText());
        assertEquals("metricshttps", service.path("targetPort").asText());
        assertEquals(
                "metricshttps",
                rendered.get("NetworkPolicy/controller")
                        .at("/spec/ingress/0/ports/0/port")
                        .asText());
        assertEquals(
                "https",
                rendered.pod(DAEMON_SET)
                        .at("/metadata/annotations/prometheus.io~1scheme")
                        .asText());
        for (JsonNode endpoint : List.of(
                rendered.get("ServiceMonitor/metallb-speaker-monitor").at("/spec/endpoints/0"),
                rendered.get("PodMonitor/metallb-controller").at("/spec/podMetricsEndpoints/0"))) {
            assertEquals("metricshttps", endpoint.path("port").asText());
            assertEquals("https", endpoint.path("scheme").asText());
            assertTrue(endpoint.at("/tlsConfig/insecureSkipVerify").asBoolean());
        }
        String secret = rendered.get("PodMonitor/metallb-controller")
                .at("/spec/podMetricsEndpoints/0/authorization/credentials/name")
                .asText();
        assertEquals(
                "kubernetes.io/service-account-token",
                rendered.get("Secret/" + secret).path("type").asText());
        assertEquals(
                List.of("prometheus", "metallb-metrics-reader"),
                rendered.get("ClusterRoleBinding/metallb:metrics-reader")
                        .path("subjects")
                        .findValuesAsText("name"));
    }

    @Test
    void networkPoliciesAllowTheWebhookAndTheApiServer() {
        RenderedObjects rendered =
                Charts.render(helm, directory, "networkpolicies: {enabled: true, defaultDeny: true, apiPort: 443}");
        String controller = rendered.get("NetworkPolicy/controller").toString();
        assertTrue(controller.contains("webhook-server") && controller.contains("\"port\":443"), controller);
        rendered.get("NetworkPolicy/default-deny");
        assertTrue(plain.find("NetworkPolicy/controller").isEmpty());
    }

    @Test
    void defaultDenyLetsTheTestPodReachTheApiServerAndTheMetrics() {
        String values = "networkpolicies: {enabled: true, defaultDeny: true, apiPort: 443}\n";
        RenderedObjects rendered = Charts.render(helm, directory, values + "prometheus: {metricsPort: 7500}");
        JsonNode policy = rendered.get("NetworkPolicy/metallb-test").path("spec");
        JsonNode pod = rendered.get("Pod/metallb-test");
        JsonNode selector = policy.at("/podSelector/matchLabels");
        assertEquals("test", selector.path("app.kubernetes.io/component").asText());
        assertTrue(pod.at("/metadata/labels").properties().containsAll(selector.properties()), selector::toString);
        assertEquals(List.of("443", pod.at("/spec/containers/0/args/2").asText()), policy.findValuesAsText("port"));

        RenderedObjects https = Charts.render(helm, directory, values + "prometheus: {secureMetrics: true}");
        assertEquals(List.of("443"), https.get("NetworkPolicy/metallb-test").findValuesAsText("port"));
    }

    @Test
    void podMonitorsPreferTheirOwnTlsConfig() {
        RenderedObjects rendered = Charts.render(helm, directory, """
                prometheus:
                  secureMetrics: true
                  rbacPrometheus: false
                  podMonitor: {enabled: true, tlsConfig: {insecureSkipVerify: false}}
                """);
        for (String component : List.of("controller", "speaker")) {
            assertEquals(
                    "{\"insecureSkipVerify\":false}",
                    rendered.get("PodMonitor/metallb-" + component)
                            .at("/spec/podMetricsEndpoints/0/tlsConfig")
                            .toString());
        }
    }

    @Test
    void disablingWebhooksRemovesTheirObjects() {
        RenderedObjects rendered = Charts.render(helm, directory, "controller: {webhookMode: disabled}");
        assertTrue(rendered.find("ValidatingWebhookConfiguration/metallb-webhook-configuration")
                .isEmpty());
        assertFalse(rendered.get("Role/metallb-controller").toString().contains("metallb-webhook-cert"));
    }

    /** Argo CD needs this: no cluster lookups, no random values, and no fields that the controller writes later. */
    @Test
    void renderingIsDeterministic() {
        String values = Charts.file(
                directory,
                "ipAddressPools: [{name: a, addresses: [192.0.2.0/28]}, {name: b, addresses: [203.0.113.0/28]}]");
        String[] command = {"template", "metallb", Charts.CHART, "-f", values};
        assertEquals(helm.run(command), helm.run(command));
        assertFalse(plain.text().contains("caBundle:"));
    }

    @ParameterizedTest
    @MethodSource("valuesFiles")
    void sampleValuesFilesRender(Path file) {
        helm.run("template", "metallb", Charts.CHART, "-f", file.toString());
    }

    static List<Path> valuesFiles() {
        return Charts.valuesFiles();
    }

    @Test
    void generatedFilesAreUpToDate() throws Exception {
        ChartFiles files = new ChartFiles(helm);
        List<String> stale = new ArrayList<>();
        for (var written : List.of(files.generateChartFiles(), files.manifests())) {
            for (var file : written.entrySet()) {
                Path path = dev.metallbj.lab.project.ProjectFiles.root().resolve(file.getKey());
                if (!Files.exists(path) || !Files.readString(path).equals(file.getValue())) {
                    stale.add(file.getKey());
                }
            }
        }
        assertEquals(List.of(), stale, "run: make chart");
    }

    @Test
    void theTestPodUsesTheControllerImage() {
        JsonNode pod = plain.get("Pod/metallb-test");
        assertEquals(
                "test", pod.at("/metadata/annotations").path("helm.sh/hook").asText());
        assertEquals(plain.container(DEPLOYMENT).path("image"), pod.at("/spec/containers/0/image"));
        assertEquals(List.of("/opt/metallb/bin/metallb-check"), texts(pod.at("/spec/containers/0/command")));
    }

    @Test
    void passesHelmLint() {
        String output = helm.run("lint", "--strict", Charts.CHART);
        assertTrue(output.contains("0 chart(s) failed"), output);
    }

    private static List<String> args(RenderedObjects rendered, String workload) {
        return texts(rendered.container(workload).path("args"));
    }

    private static List<String> keys(JsonNode pod) {
        return pod.path("tolerations").findValuesAsText("key");
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(one -> texts.add(one.asText()));
        return texts;
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (java.io.IOException e) {
            throw new AssertionError(e);
        }
    }
}
