package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks a cluster without any IPv4 address, whether on the hosts, the API server, gossip or Services. Each test
 * continues from the state that the previous one left.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class WithoutIpv4IT {
    private static final String CONFIG = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata:
              name: six
            spec:
              addresses: ["2001:db8:100::ab:cd00/120"]
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata:
              name: six
            """;
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata:
              name: web
            spec:
              type: LoadBalancer
              selector: {app: web}
              ports:
                - port: 80
            """;

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    @AutoClose
    private ProductFixture product;

    private ClientHost client;
    private String ip;
    private LabNode announcer;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.builder().withoutV4());
        client = product.lab().client();
        product.lab().apiServer().manifests().applyText(CONFIG, product.lab().namespace(), Map.of());
        product.lab().apiServer().manifests().applyText(SERVICE, "default", Map.of());
        product.serveEverywhere("default", "web");
        ip = product.awaitAddress("default", "web");
        announcer = product.awaitAnnouncer(ip, product.lab().nodes());
    }

    @Test
    @Order(1)
    void speakersFormAGroupAndOneAnnounces() throws IOException {
        for (LabNode node : product.lab().nodes()) {
            assertEquals("", node.host().namespace().ip("-4", "addr", "show", "scope", "global"));
        }
        product.awaitMembers(3);
        assertEquals("2001:db8:100::ab:cd00", ip);
        assertEquals(announcer.name(), client.http(ip, 80).body().trim());
        assertEquals(Optional.of(mac(announcer)), client.neighbor(ip));
    }

    @Test
    @Order(2)
    void nodeKeepsTheAddressWhileItsSpeakerIsDown() {
        product.speaker(announcer).process().kill();
        assertEquals(List.of(mac(announcer)), product.awaitFirstReplies(ip));
        product.startSpeaker(announcer).awaitReady(START_TIMEOUT);
        product.awaitMembers(3);
        product.awaitAnnouncedBy(ip, announcer, "eth0");
    }

    @Test
    @Order(3)
    void anotherNodeTakesOverFromOneThatDies() throws IOException {
        announcer.host().unplug();
        List<LabNode> others = product.lab().nodes().stream()
                .filter(node -> !node.equals(announcer))
                .toList();
        LabNode next = product.awaitAnnouncer(ip, others);
        assertTrue(Await.until(TIMEOUT, () -> client.neighbor(ip).equals(Optional.of(mac(next)))));
        assertEquals(next.name(), client.http(ip, 80).body().trim());
        announcer.host().plugIn();
        product.awaitMembers(3);
        assertEquals(
                List.of(mac(next)),
                product.replyMacs(ip),
                () -> "it stays; " + ProductFixture.log(product.speaker(announcer))
                        + ProductFixture.log(product.speaker(next)));
    }

    private static MacAddress mac(LabNode node) {
        return ProductFixture.mac(node, "eth0");
    }
}
