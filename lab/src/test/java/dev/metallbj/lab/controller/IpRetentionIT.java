package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.ControllerCluster.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that Services keep their IPs when pools or Services are edited, and that no needless writes occur. */
@Tag("api")
class IpRetentionIT {
    private static final String HISTORY = "metallb.io/address-history";

    /** The grace period for a missing pool, plus time for a busy machine. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(25);

    private static ControllerCluster cluster;
    private static int number;
    private String shop = "";

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
        cluster.shortenTimers(Duration.ofSeconds(10));
        cluster.runController();
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    /** Creates two Services and deletes the first, so that any reassignment would be visible as a lower IP. */
    @BeforeEach
    void createServices() {
        shop = cluster.createNamespace("kept-" + ++number);
        cluster.applyPool("home", "192.0.2.10-192.0.2.20", "2001:db8::a0/124");
        cluster.awaitMetric("metallb_allocator_addresses_total{pool=\"home\"}", 27);
        cluster.create(shop, "first", dual());
        cluster.awaitIps(shop, "first", "192.0.2.10", "2001:db8::a0");
        cluster.create(shop, "web", dual());
        cluster.awaitIps(shop, "web", "192.0.2.11", "2001:db8::a1");
        // The gauge is updated with a delay, and was also 2 before the second Service existed.
        cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"home\"}", 4);
        cluster.delete(shop, "first");
        cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"home\"}", 2);
    }

    @AfterEach
    void removeAll() {
        cluster.client().services().inNamespace(shop).delete();
        List.of("home", "other").forEach(cluster::deletePool);
        await(
                "no pools",
                () -> cluster.metric("metallb_allocator_addresses_total{pool=\"home\"}")
                                .isEmpty()
                        && cluster.metric("metallb_allocator_addresses_total{pool=\"other\"}")
                                .isEmpty());
    }

    @Test
    void changingTheIpv6PrefixKeepsTheIpv4Address() {
        cluster.applyPool("home", "192.0.2.10-192.0.2.20", "2001:db8:1::a0/124");
        cluster.awaitIps(shop, "web", "192.0.2.11", "2001:db8:1::a0");
        cluster.awaitEvent(shop, "web", "IPAllocated", "2001:db8:1::a0", "replaces [\"2001:db8::a1\"]");
        assertEquals("192.0.2.11,2001:db8:1::a0,2001:db8::a1", history("web"));
    }

    @Test
    void aFamilyThatIsRemovedAndAddedGetsItsPreviousIp() {
        edit(
                "web",
                "{\"spec\": {\"ipFamilyPolicy\": \"SingleStack\", \"ipFamilies\": [\"IPv4\"]," + " \"clusterIPs\": [\""
                        + cluster.get(shop, "web").getSpec().getClusterIP() + "\"]}}");
        cluster.awaitIps(shop, "web", "192.0.2.11");
        edit("web", "{\"spec\": {\"ipFamilyPolicy\": \"RequireDualStack\", \"ipFamilies\": [\"IPv4\", \"IPv6\"]}}");
        cluster.awaitIps(shop, "web", "192.0.2.11", "2001:db8::a1");
    }

    @Test
    void recreatingAPoolCausesNoWritesEvenAcrossARestart() {
        Map<String, String> before = cluster.resourceVersions();
        cluster.deletePool("home");
        await(
                "the pool is gone",
                () -> cluster.metric("metallb_allocator_addresses_total{pool=\"home\"}")
                        .isEmpty());
        cluster.stopController();
        cluster.runController();
        cluster.applyPool("home", "192.0.2.10-192.0.2.20", "2001:db8::a0/124");
        cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"home\"}", 2);
        assertEquals(before, cluster.resourceVersions());

        cluster.deletePool("home");
        cluster.applyPool("other", "192.0.2.0/24", "2001:db8::/64");
        await(
                "the annotation names the new pool",
                () -> cluster.poolOf(shop, "web").equals("other"));
        assertEquals(List.of("192.0.2.11", "2001:db8::a1"), cluster.ips(shop, "web"));
    }

    @Test
    void aRestoredPoolServesItsPreviousServicesFirst() {
        cluster.deletePool("home");
        cluster.awaitNoPool("home");
        cluster.create(shop, "new", dual());
        cluster.awaitEvent(shop, "new", "AllocationFailed");
        assertEquals(List.of("192.0.2.11", "2001:db8::a1"), cluster.ips(shop, "web"));
        assertTrue(
                Await.until(RELEASE_TIMEOUT, () -> cluster.ips(shop, "web").isEmpty()),
                "the IPs are released after the grace period");
        assertEquals("192.0.2.11,2001:db8::a1", history("web"));

        // After the restart, neither the status nor the controller's memory has the previous IPs.
        cluster.stopController();
        cluster.applyPool("home", "192.0.2.11/32", "2001:db8::a1/128");
        cluster.runController();
        cluster.awaitIps(shop, "web", "192.0.2.11", "2001:db8::a1");
        assertEquals(List.of(), cluster.ips(shop, "new"));
    }

    @Test
    void servicesEditedInSequenceKeepTheirSharedIp() {
        cluster.create(shop, "udp", shared("UDP"));
        cluster.awaitIps(shop, "udp", "192.0.2.10");
        cluster.create(shop, "lower");
        cluster.awaitIps(shop, "lower", "192.0.2.12");
        cluster.create(shop, "tcp", shared("TCP"));
        cluster.awaitIps(shop, "tcp", "192.0.2.10");

        edit("udp", "{\"spec\": {\"externalTrafficPolicy\": \"Local\"}}");
        edit("tcp", "{\"spec\": {\"externalTrafficPolicy\": \"Local\"}}");
        // Watch events are ordered, so this Service's IP shows that both edits are processed.
        cluster.create(shop, "last");
        cluster.awaitIps(shop, "last", "192.0.2.13");
        assertEquals(List.of("192.0.2.10"), cluster.ips(shop, "udp"));
        assertEquals(List.of("192.0.2.10"), cluster.ips(shop, "tcp"));
        // The IP is shareable again, so a Service with the same key and policy gets it too.
        cluster.create(
                shop,
                "third",
                service -> spec(s -> s.withExternalTrafficPolicy("Local")
                                .editFirstPort()
                                .withPort(853)
                                .endPort())
                        .apply(shared("TCP").apply(service)));
        cluster.awaitIps(shop, "third", "192.0.2.10");
    }

    @Test
    void aNodeAddressIsNeitherAutoAssignedNorRevoked() {
        Node node = new NodeBuilder()
                .withNewMetadata()
                .withName("node-" + shop)
                .endMetadata()
                .withNewStatus()
                .addNewAddress("192.0.2.10", "InternalIP")
                .addNewAddress("192.0.2.11", "ExternalIP")
                .addNewAddress("node", "Hostname")
                .endStatus()
                .build();
        cluster.client().resource(node).create();
        cluster.client().resource(node).updateStatus();
        cluster.stopController(); // A new controller lists the nodes before it assigns IPs.
        cluster.runController();
        cluster.create(shop, "next");
        cluster.awaitIps(shop, "next", "192.0.2.12");
        assertEquals(List.of("192.0.2.11", "2001:db8::a1"), cluster.ips(shop, "web"));
        cluster.create(shop, "asks", annotated("loadBalancerIPs", "192.0.2.10"));
        cluster.awaitIps(shop, "asks", "192.0.2.10");
        cluster.awaitEvent(shop, "asks", "NodeAddress", "192.0.2.10", "node-" + shop);
        cluster.client().resource(node).delete();
        cluster.stopController(); // Restart, so that the next test does not see the deleted node.
        cluster.runController();
    }

    @Test
    void aServiceRestoredWithoutStatusGetsItsPreviousIps() {
        Service stored = cluster.get(shop, "web");
        cluster.delete(shop, "web");
        Service restored = new ServiceBuilder()
                .withNewMetadata()
                .withName("web")
                .withNamespace(shop)
                .withAnnotations(stored.getMetadata().getAnnotations())
                .endMetadata()
                .withSpec(stored.getSpec())
                .build();
        cluster.client().resource(restored).create();
        cluster.awaitIps(shop, "web", "192.0.2.11", "2001:db8::a1");
        assertTrue(
                cluster.events(shop, "web").stream().noneMatch(event -> event.contains("UnknownAnnotation")),
                () -> cluster.events(shop, "web").toString());
    }

    private String history(String name) {
        return cluster.get(shop, name).getMetadata().getAnnotations().getOrDefault(HISTORY, "");
    }

    private void edit(String name, String patch) {
        cluster.client()
                .services()
                .inNamespace(shop)
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private static UnaryOperator<ServiceBuilder> dual() {
        return spec(s -> s.withIpFamilyPolicy("RequireDualStack").withIpFamilies("IPv4", "IPv6"));
    }

    private static UnaryOperator<ServiceBuilder> shared(String protocol) {
        return service -> annotated("allow-shared-ip", "dns")
                .apply(spec(s -> s.addToSelector("app", "dns")
                                .editFirstPort()
                                .withPort(53)
                                .withProtocol(protocol)
                                .endPort())
                        .apply(service));
    }
}
