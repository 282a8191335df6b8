package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code helm upgrade --wait --atomic} follows the rollout of the only controller, on one node. */
@Tag("chart")
@SuppressWarnings("NullAway.Init") // initialized before each test
class RolloutIT {
    /** The API server cannot reach a webhook here. */
    private static final String NO_WEBHOOK = "--set=controller.webhookMode=disabled";

    @TempDir
    Path directory;

    private ChartCluster cluster;
    private SimulatedNode node;

    @BeforeAll
    static void requireSchedulerAndControllerManager() {
        assumeTrue(Binaries.chosenVersion().isEmpty(), "KUBERNETES provides only the API server");
    }

    @BeforeEach
    void start() {
        cluster = new ChartCluster(directory);
        node = new SimulatedNode(cluster, "garbagecollector");
    }

    @AfterEach
    void stop() {
        try (var _ = cluster) {
            node.close();
        }
    }

    @Test
    void helm3KeepsTheOldControllerUntilTheNewOneIsReady() {
        upgradeThisChart(cluster.helm(3));
    }

    @Test
    @Tag("slow")
    void helm4KeepsTheOldControllerUntilTheNewOneIsReady() {
        upgradeThisChart(cluster.helm(4));
    }

    @Test
    void theGossipKeyOutlivesAReplacedDeployment() {
        cluster.helm().run("install", "metallb", Charts.CHART, "-n", SYSTEM, NO_WEBHOOK, "--wait");
        var secret = cluster.client().secrets().inNamespace(SYSTEM).withName("metallb-memberlist");
        ChartCluster.await(() -> "the Secret", () -> secret.get() != null);
        var key = secret.require().getData();

        String deployment = cluster.kubectl("get", "deployment/metallb-controller", "-n", SYSTEM, "-o=yaml");
        cluster.kubectl("replace", "--force", "--cascade=foreground", "-f", Charts.file(directory, deployment));
        cluster.kubectl("rollout", "status", "deployment/metallb-controller", "-n", SYSTEM);
        assertEquals(key, secret.require().getData());
    }

    /** With server-side apply, the rollback must take the CRD's CA bundle back from MetalLB's controller. */
    @ParameterizedTest
    @CsvSource({"3, 3, false", "3, 4, false", "4, 4, true"})
    @Tag("slow")
    void aMigrationKeepsMetalLbsControllerUntilTheNewOneIsReady(int installing, int upgrading, boolean force) {
        Helm helm = cluster.helm(upgrading);
        String[] flags = force ? new String[] {"--force-conflicts"} : new String[0];
        cluster.helm(installing)
                .run(
                        "install",
                        "metallb",
                        MetalLbFixture.chart(directory, "0.15.2", List.of()),
                        "-n",
                        SYSTEM,
                        "--wait");
        UserObjects objects = UserObjects.create(cluster);
        MetalLbFixture.runControllerOnce(cluster);

        assertFailedUpgradeRollsBack(helm, flags);
        assertUpgradeReplacesController(helm, flags);
        objects.assertPreserved();
        assertAssigns("192.0.2.10");
    }

    /** The last upgrade adds the first pool to the values, which the old controller does not watch. */
    private void upgradeThisChart(Helm helm) {
        helm.run("install", "metallb", Charts.CHART, "-n", SYSTEM, NO_WEBHOOK, "--wait");
        assertEquals("True", controllers("{.items[*].status.conditions[?(@.type=='Ready')].status}"));

        assertFailedUpgradeRollsBack(helm, NO_WEBHOOK);
        cluster.server().manifests().applyText("""
                {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: manual}, spec: {addresses: [192.0.2.10/32]}}
                """, SYSTEM, Map.of());
        assertAssigns("192.0.2.10");

        String values = Charts.file(directory, "ipAddressPools: [{name: first, addresses: [203.0.113.0/28]}]");
        assertUpgradeReplacesController(helm, NO_WEBHOOK, "--values=" + values);
        assertTrue(cluster.uids().containsKey("IPAddressPool/first"));
    }

    private void assertFailedUpgradeRollsBack(Helm helm, String... flags) {
        String before = controllerPods();
        Helm.Result result = helm.tryRun(
                upgrade(List.of(flags), "--timeout=8s", "--set=controller.image.tag=" + SimulatedNode.MISSING_TAG));
        assertNotEquals(0, result.code(), result::output);
        assertTrue(result.errors().contains("has been rolled back"), result::errors);
        ChartCluster.await(
                () -> "only " + before + ", but " + controllerPods(),
                () -> controllerPods().equals(before));
    }

    private void assertUpgradeReplacesController(Helm helm, String... flags) {
        String before = controllerPods();
        helm.run(upgrade(List.of(flags), "--timeout=60s"));
        ChartCluster.await(() -> before + " is deleted", () -> !controllerPods().contains(before));
    }

    private void assertAssigns(String ip) {
        cluster.kubectl("create", "service", "loadbalancer", "new", "--tcp=80");
        ChartCluster.await(
                () -> "the new Service has " + ip,
                () -> ServiceAddresses.of(cluster.client(), "default", "new").equals(List.of(ip)));
    }

    private static String[] upgrade(List<String> values, String... flags) {
        List<String> command =
                new ArrayList<>(List.of("upgrade", "metallb", Charts.CHART, "-n", SYSTEM, "--wait", "--atomic"));
        command.addAll(values);
        command.addAll(List.of(flags));
        return command.toArray(String[]::new);
    }

    private String controllerPods() {
        return controllers("{.items[*].metadata.name}");
    }

    private String controllers(String jsonPath) {
        return cluster.kubectl(
                "get", "pods", "-n", SYSTEM, "-l", "app.kubernetes.io/component=controller", "-o=jsonpath=" + jsonPath);
    }
}
