package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the history and the diagnosis with what a client measures, on nodes with a second port (behaviour 4.10). */
@NeedsLab
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OutageHistoryIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CLUSTER_IP = "198.51.100.200";
    private static final int PORT = 53;

    /** Covers the client's interval between two checks, before and after the outage. */
    private static final long TOLERANCE_MILLIS = 1_000;

    /** Longer than the failover time, plus the delay of an {@code announceFailed} Event. */
    private static final Duration OUTAGE = Duration.ofSeconds(8);

    @AutoClose
    private ProductFixture product;

    private Lab lab;

    @BeforeAll
    void start() {
        lab = Lab.withSharedApiServer().interfaces("eth0", SparePort.NAME).start();
        SparePort.useForStorage(lab.node("node-a"));
        SparePort.useForStorage(lab.node("node-b"));
        SparePort.joinMainSubnets(lab.node("node-c"));
        product = new ProductFixture(lab);
        product.startController();
        lab.nodes().forEach(node -> product.startSpeaker(node, "--failover-time=3s"));
        product.awaitReady();
        lab.apiServer().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: first}
                spec: {addresses: [198.51.100.200-198.51.100.210]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: first}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: cluster, namespace: default}
                spec: {type: LoadBalancer, loadBalancerIP: 198.51.100.200, ports: [{port: 53, protocol: UDP}]}
                """, lab.namespace(), Map.of());
        product.serveEverywhere("default", "cluster");
        product.awaitAddress("default", "cluster", CLUSTER_IP);
    }

    @AfterEach
    void repair() {
        lab.nodes().forEach(node -> node.host().plugIn());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHistoryAgreesWithTheClient(boolean pullsBothCables) {
        LabNode node = lab.node(pullsBothCables ? "node-a" : "node-b");
        String local = "local-" + node.name();
        Map<String, String> ips = Map.of("cluster", CLUSTER_IP, local, createLocalService(local, node));
        announceFrom(node);
        long begin = System.currentTimeMillis();
        try (ServiceMonitor monitor = ServiceMonitor.start(lab, lab.client(), PORT)) {
            ips.values().forEach(ip -> monitor.watch(IpAddress.parse(ip)));
            Await.pause(Duration.ofSeconds(1));
            if (pullsBothCables) {
                node.host().unplug();
            } else {
                node.host().port("eth0").unplug();
            }
            Await.pause(OUTAGE);
            assertTrue(
                    Await.until(TIMEOUT, () -> causes(local, begin).equals(List.of("failed"))),
                    () -> history(local, begin).toString());
            node.host().plugIn();
            awaitGreen();

            ips.forEach((name, ip) -> {
                long measured = monitor.history(IpAddress.parse(ip))
                        .longest(sample -> !sample.isServed())
                        .toMillis();
                List<JsonNode> entries = history(name, begin);
                String context = "the client measured " + measured + " ms: " + entries;
                assertTrue(measured > 2 * TOLERANCE_MILLIS, context);
                assertNotEquals("failed", causes(name, begin).getLast(), context);
                List<Long> durations = entries.stream()
                        .map(entry -> entry.get("silentMillis").asLong())
                        .filter(millis -> millis > 0)
                        .toList();
                durations.forEach(millis -> assertTrue(Math.abs(millis - measured) <= TOLERANCE_MILLIS, context));
                // A returning node may find a stand-in, or withdraw again while it rejoins, and then has no duration.
                assertTrue(!pullsBothCables || name.equals(local) || durations.size() == 1, context);
            });
        }
    }

    /** A network manager removes the address with the carrier, and DHCP takes a while to restore it. */
    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void aLinkThatGetsItsAddressLateIsNoOtherProblem(int delaySeconds) {
        LabNode node = lab.node("node-c");
        announceFrom(node);
        SegmentPort link = node.host().port("eth0");
        Namespace namespace = node.host().namespace();
        String address = node.addresses().v4() + "/24";
        Map<String, String> findings = new TreeMap<>();

        link.unplug();
        namespace.ip("addr", "del", address, "dev", "eth0");
        collectFindings(OUTAGE, findings);
        link.plugIn();
        collectFindings(Duration.ofSeconds(delaySeconds), findings);
        namespace.ip("addr", "add", address, "dev", "eth0");
        collectFindings(Duration.ofSeconds(12), findings);
        awaitGreen();

        findings.forEach((id, text) -> {
            assertTrue(
                    !id.matches("gossip-blocked.*|node-down node-[ab]") && !text.contains("delete"),
                    findings::toString);
        });
        assertEquals(
                List.of(),
                product.events("default", "cluster").stream()
                        .filter(event -> event.startsWith("SplitBrainAvoided"))
                        .toList());
    }

    private void collectFindings(Duration period, Map<String, String> findings) {
        var _ = Await.every(Duration.ofMillis(250), period, () -> {
            overview().get("findings").forEach(finding -> {
                String id = finding.get("code").asText() + " "
                        + finding.at("/about/name").asText();
                System.out.println(
                        "DEBUG " + System.currentTimeMillis() % 1000000 + " " + id + " " + finding.get("text"));
                findings.put(id, finding.toString());
            });
            return false;
        });
    }

    /** Returns the IP. Each test needs its own Service, because a repeated failure has no Event for five minutes. */
    private String createLocalService(String name, LabNode node) {
        lab.apiServer().manifests().applyText("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s, namespace: default}
                spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 53, protocol: UDP}]}
                """.formatted(name), lab.namespace(), Map.of());
        String ip = product.awaitAddress("default", name);
        lab.endpoints().setReady("default", name, List.of(node));
        ProductFixture.awaitReplies(Set.of(node), () -> product.replyingNodes(ip), () -> ip);
        return ip;
    }

    private void announceFrom(LabNode node) {
        product.awaitMembers(3);
        product.setHome("default", "cluster", node);
        ProductFixture.awaitReplies(Set.of(node), () -> product.replyingNodes(CLUSTER_IP), () -> CLUSTER_IP);
        awaitGreen();
    }

    /** Also leaves time for the Events of the last change. */
    private void awaitGreen() {
        assertTrue(
                Await.stable(
                        Duration.ofSeconds(2),
                        TIMEOUT.multipliedBy(2),
                        () -> overview().at("/health/level").asText().equals("ok")),
                () -> overview().toString());
    }

    private List<String> causes(String service, long since) {
        return history(service, since).stream()
                .map(entry -> entry.get("cause").asText())
                .toList();
    }

    /** Returns the entries, oldest first. */
    private List<JsonNode> history(String service, long since) {
        return overview()
                .get("moves")
                .valueStream()
                .filter(entry -> entry.get("service").asText().equals("default/" + service)
                        && entry.get("epochMillis").asLong() >= since)
                .sorted(Comparator.comparingLong(
                        entry -> entry.get("epochMillis").asLong()))
                .toList();
    }

    private JsonNode overview() {
        try {
            return JSON.readTree(ProductFixture.statusPage(lab, "/overview"));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
