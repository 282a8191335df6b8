package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.ControllerCluster.spec;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.IPAddressPool;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the pool and configuration status that {@code kubectl get} shows, and that only changes are written. */
@Tag("api")
class PoolStatusReportingIT {

    /** Longer than any pending write takes. */
    private static final long QUIET_MS = 1500;

    private static final String UPDATES = "metallb_k8s_client_updates_total";

    @AutoClose
    private static ControllerCluster cluster;

    private static int number;
    private String shop = "";

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
        cluster.runController();
    }

    @BeforeEach
    void createNamespace() {
        shop = cluster.createNamespace("counted-" + ++number);
    }

    @AfterEach
    void removeAll() {
        cluster.client().services().inNamespace(shop).delete();
        cluster.client().resources(IPAddressPool.class).inNamespace(SYSTEM).delete();
    }

    @Test
    void kubectlShowsWhatIsAssignedAndAvailable() {
        cluster.applyPool("green", "192.0.2.8/30", "2001:db8::/126");
        awaitRow("green", "0,8,0,4,0,4]");

        cluster.create(shop, "web");
        cluster.create(
                shop, "both", spec(s -> s.withIpFamilyPolicy("RequireDualStack").withIpFamilies("IPv6", "IPv4")));

        awaitRow("green", "3,5,2,2,1,3]");
        cluster.delete(shop, "both");
        awaitRow("green", "1,7,1,3,0,4]");
        cluster.applyPool("green", "192.0.2.8/31");
        awaitRow("green", "1,1,1,1,0,0]");
    }

    @Test
    void countsAPoolOfAllAddressesWithTheLongestName() {
        String name = ("a".repeat(62) + ".").repeat(4) + "b";
        assertEquals(253, name.length());
        cluster.applyPool(name, "0.0.0.0/0", "::/0");
        cluster.create(shop, "web", annotated("loadBalancerIPs", "203.0.113.1"));

        // The API server's certificate lists 127.0.0.1 and its cluster IP, which are skipped.
        awaitRow(name, "1,9223372036854775807,1,4294967293,0,9223372036854775807]");
        cluster.awaitAssigned(shop, "web");
        assertEquals(name, cluster.poolOf(shop, "web"));
    }

    @Test
    void aCertificateIpThatASpeakerFindsOnItsNodeIsNotAvailable() {
        // A certificate that lists the IPs of two Services no longer withholds its free IPs.
        cluster.applyPool("green", "127.0.0.1/32", "198.18.0.1/32", "192.0.2.8/32");
        cluster.create(shop, "one", annotated("loadBalancerIPs", "127.0.0.1"));
        cluster.create(shop, "two", annotated("loadBalancerIPs", "198.18.0.1"));
        cluster.awaitAssigned(shop, "one");
        cluster.awaitAssigned(shop, "two");
        try {
            cluster.applyPool("green", "127.0.0.1/32", "198.18.0.1/32", "192.0.2.8/31");
            awaitRow("green", "2,2,2,2,0,0]");
            cluster.delete(shop, "two");
            awaitRow("green", "1,3,1,3,0,0]");

            cluster.server().manifests().applyText("""
                    apiVersion: metallb.io/v1beta1
                    kind: ConfigurationState
                    metadata:
                      name: speaker-a
                      labels: {metallb.io/component-type: speaker, metallb.io/node-name: a}
                    """, SYSTEM, Map.of());
            patchStatus(speakerState(), """
                    {"result": "Valid", "conditions": [{"type": "KernelAnswers", "status": "True", "reason": "Error",
                      "message": "eth0: the kernel itself replies on eth0 for 198.18.0.1 of pool green, because x\\n  fix",
                      "lastTransitionTime": "2026-01-01T00:00:00Z"}]}""");
            awaitRow("green", "1,2,1,2,0,0]");
        } finally {
            // The controller remembers both facts until it restarts.
            speakerState().delete();
            cluster.stopController();
            removeAll();
            cluster.runController();
        }
    }

    private static Resource<ConfigurationState> speakerState() {
        return cluster.client()
                .resources(ConfigurationState.class)
                .inNamespace(SYSTEM)
                .withName("speaker-a");
    }

    @Test
    void anEditedPoolStatusIsCorrected() {
        cluster.applyPool("green", "192.0.2.8/30");
        cluster.create(shop, "web");
        awaitRow("green", "1,3,1,3,0,0]");

        for (String edit :
                List.of("null", "{\"assignedIPv6\": null, \"assigned\": -1, \"availableIPv4\": 9223372036854775807}")) {
            patchStatus(pool("green"), edit);
            awaitRow("green", "1,3,1,3,0,0]");
        }
        assertThrows(KubernetesClientException.class, () -> patchStatus(pool("green"), "{\"assigned\": \"many\"}"));
        assertThrows(KubernetesClientException.class, () -> patchStatus(pool("green"), "{\"assigned\": 1.5}"));
    }

    @Test
    void aRecreatedPoolGetsItsCounts() {
        cluster.applyPool("green", "192.0.2.8/30");
        awaitRow("green", "0,4,0,4,0,0]");
        cluster.deletePool("green");
        cluster.applyPool("green", "192.0.2.8/31");
        awaitRow("green", "0,2,0,2,0,0]");
    }

    @Test
    void statusWritesAreBatchedAndSkippedWithoutChanges() throws InterruptedException {
        cluster.applyPool("green", "192.0.2.0/24");
        awaitRow("green", "0,256,0,256,0,0]");
        Set<String> versions = ConcurrentHashMap.newKeySet();
        long begin = System.nanoTime();
        try (Watch _ = pool("green").watch(new VersionRecorder<>(versions))) {
            for (int i = 0; i < 100; i++) {
                cluster.create(shop, "s" + i);
            }
            awaitRow("green", "100,156,100,156,0,0]");
            long seconds = (System.nanoTime() - begin) / 1_000_000_000;
            ControllerCluster.await("a change on the watch", () -> versions.size() > 1);
            // Allow for the watch's initial state, one write per second, and one more at each end.
            assertTrue(versions.size() <= 3 + seconds, versions.size() + " versions in " + seconds + " s");

            // The counts include IPs that are not written yet, and the watch event of each write counts as an update.
            // The controller sees this deletion after all of those events.
            for (int i = 0; i < 100; i++) {
                cluster.awaitAssigned(shop, "s" + i);
            }
            cluster.delete(shop, "s0");
            awaitRow("green", "99,157,99,157,0,0]");
            awaitState("[\"controller\",\"Valid\",null");
            String before = version(pool("green")) + " " + version(cluster.state());
            long updates = cluster.metric(UPDATES).orElseThrow();
            Thread.sleep(QUIET_MS);
            assertEquals(
                    updates, cluster.metric(UPDATES).orElseThrow(), "a status write must not reload the configuration");
            cluster.stopController();
            cluster.runController();
            Thread.sleep(QUIET_MS);
            assertEquals(
                    before,
                    version(pool("green")) + " " + version(cluster.state()),
                    "written although nothing changed");
        }
    }

    @Test
    void theConfigurationStateReportsInvalidPools() {
        cluster.applyPool("green", "192.0.2.8/30");
        awaitState("[\"controller\",\"Valid\",null");
        // The newer pool is the invalid one. If both are created within one second, the later name decides.
        cluster.applyPool("yellow", "192.0.2.0 - 192.0.2.11");
        awaitState("[\"controller\",\"Invalid\"");
        ConfigurationState.Status status = status();
        String summary = status.errorSummary();
        assertTrue(
                summary.contains("IPAddressPool metallb-system/yellow: spec.addresses[0] \"192.0.2.0 - 192.0.2.11\""),
                summary);
        assertTrue(
                summary.contains("\"192.0.2.8/30\" (spec.addresses[0] of IPAddressPool metallb-system/green)"),
                summary);
        assertEquals(summary, status.conditions().getFirst().message());
        assertEquals(
                "controller", cluster.state().get().getMetadata().getLabels().get("metallb.io/component-type"));

        cluster.deletePool("yellow");
        awaitState("[\"controller\",\"Valid\",null");
    }

    @Test
    void aDeletedOrEditedConfigurationStateIsRestored() {
        awaitState("[\"controller\",\"Valid\",null");
        String since = status().conditions().getFirst().lastTransitionTime();
        for (String edit : List.of(
                "null",
                "{\"result\": \"Invalid\", \"errorSummary\": \"all is lost\", \"conditions\": [{\"type\": \"poolReconcilerValid\", \"status\": \"False\", \"reason\": \"X\", \"message\": \"\", \"lastTransitionTime\": \""
                        + since + "\"}]}")) {
            patchStatus(cluster.state(), edit);
            awaitValid();
        }
        String first = cluster.state().get().getMetadata().getUid();
        cluster.state().delete();
        await(
                "the ConfigurationState is recreated",
                () -> cluster.state().get() != null
                        && !cluster.state().get().getMetadata().getUid().equals(first));
        awaitValid();
    }

    @Test
    void theErrorSummaryIsTruncated() {
        cluster.applyPool("green", "x".repeat(100_000), "y".repeat(100_000));
        await("invalid", () -> row().contains("\"Invalid\""));
        String summary = status().errorSummary();
        assertTrue(summary.length() <= 8192, () -> summary.length() + " characters");
        assertTrue(summary.contains("spec.addresses[1]"), "both entries are named: " + summary);
    }

    private static void awaitValid() {
        await("valid again", () -> {
            ConfigurationState.Status status =
                    cluster.state().get() == null ? null : cluster.state().get().getStatus();
            return status != null
                    && status.result() == ConfigurationState.Result.VALID
                    && status.errorSummary().isEmpty()
                    && status.conditions().size() == 1
                    && status.conditions().getFirst().status() == ConfigurationState.ConditionStatus.TRUE
                    && status.conditions().getFirst().reason().equals("Reconciled");
        });
    }

    private static void awaitState(String row) {
        await(row + " instead of " + row(), () -> row().startsWith(row));
    }

    private static String row() {
        return cluster.row("configurationstates", "controller");
    }

    /** Waits for a pool's assigned and available counts: first in total, then for IPv4, then for IPv6. */
    private static void awaitRow(String pool, String end) {
        await(
                pool + " shows ..." + end + " instead of " + cluster.row("ipaddresspools", pool),
                () -> cluster.row("ipaddresspools", pool).endsWith("]\"," + end));
    }

    private static Resource<IPAddressPool> pool(String name) {
        return cluster.client()
                .resources(IPAddressPool.class)
                .inNamespace(SYSTEM)
                .withName(name);
    }

    private static ConfigurationState.Status status() {
        return requireNonNull(cluster.state().get().getStatus());
    }

    private static String version(Resource<? extends HasMetadata> resource) {
        return resource.get().getMetadata().getResourceVersion();
    }

    private static void patchStatus(Resource<?> resource, String status) {
        resource.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + status + "}");
    }

    private record VersionRecorder<T extends HasMetadata>(Set<String> seen) implements Watcher<T> {
        @Override
        public void eventReceived(Action action, T object) {
            seen.add(object.getMetadata().getResourceVersion());
        }

        @Override
        public void onClose(WatcherException cause) {
            // If the watch closes, the test times out.
        }
    }
}
