package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows one cluster through typical operations: {@code lab/manifests/home-cluster} in the namespace {@code metallb},
 * on three nodes. Each test continues from the state that the previous one left.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HomeClusterIT {
    private static final String OPERATOR = "metallb";
    private static final String EXCLUDE = "node.kubernetes.io/exclude-from-external-load-balancers";

    @AutoClose
    private ProductFixture product;

    private List<LabNode> nodes;
    private String web;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(3).namespace(OPERATOR));
        nodes = product.lab().nodes();
        product.apply(OPERATOR, "home-cluster/ipaddresspool.yaml");
        product.apply(OPERATOR, "home-cluster/l2advertisement-minimal.yaml");
        product.apply("default", "home-cluster/services.yaml");
        web = product.awaitAddress("default", "web-service");
    }

    @Test
    @Order(1)
    void servicesGetTheLowestIpsAndAPoolAnnotation() {
        String database = product.awaitAddress("default", "database");
        assertNotEquals(web, database);
        assertEquals(
                List.of("192.0.2.0", "192.0.2.1"),
                List.of(web, database).stream().sorted().toList());
        assertEquals(
                "primary",
                product.service("default", "web-service")
                        .getMetadata()
                        .getAnnotations()
                        .get("metallb.io/ip-allocated-from-pool"));
        product.awaitEvent("default", "web-service", "IPAllocated: Assigned IP [\"" + web + "\"]");
    }

    @Test
    @Order(2)
    void aServiceWithoutEndpointsIsNotAnnounced() {
        assertEquals(List.of(), product.replyMacs(web));
    }

    @Test
    @Order(3)
    void onlyTheElectedNodeRepliesAndTheServiceIsReachable() throws IOException {
        product.serveEverywhere("default", "web-service");
        LabNode announcer = product.awaitAnnouncer(web, nodes);
        product.lab().client().flushNeighbors();
        assertEquals(
                announcer.name(), product.lab().client().http(web, 80).body().trim());
        product.awaitEvent(
                "default",
                "web-service",
                "nodeAssigned: announcing from node \"" + announcer.name() + "\" with protocol \"layer2\"");
        assertTrue(
                product.speaker(announcer)
                        .process()
                        .logTail(100)
                        .contains("\"event\":\"serviceAnnounced\",\"ips\":[\"" + web + "\"],\"protocol\":\"layer2\""),
                () -> ProductFixture.log(product.speaker(announcer)));
    }

    @Test
    @Order(4)
    void theFullAdvertisementReplacesTheMinimalOne() {
        product.apply(OPERATOR, "home-cluster/l2advertisement-full.yaml");
        product.awaitAnnouncer(web, nodes);
    }

    @Test
    @Order(5)
    void anExcludedNodeHandsOverAndTheNewOwnerSendsGratuitousArp() throws IOException {
        LabNode before = ProductFixture.electionWinner(web, nodes);
        List<LabNode> others =
                nodes.stream().filter(node -> !node.equals(before)).toList();
        LabNode successor = ProductFixture.electionWinner(web, others);
        try (PacketCapture wire = product.lab().client().capture("arp")) {
            before.label(EXCLUDE, "");
            assertTrue(
                    gratuitous(wire, successor, ArpView.REPLY), () -> ProductFixture.log(product.speaker(successor)));
            assertTrue(gratuitous(wire, successor, ArpView.REQUEST));
        }
        product.awaitAnnouncedBy(web, successor, "eth0");
        assertEquals(
                Optional.of(ProductFixture.mac(successor, "eth0")),
                product.lab().client().neighbor(web));
        assertEquals(
                successor.name(), product.lab().client().http(web, 80).body().trim());
        before.unlabel(EXCLUDE);
        product.moveIpTo(web, before);
    }

    private boolean gratuitous(PacketCapture wire, LabNode node, int operation) {
        return wire.await(frame -> isGratuitous(frame, node, operation), TIMEOUT)
                .isPresent();
    }

    private boolean isGratuitous(CapturedFrame frame, LabNode node, int operation) {
        return frame.arp()
                .filter(arp -> arp.operation() == operation
                        && arp.senderIp().equals(arp.targetIp())
                        && arp.senderIp().toString().equals(web)
                        && arp.senderMac().equals(ProductFixture.mac(node, "eth0")))
                .isPresent();
    }

    @Test
    @Order(6)
    void withLocalTrafficOnlyANodeWithAnEndpointAnnounces() {
        LabNode local = nodes.stream()
                .filter(node -> !node.equals(ProductFixture.electionWinner(web, nodes)))
                .findFirst()
                .orElseThrow();
        product.lab().endpoints().set("default", "web-service", List.of(ServiceEndpoint.ready(local)));
        product.awaitAnnouncer(web, nodes); // with the policy Cluster, the endpoint's node does not matter
        setTrafficPolicy("Local");
        product.awaitAnnouncedBy(web, local, "eth0");
        product.lab().endpoints().set("default", "web-service", List.of(ServiceEndpoint.notReady(local)));
        product.awaitNoReply(web);
        setTrafficPolicy("Cluster");
        product.serveEverywhere("default", "web-service");
        product.awaitAnnouncer(web, nodes);
    }

    private void setTrafficPolicy(String policy) {
        product.lab()
                .kubernetes()
                .services()
                .inNamespace("default")
                .withName("web-service")
                .edit(service -> {
                    service.getSpec().setExternalTrafficPolicy(policy);
                    return service;
                });
    }

    @Test
    @Order(7)
    void metricsHaveTheNamesThatDashboardsUse() {
        var controller = product.controller().metrics();
        assertTrue(controller.contentType().startsWith("text/plain; version=0.0.4"), controller.contentType());
        assertEquals(
                255,
                controller
                        .value("metallb_allocator_addresses_total{pool=\"primary\"}")
                        .orElseThrow());
        assertEquals(
                2,
                controller
                        .value("metallb_allocator_addresses_in_use_total{pool=\"primary\"}")
                        .orElseThrow());
        assertEquals(
                1, controller.value("metallb_k8s_client_config_loaded_bool").orElseThrow());
        LabNode announcer = ProductFixture.electionWinner(web, nodes);
        String series = "metallb_speaker_announced{ip=\"" + web + "\",node=\"" + announcer.name()
                + "\",protocol=\"layer2\",service=\"default/web-service\"}";
        var speaker = product.speaker(announcer).metrics();
        assertEquals(1, speaker.value(series).orElseThrow());
        assertTrue(
                speaker.value("metallb_layer2_requests_received{ip=\"" + web + "\"}")
                                .orElse(0)
                        > 0,
                speaker.text());
        assertTrue(
                speaker.value("metallb_layer2_responses_sent{ip=\"" + web + "\"}")
                                .orElse(0)
                        > 0,
                speaker.text());
        assertTrue(
                speaker.value("metallb_layer2_gratuitous_sent{ip=\"" + web + "\"}")
                                .orElse(0)
                        > 0,
                speaker.text());
    }

    @Test
    @Order(8)
    void aRestartOfTheControllerWritesNothing() {
        product.awaitAddress("default", "database");
        String before = product.service("default", "web-service").getMetadata().getResourceVersion();
        assertEquals(0, product.controller().stop());
        ComponentProcess restarted = product.lab().startController();
        restarted.awaitReady(TIMEOUT);
        product.apply(
                "default", "gitops/default/service.yaml"); // the controller has caught up once this Service has an IP
        product.awaitAddress("default", "my-service", "192.0.2.2");
        assertEquals(
                before, product.service("default", "web-service").getMetadata().getResourceVersion());
        product.delete("default", "gitops/default/service.yaml");
    }

    @Test
    @Order(9)
    void theComponentsSurviveAnApiServerOutage() {
        LabNode announcer = ProductFixture.electionWinner(web, nodes);
        product.lab().apiServer().stop();
        // Long enough for several connection attempts.
        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(ProductFixture.mac(announcer, "eth0")), product.replyMacs(web));
        }
        product.lab().apiServer().start();
        product.apply("default", "gitops/default/service.yaml");
        String ip = product.awaitAddress("default", "my-service");
        product.serveEverywhere("default", "my-service");
        product.awaitAnnouncer(ip, nodes);
        product.awaitAnnouncer(web, nodes);
    }

    @Test
    @Order(10)
    void deletingAPoolReleasesItsIps() {
        product.delete(OPERATOR, "home-cluster/ipaddresspool.yaml");
        // The IPs are released after 30 s, in case the pool is only being replaced.
        assertTrue(Await.until(
                TIMEOUT.plusSeconds(30),
                () -> product.addresses("default", "web-service").isEmpty()));
        product.awaitNoReply(web);
        product.apply(OPERATOR, "home-cluster/ipaddresspool.yaml");
        product.awaitAnnouncer(product.awaitAddress("default", "web-service"), nodes);
    }

    @Test
    @Order(11)
    void speakersExitPromptlyAndStopReplying() {
        String ip = product.awaitAddress("default", "web-service");
        List<LabNode> left = new ArrayList<>(nodes);
        while (!left.isEmpty()) {
            LabNode announcer = product.awaitAnnouncer(ip, left);
            long start = System.nanoTime();
            assertEquals(0, product.speaker(announcer).stop());
            // The documented time is 2 s, but other tests may keep the machine busy.
            assertTrue(System.nanoTime() - start < Duration.ofSeconds(4).toNanos());
            left.remove(announcer); // the successor takes over
        }
        product.awaitNoReply(ip);
    }
}
