package dev.metallbj.lab.router;

import static dev.metallbj.lab.router.BgpManifests.IP;
import static dev.metallbj.lab.router.BgpManifests.PORT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Measures the ECMP traffic of clients behind FRR and BIRD to three nodes while speakers and nodes stop and start. */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("router")
class BgpTrafficIT {
    private static final Set<String> ALL = Set.of("node-a", "node-b", "node-c");
    private static final Set<String> OTHERS = Set.of("node-b", "node-c");
    private static final String SHARED_IP = "192.0.2.54";

    /** This is long because the machine is shared. {@code make bench} measures short timers. */
    private static final Duration BFD_DETECTION_TIME = Duration.ofSeconds(3);

    @AutoClose
    private BgpLab bgp;

    private Frr frr;
    private Bird bird;
    private List<RoutedClient> clients;
    private LabNode node;

    @BeforeAll
    void start() {
        bgp = new BgpLab(Lab.withSharedApiServer().withoutGossip());
        node = bgp.lab.node("node-a");
        frr = new Frr(bgp.lab, bgp.host("frr"));
        bird = new Bird(bgp.lab, bgp.host("bird"));
        clients = List.of(new RoutedClient(bgp.lab, frr, 1), new RoutedClient(bgp.lab, bird, 2));
        frr.startWithBfd();
        bird.start();
        bgp.objects.apply("BFDProfile", "bfd", "receiveInterval: 1000, transmitInterval: 300, detectMultiplier: 10");
        List.of(frr, bird).forEach(router -> bgp.objects.peer(router, "bfdProfile: bfd, enableGracefulRestart: true"));
        bgp.startComponents();
    }

    @BeforeEach
    void allNodesServe() {
        awaitServedBy(ALL);
        bgp.await(List.of(3L, 3L), () -> List.of(frr.bfdSessionsUp(), bird.bfdSessionsUp()));
    }

    @Test
    @Order(1)
    void aCordonedNodeIsUsedLast() {
        during(() -> {
                    node.setUnschedulable(true);
                    awaitServedBy(OTHERS);
                    assertEquals(BgpLab.addresses(bgp.lab.nodes()), frr.nextHops(BgpLab.PREFIX));
                    node.setUnschedulable(false);
                })
                .forEach(seen -> assertEquals(0, seen.lost(), seen::toString));
    }

    @Test
    @Order(2)
    void noFlowMovesWhileASpeakerIsReplaced() {
        during(() -> {
                    node.terminateSpeakerPod(bgp.lab.namespace());
                    Await.pause(Duration.ofSeconds(1)); // A kubelet takes about this long to send SIGTERM.
                    assertEquals(0, bgp.speaker(node).stop());
                    Await.pause(BFD_DETECTION_TIME.plusSeconds(1));
                    ComponentProcess next = bgp.startSpeaker(node);
                    next.awaitReady(BgpLab.TIMEOUT);
                    for (Router router : List.of(frr, bird)) {
                        bgp.awaitText(
                                "metallb_bfd_session_up{peer=\"" + router.address() + "\"} 1",
                                () -> next.metrics().text());
                        bgp.awaitText(
                                "metallb_bgp_session_up{peer=\"" + router.address() + ":179\"} 1",
                                () -> next.metrics().text());
                    }
                    Await.pause(Duration.ofSeconds(1));
                })
                .forEach(seen -> assertEquals(List.of(0, 0), List.of(seen.lost(), seen.moved()), seen::toString));
    }

    @Test
    @Order(3)
    void bfdDetectsAFailedNodeLongBeforeTheHoldTime() {
        during(() -> {
                    node.host().unplug();
                    List.of(frr, bird)
                            .forEach(router -> bgp.await(
                                    2, () -> router.routes(BgpLab.PREFIX).size()));
                })
                .forEach(seen -> assertTrue(
                        seen.lost() > 0 && seen.outage().compareTo(BFD_DETECTION_TIME.multipliedBy(3)) < 0,
                        seen::toString));
        bgp.speaker(node).awaitLog(line -> line.message().contains("BFD detected a path failure"), BgpLab.TIMEOUT);
        node.host().plugIn();
    }

    @Test
    @Order(4)
    void aNodeWhosePodsAreAllTerminatingIsUsedLast() {
        bgp.objects.dns("Local");
        bgp.lab
                .endpoints()
                .set(
                        "default",
                        "dns",
                        List.of(
                                ServiceEndpoint.terminating(node),
                                ServiceEndpoint.ready(bgp.lab.node("node-b")),
                                ServiceEndpoint.ready(bgp.lab.node("node-c"))));
        awaitServedBy(OTHERS);
        for (Router router : List.of(frr, bird)) {
            assertEquals(
                    BgpLab.addresses(bgp.lab.nodes()), router.nextHops(BgpLab.PREFIX), "the route is not withdrawn");
        }
        bgp.objects.dns("Cluster");
    }

    @Test
    @Order(5)
    void onlyNodesThatServeAllServicesOfASharedIpAdvertiseIt() {
        List<LabNode> nodes = bgp.lab.nodes();
        shareIp("first", 80, nodes);
        awaitSharedIpFrom(nodes);

        shareIp("second", 25, nodes.subList(1, 3));
        awaitSharedIpFrom(nodes.subList(1, 3));

        bgp.lab.endpoints().setReady("default", "first", List.of(node));
        awaitSharedIpFrom(List.of(node));
        bgp.awaitText("default/first on node-a; default/second on node-b, node-c", () -> bgp.events("second"));

        bgp.lab.endpoints().setReady("default", "first", List.of());
        awaitSharedIpFrom(nodes.subList(1, 3));
    }

    private void shareIp(String service, int port, List<LabNode> endpoints) {
        bgp.lab.apiServer().manifests().applyText("""
                apiVersion: v1
                kind: Service
                metadata:
                  name: %s
                  annotations:
                    metallb.io/loadBalancerIPs: %s
                    metallb.io/allow-shared-ip: public
                    metallb.io/allow-mixed-backends: "true"
                spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: %1$s}, ports: [{port: %d}]}
                """.formatted(service, SHARED_IP, port), "default", Map.of());
        bgp.lab.endpoints().setReady("default", service, endpoints);
    }

    private void awaitSharedIpFrom(List<LabNode> nodes) {
        List.of(frr, bird)
                .forEach(router -> bgp.await(BgpLab.addresses(nodes), () -> router.nextHops(SHARED_IP + "/32")));
    }

    @Test
    @Order(6)
    void routesAreWithdrawnIfTheDaemonSetStartsNoOtherSpeaker() {
        new SpeakerDaemonSet(bgp.lab).create("nodeSelector: {edge: 'true'}", node);
        node.terminateSpeakerPod(bgp.lab.namespace());
        Await.pause(Duration.ofSeconds(1)); // A kubelet takes about this long to send SIGTERM.
        during(() -> {
                    assertEquals(0, bgp.speaker(node).stop());
                    for (Router router : List.of(frr, bird)) {
                        assertEquals(2, router.routes(BgpLab.PREFIX).size(), router::toString);
                    }
                })
                .forEach(seen -> assertEquals(0, seen.lost(), seen::toString));
        bgp.startSpeaker(node).awaitReady(BgpLab.TIMEOUT);
    }

    @Test
    @Order(7)
    void aNodeCanBePoweredOffAsSoonAsItsSpeakerHasExited() {
        during(() -> {
                    assertEquals(0, bgp.speaker(node).stop());
                    node.host().unplug();
                    awaitServedBy(OTHERS);
                })
                .forEach(seen -> assertEquals(0, seen.lost(), seen::toString));
        assertFalse(bgp.events("dns").contains("L2Advertisement"), "a Service that BGP announces needs none");
    }

    private List<RoutedClient.Report> during(Runnable action) {
        List<RoutedClient.Report> seen = new ArrayList<>();
        seen.add(clients.getFirst()
                .during(IP, PORT, () -> seen.add(clients.getLast().during(IP, PORT, action))));
        return seen;
    }

    private void awaitServedBy(Set<String> nodes) {
        clients.forEach(client -> bgp.await(nodes, () -> client.nodes(IP, PORT)));
    }
}
