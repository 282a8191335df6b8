package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static dev.metallbj.lab.chart.ChartCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Moves a pool from the chart values to a manifest and back, as the GitOps guide describes. */
@Tag("chart")
class PoolHandoverIT {
    private static final String IP = "192.0.2.15";
    private static final String POOL = "IPAddressPool/lan";
    private static final String WITHOUT_POOL = """
            l2Advertisements: [{name: all}]
            controller: {webhookMode: disabled, statusPagePort: 0}
            """;
    private static final String WITH_POOL =
            WITHOUT_POOL + "ipAddressPools: [{name: lan, addresses: [192.0.2.10-192.0.2.20]}]";

    /** The ways to apply a manifest. Argo CD uses kubectl's code, and marks its objects with an annotation. */
    enum Tool {
        KUBECTL,
        KUBECTL_SERVER_SIDE,
        HELM_3,
        HELM_4,
        ARGO_CD,
        ARGO_CD_SERVER_SIDE
    }

    @TempDir
    static Path directory = Path.of("");

    private static ChartCluster cluster;
    private static Controller controller;

    @BeforeAll
    static void install() {
        cluster = new ChartCluster(directory);
        cluster.upgrade(Charts.CHART, WITH_POOL);
        UserObjects.awaitKinds(cluster);
        controller = cluster.runController();
        cluster.server().manifests().applyText("""
                apiVersion: v1
                kind: Service
                metadata: {name: web, annotations: {metallb.io/loadBalancerIPs: %s}}
                spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
                """.formatted(IP), "default", Map.of());
        await(() -> "an IP", () -> ips().equals(List.of(IP)));
        // Without the request, the Service would get the pool's first IP if it lost this one.
        cluster.kubectl("annotate", "service", "web", "metallb.io/loadBalancerIPs-");
    }

    @AfterAll
    static void stop() {
        controller.close();
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"KUBECTL", "HELM_3", "ARGO_CD_SERVER_SIDE"})
    void aPoolMovesToAManifestAndBack(Tool tool) throws IOException {
        String uid = cluster.uids().get(POOL);
        assertNotNull(uid);
        applyManifest(tool, "192.0.2.10-192.0.2.20");
        cluster.upgrade(Charts.CHART, WITHOUT_POOL);
        await(() -> "the values have released the pool", () -> !isFromValues());
        assertEquals(uid, cluster.uids().get(POOL));
        applyManifest(tool, "192.0.2.10-192.0.2.30");

        applyManifest(tool, "192.0.2.10-192.0.2.20");
        cluster.upgrade(Charts.CHART, WITH_POOL);
        await(() -> "the values have adopted the pool", PoolHandoverIT::isFromValues);
        if (tool.name().startsWith("HELM")) {
            helm(tool).run("uninstall", "pools", "-n", SYSTEM);
        } else {
            // This is also how Argo CD prunes.
            cluster.kubectl("delete", "ipaddresspool", "lan", "-n", SYSTEM);
        }
        await(() -> "the pool is restored", () -> !uid.equals(cluster.uids().getOrDefault(POOL, uid)));
        assertEquals(List.of(IP), ips());
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"KUBECTL_SERVER_SIDE", "HELM_4", "ARGO_CD"})
    void aPoolMovesWithTheOtherApplyMethod(Tool tool) throws IOException {
        aPoolMovesToAManifestAndBack(tool);
    }

    /** Argo CD before 3.0 prunes every object that has the Application's name in this label and is not rendered. */
    @Test
    void pruningByTheInstanceLabelCannotSelectACrd() {
        String byInstance = "app.kubernetes.io/instance=metallb";
        assertEquals(
                "deployment.apps/metallb-controller",
                cluster.kubectl("get", "crds,deployments", "-n", SYSTEM, "-l", byInstance, "-o", "name")
                        .strip());
    }

    private static void applyManifest(Tool tool, String range) throws IOException {
        String annotations = tool.name().startsWith("ARGO_CD")
                ? "{argocd.argoproj.io/tracking-id: 'pools:metallb.io/IPAddressPool:metallb-system/lan'}"
                : "{}";
        Path chart = directory.resolve("pools");
        Path manifest = Files.createDirectories(chart.resolve("templates")).resolve("pool.yaml");
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: pools, version: 1.0.0}");
        Files.writeString(manifest, """
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: lan, namespace: metallb-system, annotations: %s}
                spec: {addresses: [%s]}
                """.formatted(annotations, range));
        List<String> apply = new ArrayList<>(List.of("apply", "-f", manifest.toString()));
        switch (tool) {
            case HELM_3, HELM_4 -> {
                helm(tool).run("upgrade", "--install", "pools", chart.toString(), "-n", SYSTEM, "--take-ownership");
                return;
            }
            case KUBECTL -> {}
            case KUBECTL_SERVER_SIDE -> apply.add("--server-side");
            case ARGO_CD -> apply.add("--field-manager=argocd-controller");
            case ARGO_CD_SERVER_SIDE ->
                apply.addAll(List.of("--field-manager=argocd-controller", "--server-side", "--force-conflicts"));
        }
        cluster.kubectl(apply.toArray(String[]::new));
    }

    private static Helm helm(Tool tool) {
        return cluster.helm(tool == Tool.HELM_4 ? 4 : 3);
    }

    private static boolean isFromValues() {
        var pool = cluster.objects("v1beta1", "IPAddressPool").get(POOL);
        return pool != null && pool.getMetadata().getLabels().containsKey("metallb.io/from-values");
    }

    private static List<String> ips() {
        return ServiceAddresses.of(cluster.client()
                .services()
                .inNamespace("default")
                .withName("web")
                .require());
    }
}
