package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.ControllerCluster.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests Services that are edited, deleted or recreated while the controller runs. Each must reach its correct state,
 * other Services must keep their IPs, and no Event may report a false failure.
 */
@Tag("api")
class ConcurrentServiceEditsIT {

    /** The time within which a recreated Service must get its IP. */
    private static final Duration REASSIGNMENT_LIMIT = Duration.ofSeconds(1);

    private static final String ANNOTATION = "metallb.io/ip-allocated-from-pool";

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
    void createPools() {
        shop = cluster.createNamespace("edited-" + ++number);
        cluster.applyPool("green", "192.0.2.8/29", "2001:db8::8/125");
        cluster.awaitMetric("metallb_allocator_addresses_total{pool=\"green\"}", 16);
    }

    @AfterEach
    void removeAll() {
        cluster.client().services().inNamespace(shop).delete();
        cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"green\"}", 0);
    }

    @Test
    void aStatusWithAnotherServicesIpIsReverted() {
        cluster.create(shop, "a");
        cluster.awaitIps(shop, "a", "192.0.2.8");
        cluster.create(shop, "b");
        cluster.awaitIps(shop, "b", "192.0.2.9");
        String owner = version("a");

        setStatus("b", ip("192.0.2.8"));

        awaitDistinctIps("a", "b");
        assertEquals(List.of("192.0.2.8"), cluster.ips(shop, "a"));
        assertEquals(owner, version("a"), "the IP's owner must not be written");
    }

    @Test
    void anInvalidStatusIsCorrected() {
        cluster.create(shop, "web");
        cluster.awaitIps(shop, "web", "192.0.2.8");
        for (String ingress : List.of(
                ip("203.0.113.77"),
                "{}",
                "{\"hostname\": \"lb.example.com\"}",
                ip("192.0.2.8") + ", {\"hostname\": \"lb.example.com\"}",
                ip("192.0.2.8") + "," + ip("192.0.2.9"),
                ip("2001:db8::9"),
                "{\"ip\": \"192.0.2.8\", \"ipMode\": \"Proxy\"}",
                ip("192.0.2.8") + "," + ip("192.0.2.9") + "," + ip("2001:db8::9"),
                ip("192.0.2.8") + "," + ip("192.0.2.8"))) {
            setStatus("web", ingress);
            await("status corrected after " + ingress + ", not " + status(), () -> isAssigned("web"));
        }
        assertRejected("{\"ip\": \"not an address\"}");
        assertRejected("{\"ip\": \"192.0.2.300\"}");
        assertRejected("{\"hostname\": \"-\"}");
        assertTrue(isAssigned("web"));
    }

    @Test
    void aRemovedOrChangedPoolAnnotationIsRestored() {
        cluster.applyPool("blue", "198.51.100.8/30");
        cluster.awaitPool("blue", 4);
        cluster.create(shop, "web", annotated("address-pool", "green"));
        cluster.awaitIps(shop, "web", "192.0.2.8");
        for (String value : List.of("null", "\"blue\"", "\"\"", "\"no-such-pool\"")) {
            merge("web", "{\"metadata\": {\"annotations\": {\"" + ANNOTATION + "\": " + value + "}}}");
            await(
                    "the annotation is back after " + value,
                    () -> cluster.poolOf(shop, "web").equals("green"));
            assertEquals(List.of("192.0.2.8"), cluster.ips(shop, "web"));
        }
        merge("web", "{\"metadata\": {\"annotations\": null}}");
        await("the annotation is back", () -> cluster.poolOf(shop, "web").equals("green"));
        assertEquals(List.of("192.0.2.8"), cluster.ips(shop, "web"));
        cluster.deletePool("blue");
        cluster.awaitNoPool("blue");
    }

    @Test
    void aServiceRecreatedWithAnotherSpecIsTreatedAsNew() {
        List<UnaryOperator<ServiceBuilder>> specs = List.of(
                service -> service,
                spec(s -> s.withType("ClusterIP").withAllocateLoadBalancerNodePorts(null)),
                spec(s -> s.withLoadBalancerClass("other.example/lb")),
                spec(s -> s.withIpFamilies("IPv6")),
                spec(s -> s.withIpFamilyPolicy("RequireDualStack").withIpFamilies("IPv6", "IPv4")),
                spec(s -> s.withType("ExternalName")
                        .withExternalName("example.com")
                        .withPorts()
                        .withAllocateLoadBalancerNodePorts(null)),
                annotated("loadBalancerIPs", "192.0.2.15"));
        List<List<String>> ips = List.of(
                List.of("192.0.2.8"),
                List.of(),
                List.of(),
                List.of("2001:db8::8"),
                List.of("192.0.2.8", "2001:db8::8"),
                List.of(),
                List.of("192.0.2.15"));
        cluster.create(shop, "web");
        // There are 42 ordered pairs of specs. A sequence that covers every kind of change is enough.
        for (int variant : List.of(1, 0, 2, 0, 3, 4, 5, 4, 0, 6, 3, 2, 4, 1, 6, 5, 0)) {
            cluster.delete(shop, "web");
            cluster.create(shop, "web", specs.get(variant));
            await(
                    "spec " + variant + " has " + ips.get(variant),
                    () -> cluster.ips(shop, "web").equals(ips.get(variant)));
            await(
                    "the annotation of spec " + variant,
                    () -> cluster.poolOf(shop, "web").equals(ips.get(variant).isEmpty() ? "" : "green"));
            long expected = ips.get(variant).size();
            cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"green\"}", expected);
        }
    }

    @Test
    void aRequestedIpMovesImmediatelyToAReplacementService() {
        cluster.create(shop, "r0", annotated("loadBalancerIPs", "192.0.2.10"));
        cluster.awaitIps(shop, "r0", "192.0.2.10");
        List<Long> took = new ArrayList<>();
        for (int round = 1; round <= 20; round++) {
            String next = "r" + round;
            cluster.delete(shop, "r" + (round - 1));
            cluster.create(shop, next, annotated("loadBalancerIPs", "192.0.2.10"));
            took.add(timeAssignment(next, "192.0.2.10"));
            assertNoFailureEvent(next);
        }
        assertFast(took);
    }

    @Test
    void aSharedIpMovesImmediatelyToAReplacementService() {
        cluster.create(shop, "stays", shared(443));
        cluster.create(shop, "s0", shared(80));
        cluster.awaitIps(shop, "s0", "192.0.2.10");
        List<Long> took = new ArrayList<>();
        for (int round = 1; round <= 10; round++) {
            String next = round % 2 == 0 ? "s0" : "s1";
            cluster.delete(shop, round % 2 == 0 ? "s1" : "s0");
            cluster.create(shop, next, shared(80));
            took.add(timeAssignment(next, "192.0.2.10"));
            assertNoFailureEvent(next);
        }
        assertFast(took);
        assertEquals(List.of("192.0.2.10"), cluster.ips(shop, "stays"));
    }

    @Test
    void aTerminatingServiceKeepsItsIp() {
        cluster.create(
                shop,
                "held",
                service -> annotated("loadBalancerIPs", "192.0.2.10")
                        .apply(service.editMetadata()
                                .withFinalizers("example.com/held")
                                .endMetadata()));
        cluster.awaitIps(shop, "held", "192.0.2.10");
        cluster.delete(shop, "held");
        cluster.create(shop, "waits", annotated("loadBalancerIPs", "192.0.2.10"));
        cluster.awaitEvent(shop, "waits", "AllocationFailed", "also in use by " + shop + "/held");
        // The controller still maintains the status of a terminating Service.
        setStatus("held");
        cluster.awaitIps(shop, "held", "192.0.2.10");
        assertEquals(List.of(), cluster.ips(shop, "waits"));

        merge("held", "{\"metadata\": {\"finalizers\": null}}");

        cluster.awaitIps(shop, "waits", "192.0.2.10");
    }

    @Test
    void aTerminatingNamespaceDoesNotBlockAssignment() throws InterruptedException {
        cluster.create(
                shop,
                "inside",
                service -> service.editMetadata()
                        .withFinalizers("example.com/held")
                        .endMetadata());
        cluster.awaitIps(shop, "inside", "192.0.2.8");
        cluster.create(shop, "pending", annotated("loadBalancerIPs", "203.0.113.1"));
        cluster.awaitEvent(shop, "pending", "AllocationFailed");
        String other = cluster.createNamespace(shop + "-other");

        cluster.client().namespaces().withName(shop).delete();
        await(
                "terminating",
                () -> cluster.client()
                                .namespaces()
                                .withName(shop)
                                .get()
                                .getMetadata()
                                .getDeletionTimestamp()
                        != null);
        setStatus("inside"); // A terminating namespace rejects new Events, but accepts status writes.
        cluster.create(other, "web");

        cluster.awaitIps(shop, "inside", "192.0.2.8");
        await(
                "a Service in another namespace has an IP",
                () -> cluster.ips(other, "web").size() == 1);
        String version = version("inside") + version("pending");
        Thread.sleep(500);
        assertEquals(version, version("inside") + version("pending"), "the Services must not be rewritten");
        cluster.awaitEvent(other, "web", "IPAllocated"); // The rejected Events do not delay this one.

        merge("inside", "{\"metadata\": {\"finalizers\": null}}");
        cluster.client().services().inNamespace(shop).delete();
        cluster.client().services().inNamespace(other).delete();
        cluster.finalizeNamespace(shop);
        shop = cluster.createNamespace("edited-" + ++number);
    }

    private boolean isAssigned(String name) {
        return status().equals("[192.0.2.8]")
                && cluster.hasDefaultIpMode(shop, name)
                && cluster.poolOf(shop, name).equals("green");
    }

    /** Returns the ingress entries of the Service "web", including hostnames. */
    private String status() {
        return cluster.get(shop, "web").getStatus().getLoadBalancer().getIngress().stream()
                .map(entry -> entry.getIp() == null ? entry.getHostname() : entry.getIp())
                .toList()
                .toString();
    }

    private void awaitDistinctIps(String one, String other) {
        await("each Service has a different IP", () -> {
            List<String> first = cluster.ips(shop, one);
            List<String> second = cluster.ips(shop, other);
            return first.size() == 1 && second.size() == 1 && !first.equals(second);
        });
    }

    /** Waits for the IPs and returns the elapsed milliseconds. */
    private long timeAssignment(String name, String... ips) {
        long begin = System.nanoTime();
        cluster.awaitIps(shop, name, ips);
        return (System.nanoTime() - begin) / 1_000_000;
    }

    /** Asserts on the median, because the maximum mostly reflects other load on the machine. */
    private static void assertFast(List<Long> took) {
        List<Long> sorted = took.stream().sorted().toList();
        long median = sorted.get(sorted.size() / 2);
        System.out.printf("recreation to IP: median %d ms, worst %d ms%n", median, sorted.getLast());
        assertTrue(median < REASSIGNMENT_LIMIT.toMillis(), "median " + median + " ms");
    }

    private void assertNoFailureEvent(String name) {
        List<String> events = cluster.events(shop, name);
        assertTrue(events.stream().noneMatch(event -> event.contains("AllocationFailed")), events::toString);
    }

    private static UnaryOperator<ServiceBuilder> shared(int port) {
        return service -> annotated("allow-shared-ip", "key")
                .apply(annotated("loadBalancerIPs", "192.0.2.10")
                        .apply(spec(s -> s.editFirstPort().withPort(port).endPort())
                                .apply(service)));
    }

    private void assertRejected(String ingress) {
        assertThrows(KubernetesClientException.class, () -> setStatus("web", ingress), ingress);
    }

    private static String ip(String address) {
        return "{\"ip\": \"" + address + "\"}";
    }

    private void setStatus(String name, String... ingress) {
        String entries = ingress.length == 0 ? "null" : "[" + String.join(",", ingress) + "]";
        cluster.client()
                .services()
                .inNamespace(shop)
                .withName(name)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"loadBalancer\": {\"ingress\": " + entries + "}}}");
    }

    private void merge(String name, String patch) {
        cluster.client()
                .services()
                .inNamespace(shop)
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private String version(String name) {
        return cluster.get(shop, name).getMetadata().getResourceVersion();
    }
}
