package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceEndpoint;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Checks that the speakers move IPs as the controller's what-if report predicts for a drained or failed node. */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class FailoverPredictionIT {
    private static final int SERVICES = 8;

    @AutoClose
    private ProductFixture product;

    private List<LabNode> nodes;

    /** The IP of each Service. */
    private final Map<String, String> addresses = new TreeMap<>();

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(4));
        nodes = product.lab().nodes();
        apply("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: home}
                spec: {addresses: [192.0.2.10-192.0.2.50]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: all}
                """, product.lab().namespace());
        for (int i = 0; i < SERVICES; i++) {
            serve("s" + i, i % 2 == 0 ? "Cluster" : "Local", "{}");
        }
        serve("first", "Cluster", "{metallb.io/loadBalancerIPs: 192.0.2.50, metallb.io/allow-shared-ip: dns}");
    }

    /** Waits for the statuses that the controller reads, which are written some time after an IP is announced. */
    @BeforeEach
    void awaitCurrentOverview() {
        assertTrue(
                Await.until(
                        TIMEOUT,
                        () -> getJson("/overview")
                                        .path("services")
                                        .valueStream()
                                        .filter(this::matchesAnnouncer)
                                        .count()
                                == addresses.size()),
                () -> getJson("/overview").toString());
    }

    private boolean matchesAnnouncer(JsonNode service) {
        return product.replyingNodes(addresses.getOrDefault(service.path("name").asText(), "")).stream()
                .map(LabNode::name)
                .toList()
                .equals(List.of(service.path("node").asText()));
    }

    private void apply(String yaml, String namespace) {
        product.lab().apiServer().manifests().applyText(yaml, namespace, Map.of());
    }

    private void serve(String name, String policy, String annotations) {
        apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s, annotations: %s}
                spec: {type: LoadBalancer, externalTrafficPolicy: %s, ports: [{port: 80}]}
                """.formatted(name, annotations, policy), "default");
        product.serveEverywhere("default", name);
        addresses.put("default/" + name, product.awaitAddress("default", name));
    }

    private JsonNode getJson(String path) {
        try {
            return new ObjectMapper().readTree(ProductFixture.statusPage(product.lab(), path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the node with the most IPs, so that at least one IP moves. */
    private LabNode busiest() {
        String name = "";
        int most = 0;
        for (JsonNode node : getJson("/status?format=json").path("nodes")) {
            if (node.path("addresses").asInt() > most) {
                most = node.path("addresses").asInt();
                name = node.path("name").asText();
            }
        }
        assertTrue(most > 0, "no node announces an IP");
        return product.lab().node(name);
    }

    private void assertMovesMatch(JsonNode prediction, String when, LabNode gone) {
        assertFalse(prediction.path("moves").isEmpty(), prediction::toString);
        for (JsonNode move : prediction.path("moves")) {
            String ip = addresses.getOrDefault(move.path("service").asText(), "");
            LabNode next = product.lab().node(move.path(when).asText());
            ProductFixture.awaitReplies(
                    Set.of(next), () -> product.replyingNodes(ip), () -> ip + " of " + gone + ": " + prediction);
        }
    }

    @Test
    @Order(1)
    void theOverviewListsEveryNodeAndIp() {
        JsonNode overview = getJson("/overview");
        assertTrue(overview.path("whole").asBoolean());
        assertEquals(nodes.size(), overview.path("nodes").size());
        for (JsonNode service : overview.path("services")) {
            String ip = addresses.getOrDefault(service.path("name").asText(), "");
            assertEquals(ip, service.path("addresses").path(0).asText());
        }
        assertEquals(addresses.size(), overview.path("services").size());
        JsonNode nothing =
                getJson("/overview?after=" + overview.path("revision").asText());
        assertFalse(nothing.path("whole").asBoolean());
    }

    @Test
    @Order(2)
    void ipsMoveAsPredictedWhenANodeIsDrained() {
        LabNode node = busiest();
        JsonNode prediction = getJson("/what-if?format=json&node=" + node.name());
        node.setUnschedulable(true);
        List<ServiceEndpoint> others = nodes.stream()
                .filter(other -> !other.equals(node))
                .map(ServiceEndpoint::ready)
                .toList();
        for (String service : addresses.keySet()) {
            product.lab().endpoints().set("default", service.substring("default/".length()), others);
        }
        assertMovesMatch(prediction, "drained", node);
        node.setUnschedulable(false);
    }

    @Test
    @Order(3)
    void ipsMoveAsPredictedWhenANodeFails() {
        LabNode node = busiest();
        JsonNode prediction = getJson("/what-if?format=json&node=" + node.name());
        node.host().unplug();
        assertMovesMatch(prediction, "dead", node);
    }
}
