package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import io.fabric8.kubernetes.api.model.NodeAddressBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks on three nodes that the election prefers nodes that can announce an IP (behaviour 5.7). Each test
 * restores the cluster.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ElectionPreferencesIT {
    private static final String V4 = "192.0.2.6";
    private static final String V6 = "2001:db8:100::6";
    private static final String ELSEWHERE = "203.0.113.5";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private static final String POOLS = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: all, namespace: metallb-system}
            spec: {addresses: [192.0.2.0/28, "2001:db8:100::/120", 203.0.113.0/28, 198.51.100.11-198.51.100.13]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: all, namespace: metallb-system}
            """;

    private ProductFixture product;
    private List<LabNode> nodes;

    @BeforeAll
    void start() {
        // No data path, because it would put a node's IP on the other nodes' loopback interfaces.
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(3).withoutDataPath());
        nodes = product.lab().nodes();
        product.lab().apiServer().manifests().applyText(POOLS, "default", Map.of());
        product.awaitMembers(3);
        serve("both", "RequireDualStack", V4 + "," + V6);
        serve("elsewhere", "SingleStack", ELSEWHERE);
    }

    @AfterAll
    void stop() {
        product.close();
    }

    private void serve(String name, String policy, String addresses) {
        String service = """
                apiVersion: v1
                kind: Service
                metadata: {name: %s, annotations: {metallb.io/loadBalancerIPs: "%s"}}
                spec: {type: LoadBalancer, ipFamilyPolicy: %s, ports: [{port: 80}]}
                """.formatted(name, addresses, policy);
        product.lab().apiServer().manifests().applyText(service, "default", Map.of());
        product.serveEverywhere("default", name);
        for (String ip : addresses.split(",")) {
            assertTrue(
                    Await.until(
                            TIMEOUT, () -> product.addresses("default", name).contains(ip)),
                    () -> ProductFixture.log(product.controller()));
        }
    }

    @Test
    void aNodeIpIsAnnouncedOnlyByThatNode() throws InterruptedException {
        LabNode owner = nodes.stream()
                .filter(node -> !ProductFixture.electionWinner(node.addresses().v4(), nodes)
                        .equals(node))
                .findFirst()
                .orElseThrow();
        serve("mistake", "SingleStack", owner.addresses().v4());
        product.awaitEvent("default", "mistake", "nodeAssigned: announcing from node \"" + owner.name());
        assertOnlyAnnouncer(owner.addresses().v4(), owner, 2_000);
        product.lab()
                .kubernetes()
                .services()
                .inNamespace("default")
                .withName("mistake")
                .delete();
    }

    @Test
    void aServiceIpThatLaterAppearsOnANodeDoesNotMove() throws InterruptedException {
        LabNode winner = product.awaitAnnouncer(V4, nodes);
        LabNode other = others(winner).getFirst();
        LabNode restarted = others(winner).getLast();
        setAddress(other, V4);
        assertOnlyAnnouncer(V4, winner, 2_000);
        product.speaker(restarted).stop();
        product.startSpeaker(restarted).awaitReady(START_TIMEOUT);
        assertOnlyAnnouncer(V4, winner, 2_000);
        setAddress(other, other.addresses().v4());
        product.awaitMembers(3);
    }

    private void setAddress(LabNode node, String ip) {
        product.lab()
                .kubernetes()
                .nodes()
                .withName(node.name())
                .editStatus(one -> new NodeBuilder(one)
                        .editStatus()
                        .withAddresses(new NodeAddressBuilder()
                                .withType("InternalIP")
                                .withAddress(ip)
                                .build())
                        .endStatus()
                        .build());
    }

    @Test
    void aNodeWithIpv6IsPreferredForADualStackService() throws InterruptedException {
        LabNode winner = product.awaitAnnouncer(V4, nodes);
        product.awaitAnnouncedBy(V6, winner, "eth0");
        LabNode next = ProductFixture.electionWinner(V4, others(winner));
        LabNode elsewhere = product.awaitAnnouncer(ELSEWHERE, nodes);
        winner.host().namespace().sysctl("ipv6/conf/eth0/disable_ipv6", "1");
        try {
            product.awaitAnnouncedBy(V6, next, "eth0");
            product.awaitAnnouncedBy(V4, next, "eth0");
            assertOnlyAnnouncer(ELSEWHERE, elsewhere, 500);
        } finally {
            winner.host().namespace().sysctl("ipv6/conf/eth0/disable_ipv6", "0");
            winner.host().namespace().ip("addr", "replace", winner.addresses().v6() + "/64", "dev", "eth0", "nodad");
        }
        product.moveIpTo(V6, winner);
        product.awaitAnnouncedBy(V4, winner, "eth0");
    }

    @Test
    void aNodeInTheSubnetOfTheIpIsPreferred() {
        LabNode winner = product.awaitAnnouncer(ELSEWHERE, nodes);
        LabNode inside = others(winner).getFirst();
        inside.host().namespace().ip("addr", "add", "203.0.113.14/28", "dev", "eth0");
        product.awaitAnnouncedBy(ELSEWHERE, inside, "eth0");
        inside.host().namespace().ip("addr", "del", "203.0.113.14/28", "dev", "eth0");
        product.moveIpTo(ELSEWHERE, winner);
    }

    @Test
    @Tag("slow")
    void aStartingNodeWaitsUntilItIsReadyAndThenKeepsItsIps() throws InterruptedException {
        LabNode winner = product.awaitAnnouncer(V4, nodes);
        LabNode next = ProductFixture.electionWinner(V4, others(winner));
        product.speaker(winner).stop();
        winner.setCondition("Ready", "False");
        product.startSpeaker(winner).awaitReady(START_TIMEOUT);
        product.awaitMembers(3);
        assertOnlyAnnouncer(V4, next, 3_000);
        winner.setCondition("Ready", "True");
        product.moveIpTo(V4, winner);
        winner.setCondition("Ready", "False"); // as during a kubelet restart
        assertOnlyAnnouncer(V4, winner, 2_000);
        // Only this node loses the API server, so the other nodes see its condition change and it does not.
        product.lab().segment().cutFromControlPlane(winner.host());
        winner.setCondition("Ready", "Unknown");
        assertOnlyAnnouncer(V4, winner, 3_000);
        product.lab().segment().heal();
        winner.setCondition("Ready", "True");
    }

    /** Runs last, because it also breaks the connections to the API server, which recover slowly. */
    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("slow")
    void whenAllNodeIpsChangeEachSpeakerReportsItAndServicesStayAnnounced() throws InterruptedException {
        LabNode first = product.awaitAnnouncer(V4, nodes);
        LabNode second = product.awaitAnnouncer(ELSEWHERE, nodes);
        for (LabNode node : nodes) {
            node.host().changeAddress(node.addresses().v4(), moved(node));
        }
        for (LabNode node : nodes) {
            product.speaker(node).awaitLog(line -> line.event().equals("gossipAddressGone"), TIMEOUT);
        }
        assertOnlyAnnouncer(V4, first, 2_000);
        assertOnlyAnnouncer(ELSEWHERE, second, 1_000);
        for (LabNode node : nodes) {
            node.host().changeAddress(moved(node), node.addresses().v4());
        }
        product.awaitMembers(3);
        product.awaitAnnouncer(V4, nodes);
        product.awaitAnnouncer(ELSEWHERE, nodes);
    }

    private String moved(LabNode node) {
        return "198.51.100." + (91 + nodes.indexOf(node));
    }

    private List<LabNode> others(LabNode node) {
        List<LabNode> others = new ArrayList<>(nodes);
        others.remove(node);
        return others;
    }

    private void assertOnlyAnnouncer(String ip, LabNode node, long millis) throws InterruptedException {
        try (ResolutionProbe probe = ResolutionProbe.start(product.lab().client(), ip)) {
            Thread.sleep(millis);
            ResolutionReport report = probe.report();
            Set<MacAddress> expected = Set.of(ProductFixture.mac(node, "eth0"));
            assertEquals(expected, report.replyMacs(), () -> report + "; " + ProductFixture.log(product.speaker(node)));
            assertTrue(report.unanswered() < report.sent() / 10, report::toString);
        }
    }
}
