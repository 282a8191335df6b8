package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.project.ProjectFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies the chart's output, and the manifests in its error messages, with strict {@code kubectl} validation. */
@Tag("chart")
class StrictApplyIT {
    private static final String KINDS =
            StrictApplyIT.class.getResource("monitoring-kinds.yaml").getPath();

    @TempDir
    static Path directory = Path.of("");

    @AutoClose
    private static ChartCluster cluster;

    private static Kubectl kubectl;

    @BeforeAll
    static void start() {
        cluster = new ChartCluster(directory);
        kubectl = new Kubectl(Binaries.find().kubectl(), cluster.server().kubeconfig());
        kubectl.run("apply", "--validate=strict", "-f", KINDS);
        kubectl.run("wait", "--for=condition=Established", "-f", KINDS);
        // Install the CRDs, which are the same in all tests.
        apply(cluster.helm().run("template", "metallb", Charts.CHART, "-n", ChartCluster.SYSTEM));
    }

    static List<String> versions() {
        return MetalLbDefaults.versions();
    }

    @ParameterizedTest
    @MethodSource("versions")
    @Tag("slow")
    void aFullCopyOfMetalLbsDefaultsApplies(String version) {
        String copy = MetalLbDefaults.file(version);
        apply(rendered(copy));
        apply(rendered(copy, "-f", Charts.file(directory, CopiedValuesIT.ALL_ON)));
    }

    @Test
    @Tag("slow")
    void allHttpsSettingsApply() {
        String on = Charts.file(directory, CopiedValuesIT.ALL_ON);
        apply(rendered("{controller: {replicas: 2}, prometheus: {secureMetrics: true}}", "-f", on));
        apply(rendered("tls: {controllerMetricsTLSSecret: c, speakerMetricsTLSSecret: s}", "-f", on));
        assertTrue(cluster.client()
                .secrets()
                .inNamespace(ChartCluster.SYSTEM)
                .withName("metallb-metrics-reader")
                .require()
                .getType()
                .endsWith("service-account-token"));
    }

    /** A number is an integer after {@code --set}, and a float in a values file. */
    @Test
    void anIntegerScrapeIntervalMeansSeconds() {
        apply(rendered(
                "prometheus: {serviceMonitor: {interval: 30}}",
                "-f",
                Charts.file(directory, CopiedValuesIT.ALL_ON),
                "--set",
                "prometheus.podMonitor.interval=45"));
        assertEquals(
                "30s 30s 45s 45s",
                kubectl.run(
                                "get",
                                "servicemonitors,podmonitors",
                                "-n",
                                ChartCluster.SYSTEM,
                                "-o",
                                "jsonpath={.items[*].spec..interval}")
                        .strip());
    }

    @Test
    void convertsConfigInlineToCustomResources() {
        Map<String, String> specs = appliedFrom(Charts.renderError(cluster.helm(), directory, """
                configInline:
                  peers:
                  - {peer-address: 203.0.113.1, peer-asn: 4200000000, my-asn: 64501, password: hunter2, node-selectors: [{match-labels: {rack-no: a}}]}
                  bfd-profiles: [{name: fast, minimum-ttl: 250}]
                  bgp-communities: {quiet: "65535:65282"}
                  address-pools:
                  - {name: Front_Door, protocol: layer2, addresses: [192.0.2.0/28, 2001:db8::10-2001:db8::20], avoid-buggy-ips: true}
                  - name: by-hand
                    protocol: layer2
                    auto-assign: false
                    addresses:
                    - 192.0.2.100-192.0.2.110
                  - {name: routed, protocol: bgp, addresses: [198.51.100.0/24], bgp-advertisements: [{aggregation-length-v6: 64, localpref: 7}]}
                """));
        assertEquals(
                Map.of(
                        "IPAddressPool/front-door",
                        "{addresses=[192.0.2.0/28, 2001:db8::10-2001:db8::20], autoAssign=true, avoidBuggyIPs=true}",
                        "IPAddressPool/by-hand",
                        "{addresses=[192.0.2.100-192.0.2.110], autoAssign=false, avoidBuggyIPs=false}",
                        "IPAddressPool/routed",
                        "{addresses=[198.51.100.0/24], autoAssign=true, avoidBuggyIPs=false}",
                        "L2Advertisement/front-door",
                        "{ipAddressPools=[front-door]}",
                        "L2Advertisement/by-hand",
                        "{ipAddressPools=[by-hand]}",
                        "BGPAdvertisement/routed-1",
                        "{aggregationLength=32, aggregationLengthV6=64, ipAddressPools=[routed], localPref=7}",
                        "BGPPeer/peer-1",
                        "{disableMP=false, dualStackAddressFamily=false, myASN=64501, nodeSelectors=[{matchLabels={rack-no=a}}],"
                                + " passwordSecret={name=peer-1}, peerASN=4200000000, peerAddress=203.0.113.1, peerPort=179}",
                        "BFDProfile/fast",
                        "{minimumTtl=250}",
                        "Community/communities",
                        "{communities=[{name=quiet, value=65535:65282}]}"),
                specs);
    }

    /** Covers both the content of MetalLB's old ConfigMap and the ConfigMap itself. */
    @Test
    void convertsTheOldConfigMap() {
        String text = """
                address-pools:
                - name: default
                  protocol: layer2
                  addresses:
                  - 192.0.2.200/29
                """;
        Map<String, String> wanted = Map.of(
                "IPAddressPool/default",
                "{addresses=[192.0.2.200/29], autoAssign=true, avoidBuggyIPs=false}",
                "L2Advertisement/default",
                "{ipAddressPools=[default]}");
        assertEquals(
                wanted,
                appliedFrom(Charts.renderError(cluster.helm(), directory, "configInline: |\n" + text.indent(2))));

        String file = Charts.file(directory, text);
        kubectl.run("create", "configmap", "old", "-n", ChartCluster.SYSTEM, "--from-file=config=" + file);
        String manifest =
                Charts.file(directory, kubectl.run("get", "configmap", "old", "-n", ChartCluster.SYSTEM, "-o", "yaml"));
        assertEquals(
                wanted,
                appliedFrom(cluster.helm()
                        .tryRun(
                                "template",
                                "metallb",
                                Charts.CHART,
                                "-n",
                                ChartCluster.SYSTEM,
                                "--set-file",
                                "configInline=" + manifest)
                        .errors()));
        Helm.Result answer = cluster.helm()
                .tryRun(
                        "install",
                        "metallb",
                        Charts.CHART,
                        "-n",
                        ChartCluster.SYSTEM,
                        "--set",
                        "existingConfigMap=old");
        assertFalse(answer.code() == 0);
        assertEquals(wanted, appliedFrom(answer.errors()));
    }

    @Test
    void theNotesExplainCopiedValues() {
        String old = notes(MetalLbDefaults.file("0.15.3")
                .replace("\"repository\":\"quay.io/metallb/speaker\",\"tag\":null", "\"tag\":\"v0.15.3\""));
        assertTrue(
                old.contains(
                        "controller.image.repository quay.io/metallb/controller refers to MetalLB's default image and is ignored."
                                + " The metallb-java image is used instead: localhost/metallb-java:"
                                + ProjectFiles.version()),
                old);
        assertTrue(old.contains("speaker.image.tag v0.15.3 refers to MetalLB's default image"), old);
        assertFalse(old.contains("WARNING"), old);
        assertTrue(notes(MetalLbDefaults.file("0.16.1")).contains("Metrics are served over HTTPS"));
        String part = notes("prometheus: {metricsPort: 9120}");
        assertTrue(
                part.contains("Metrics are served over plain HTTP on port 9120, where MetalLB 0.16 serves HTTPS."),
                part);
    }

    private static String notes(String values) {
        return cluster.helm()
                .run(
                        "install",
                        "metallb",
                        Charts.CHART,
                        "-n",
                        ChartCluster.SYSTEM,
                        "--dry-run=server",
                        "--take-ownership",
                        "-f",
                        Charts.file(directory, values))
                .replaceFirst("(?s).*\nNOTES:\n", "");
    }

    private static String rendered(String values, String... arguments) {
        // Omit the CRDs, which are already installed and slow to apply.
        return Charts.render(cluster.helm(), directory, values, arguments)
                .text()
                .replaceAll("(?s)\n---\n# Source: metallb/templates/crds.yaml.*?(?=\n---\n)", "");
    }

    /** Applies the manifests in an error message, and returns the specs of the resulting objects. */
    private static Map<String, String> appliedFrom(String error) {
        UserObjects.awaitKinds(cluster);
        cluster.deletePools();
        // The webhook is unreachable here.
        kubectl.run("delete", "validatingwebhookconfiguration", "metallb-webhook-configuration", "--ignore-not-found");
        kubectl.run("delete", "bgppeers,bgpadvertisements,bfdprofiles,communities", "--all", "-n", ChartCluster.SYSTEM);
        apply(error.substring(error.indexOf("\n\n")).replaceAll("\nUse --debug .*", ""));
        Map<String, String> specs = new TreeMap<>();
        var objects = cluster.objects(
                "v1beta1", "IPAddressPool", "L2Advertisement", "BGPAdvertisement", "BFDProfile", "Community");
        objects.putAll(cluster.objects("v1beta2", "BGPPeer"));
        objects.forEach((name, object) ->
                specs.put(name, String.valueOf(object.getAdditionalProperties().get("spec"))));
        return specs;
    }

    private static void apply(String manifest) {
        // A Pod is immutable, so delete it first, as helm test does.
        kubectl.run("delete", "pod", "metallb-test", "-n", ChartCluster.SYSTEM, "--ignore-not-found");
        kubectl.run("apply", "--validate=strict", "-n", ChartCluster.SYSTEM, "-f", Charts.file(directory, manifest));
    }
}
