package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Checks which node announces an IP that the Services {@code dns-a} and {@code dns-b} share, and what users see. */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedIpIT {
    private static final String IP = "192.0.2.221";
    private static final String NAMESPACE = "default";

    /** Covers the 30 s for which a controller tolerates a conflict, or a new leader ignores the speakers' reports. */
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(75);

    @AutoClose
    private ProductFixture product;

    private Lab lab;
    private LabNode first;
    private LabNode second;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(3));
        lab = product.lab();
        first = lab.nodes().get(0);
        second = lab.nodes().get(1);
        product.apply(lab.namespace(), "gitops/default/ipaddresspool.yaml");
        product.apply(lab.namespace(), "gitops/default/l2advertisement.yaml");
        product.awaitMembers(3);
    }

    @AfterEach
    void deleteServices() {
        for (String name : List.of("dns-a", "dns-b")) {
            lab.endpoints().delete(NAMESPACE, name);
            lab.kubernetes().services().inNamespace(NAMESPACE).withName(name).delete();
        }
        product.awaitNoReply(IP);
    }

    @Test
    @Order(1)
    void withoutTheAnnotationADifferentPolicyStaysPendingAndTheFixNamesIt() {
        create("dns-a", "Local", "app: dns", false);
        apply("dns-b", "Cluster", "app: dns", false);

        product.awaitEvent(NAMESPACE, "dns-b", "AllocationFailed");
        assertEquals(List.of(), product.addresses(NAMESPACE, "dns-b"));
        awaitWhy("dns-b", "the same externalTrafficPolicy", "metallb.io/allow-mixed-backends");

        apply("dns-a", "Local", "app: dns", true);
        create("dns-b", "Cluster", "app: dns", true);
    }

    @Test
    @Order(2)
    void theNodeThatServesBothServicesAnnounces() {
        create("dns-a", "Local", "app: dns", false);
        create("dns-b", "Local", "app: dns", false);
        ServiceHome.set(lab.kubernetes(), NAMESPACE, "dns-a", first);
        product.serveEverywhere(NAMESPACE, "dns-a");
        product.awaitAnnouncedBy(IP, first, "eth0");

        lab.endpoints().setReady(NAMESPACE, "dns-b", List.of(second));
        product.awaitAnnouncedBy(IP, second, "eth0");

        lab.endpoints().setReady(NAMESPACE, "dns-a", List.of());
        assertStaysOn(second);
    }

    @Test
    @Order(3)
    void withoutACommonNodeTheIpStaysAndTheOtherServiceIsWarned() {
        create("dns-a", "Local", "", false);
        create("dns-b", "Local", "", false);
        ServiceHome.set(lab.kubernetes(), NAMESPACE, "dns-a", first);
        lab.endpoints().setReady(NAMESPACE, "dns-a", List.of(first));
        product.awaitAnnouncedBy(IP, first, "eth0");

        lab.endpoints().setReady(NAMESPACE, "dns-b", List.of(second));
        product.awaitEvent(
                NAMESPACE,
                "dns-b",
                "announceFailed: LB IP \"" + IP
                        + "\" is shared, and no eligible node has endpoints of all its Services,"
                        + " so it is announced from a node without an endpoint of this one: default/dns-a on "
                        + first.name() + "; default/dns-b on " + second.name());
        awaitWhy("dns-b", "default/dns-a", "Pod affinity");
        assertStaysOn(first);

        lab.endpoints().setReady(NAMESPACE, "dns-a", List.of());
        product.awaitAnnouncedBy(IP, second, "eth0");
        lab.endpoints().setReady(NAMESPACE, "dns-a", List.of(first));
        product.awaitEvent(NAMESPACE, "dns-a", "announceFailed: LB IP \"" + IP + "\" is shared");
        assertStaysOn(second);
    }

    @Test
    @Order(4)
    @Tag("slow")
    void theHomeNodeOfBothServicesBecomesTheNodeThatServesThem() {
        create("dns-a", "Cluster", "app: a", true);
        create("dns-b", "Local", "app: b", true);
        ServiceHome.set(lab.kubernetes(), NAMESPACE, "dns-a", first);
        product.serveEverywhere(NAMESPACE, "dns-a");
        lab.endpoints().setReady(NAMESPACE, "dns-b", List.of(second));

        assertTrue(Await.until(
                CONTROLLER_TIMEOUT,
                () -> home("dns-a").startsWith(second.name() + "@")
                        && home("dns-b").startsWith(second.name() + "@")));
        assertStaysOn(second);
    }

    private void create(String name, String policy, String selector, boolean allowsMixedBackends) {
        apply(name, policy, selector, allowsMixedBackends);
        product.awaitAddress(NAMESPACE, name, IP);
    }

    private void apply(String name, String policy, String selector, boolean allowsMixedBackends) {
        String manifest = """
                apiVersion: v1
                kind: Service
                metadata:
                  name: %s
                  annotations:
                    metallb.io/allow-shared-ip: dns
                    metallb.io/loadBalancerIPs: %s
                    %s
                spec:
                  type: LoadBalancer
                  externalTrafficPolicy: %s
                  selector: {%s}
                  ports: [{port: 53, protocol: %s}]
                """.formatted(
                        name,
                        IP,
                        allowsMixedBackends ? "metallb.io/allow-mixed-backends: 'true'" : "",
                        policy,
                        selector,
                        name.equals("dns-a") ? "TCP" : "UDP");
        lab.apiServer().manifests().applyText(manifest, NAMESPACE, Map.of());
    }

    private String home(String name) {
        return product.service(NAMESPACE, name).getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("metallb.io/Home"))
                .map(Condition::getMessage)
                .findFirst()
                .orElse("");
    }

    private void assertStaysOn(LabNode node) {
        assertFalse(
                Await.until(Duration.ofSeconds(2), () -> !Set.of(node).containsAll(product.replyingNodes(IP))),
                () -> ProductFixture.log(product.speaker(node)));
        product.awaitAnnouncedBy(IP, node, "eth0");
    }

    private void awaitWhy(String name, String... parts) {
        String path = "/why?service=" + NAMESPACE + "/" + name;
        assertTrue(
                Await.until(
                        TIMEOUT,
                        () -> List.of(parts).stream().allMatch(ProductFixture.statusPage(lab, path)::contains)),
                () -> ProductFixture.statusPage(lab, path));
    }
}
