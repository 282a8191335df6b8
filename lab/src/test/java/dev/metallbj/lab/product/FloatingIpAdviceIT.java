package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import dev.metallbj.text.AddressAdvice;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Follows the fix for a Service whose IP is also a node's floating IP, and checks that both are then reachable. */
@NeedsLab
class FloatingIpAdviceIT {
    private static final String FLOATING_IP = "192.0.2.160";
    private static final String FREE_IP = "192.0.2.161";

    private static final String OBJECTS = """
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: default, annotations: {metallb.io/loadBalancerIPs: FIRST}}
            spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: lan, namespace: metallb-system}
            spec: {addresses: [FIRST-192.0.2.175]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: lan, namespace: metallb-system}
            """;

    @Test
    void theFixChangesTheRequestAndThePoolButNotTheNode() {
        try (ProductFixture product =
                ProductFixture.start(Lab.withSharedApiServer().nodes(2))) {
            Lab lab = product.lab();
            LabNode controlPlane = lab.nodes().get(0);
            LabNode worker = lab.nodes().get(1);
            controlPlane.host().namespace().ip("addr", "add", FLOATING_IP + "/32", "dev", "eth0");
            product.awaitMembers(2);
            lab.apiServer().manifests().applyText(OBJECTS, "default", Map.of("FIRST", FLOATING_IP));
            lab.endpoints().setReady("default", "web", List.of(worker));

            // Each fix must be complete, although a speaker truncates what it reports.
            product.awaitEvent("default", "web", "DuplicateAnswer: ");
            String events = product.events("default", "web").toString();
            assertTrue(events.contains(AddressAdvice.usedBy("that node")), events);
            assertTrue(
                    Await.until(
                            TIMEOUT,
                            () -> Stream.of(AddressAdvice.usedBy("that node"), AddressAdvice.usedBy("the node"))
                                    .allMatch(ProductFixture.statusPage(lab, "/doctor")::contains)),
                    () -> ProductFixture.statusPage(lab, "/doctor"));

            lab.apiServer().manifests().applyText(OBJECTS, "default", Map.of("FIRST", FREE_IP));
            product.awaitAnnouncedBy(FREE_IP, worker, "eth0");
            product.awaitAnnouncedBy(FLOATING_IP, controlPlane, "eth0");
            assertTrue(
                    Await.until(
                            TIMEOUT,
                            () -> !ProductFixture.statusPage(lab, "/doctor").contains(FLOATING_IP)),
                    () -> ProductFixture.statusPage(lab, "/doctor"));
        }
    }
}
