package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.ServiceConditions;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which IPs the address history gives back, and a client that keeps replacing a Service's conditions. */
@Tag("api")
class StoredStateIT {
    private static final String ASSIGNED = "metallb.io/Assigned";
    private static final String LAN = "198.51.100.10-198.51.100.50";

    private static ControllerCluster cluster;
    private static int number;
    private String shop = "";

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
        cluster.runController();
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void createNamespace() {
        shop = cluster.createNamespace("stored-" + ++number);
    }

    @AfterEach
    void removeAll() {
        cluster.client().services().inNamespace(shop).delete();
        for (String pool : List.of("lan", "public", "alpha", "beta")) {
            cluster.deletePool(pool);
            await("no pool " + pool, () -> cluster.metric(size(pool)).isEmpty());
        }
    }

    @Test
    void aChangeOfTypeOrAClearedStatusLeavesARetiredPool() {
        cluster.applyPool("public", "203.0.113.10-203.0.113.20");
        Map<String, String> ips = Map.of("admin", "203.0.113.10", "web", "203.0.113.11");
        new TreeMap<>(ips).forEach((name, ip) -> {
            cluster.create(shop, name);
            cluster.awaitIps(shop, name, ip);
        });
        applyLanAndPublicPools();
        awaitOwnerEntry();
        changeTypeAndBack();
        cluster.awaitIps(shop, "admin", "198.51.100.10");
        cluster.client()
                .services()
                .inNamespace(shop)
                .withName("web")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": null}");
        cluster.awaitIps(shop, "web", "198.51.100.11");
    }

    @Test
    void aClientThatKeepsReplacingTheConditionsCausesFiveWritesAndOneEvent() {
        cluster.applyPool("lan", LAN);
        cluster.awaitPool("lan", 41);
        cluster.create(shop, "web");
        cluster.awaitIps(shop, "web", "198.51.100.10");
        for (int round = 0; round < 5; round++) {
            ServiceConditions.replace(cluster.client(), shop, "web");
            await(
                    "the condition is restored",
                    () -> !cluster.conditionMessage(shop, "web", ASSIGNED).isEmpty());
            assertEquals("198.51.100.10", cluster.conditionMessage(shop, "web", "metallb.io/AddressHistory"));
        }
        ServiceConditions.replace(cluster.client(), shop, "web");
        cluster.awaitEvent(shop, "web", "Warning FieldsOverwritten", ASSIGNED);
        Map<String, String> versions = cluster.resourceVersions();
        assertFalse(Await.until(Duration.ofSeconds(2), () -> !versions.equals(cluster.resourceVersions())));
        assertEquals("", cluster.conditionMessage(shop, "web", ASSIGNED));
        assertEquals(
                2,
                cluster.events(shop, "web").size(),
                () -> cluster.events(shop, "web").toString());

        cluster.applyPool("lan", "198.51.100.100-198.51.100.150");
        cluster.awaitIps(shop, "web", "198.51.100.100");
    }

    @Test
    void servicesThatAreRestoredBeforeTwoPoolsKeepTheirIps() {
        Map<String, Map<String, String>> exports = new TreeMap<>();
        Map<String, String> ips = new TreeMap<>(
                Map.of("a", "198.51.100.10", "b", "198.51.100.11", "c", "198.51.100.30", "d", "198.51.100.31"));
        cluster.applyPool("alpha", "198.51.100.10-198.51.100.11");
        cluster.applyPool("beta", "198.51.100.30-198.51.100.40");
        ips.forEach((name, ip) -> {
            cluster.create(shop, name);
            cluster.awaitIps(shop, name, ip);
            exports.put(name, cluster.annotations(shop, name));
        });
        removeAll();

        exports.forEach((name, annotations) -> {
            cluster.create(
                    shop,
                    name,
                    service ->
                            service.editMetadata().withAnnotations(annotations).endMetadata());
            await(
                    "pending",
                    () -> cluster.conditionMessage(shop, name, ASSIGNED).contains("no IPAddressPool"));
        });
        cluster.applyPool("alpha", "198.51.100.10-198.51.100.20");
        cluster.awaitIps(shop, "b", "198.51.100.11");
        cluster.applyPool("beta", "198.51.100.30-198.51.100.40");
        ips.forEach((name, ip) -> cluster.awaitIps(shop, name, ip));
    }

    private static void applyLanAndPublicPools() {
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: public}
                spec: {addresses: [203.0.113.10-203.0.113.20], autoAssign: false}
                """, SYSTEM, Map.of());
        cluster.applyPool("lan", LAN);
        cluster.awaitMetric(size("lan"), 41);
    }

    private static String size(String pool) {
        return "metallb_allocator_addresses_total{pool=\"" + pool + "\"}";
    }

    private void awaitOwnerEntry() {
        assertTrue(Await.until(
                Duration.ofSeconds(20),
                () -> cluster.annotations(shop, "admin").containsValue("203.0.113.10,for=" + shop + "/admin")));
    }

    private void changeTypeAndBack() {
        cluster.changeToClusterIp(shop, "admin");
        await("the IP is released", () -> cluster.poolOf(shop, "admin").isEmpty());
        patchAdmin("{\"spec\": {\"type\": \"LoadBalancer\", \"allocateLoadBalancerNodePorts\": false}}");
    }

    private void patchAdmin(String patch) {
        cluster.client()
                .services()
                .inNamespace(shop)
                .withName("admin")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }
}
