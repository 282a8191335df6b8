package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks {@code lab/manifests/envoy-gateway}: one floating IP with a load balancer class, next to a second controller.
 */
@NeedsLab
class LoadBalancerClassIT {
    private static final String OPERATOR = "metallb-system";
    private static final String GATEWAYS = "envoy-gateway-system";
    private static final String GATEWAY = "envoy-envoy-gateway-system-eg";
    private static final String IP = "203.0.113.10";

    /** Also checks that both components wait for an API server that is down when they start. */
    @Test
    void onlyServicesOfTheClassAreTouched() {
        Lab.Builder builder = Lab.withSharedApiServer().nodes(2).interfaces("ens3", "ens4");
        try (ProductFixture product = ProductFixture.startWithoutApiServer(
                builder, LoadBalancerClassIT::assertWaiting, "--lb-class=metallb")) {
            product.lab().apiServer().manifests().createNamespace(GATEWAYS);
            checkClass(product);
        }
    }

    /** Asserts that the components are live, which only needs the health port, but not ready. */
    private static void assertWaiting(ProductFixture product) {
        List<ComponentProcess> components = Stream.concat(
                        Stream.of(product.controller()),
                        product.lab().nodes().stream().map(product::speaker))
                .toList();
        for (ComponentProcess component : components) {
            assertTrue(Await.until(TIMEOUT, component::isHealthy), () -> ProductFixture.log(component));
            assertFalse(component.isReady(), () -> ProductFixture.log(component));
        }
    }

    private static void checkClass(ProductFixture product) {
        product.apply(GATEWAYS, "envoy-gateway/service-other-controller.yaml");
        writeStatusAsAnotherController(product);
        GenericKubernetesResource before = otherControllersService(product);

        product.apply(OPERATOR, "envoy-gateway/ipaddresspool.yaml");
        product.apply(OPERATOR, "envoy-gateway/l2advertisement.yaml");
        product.apply(GATEWAYS, "envoy-gateway/service.yaml");
        product.awaitAddress(GATEWAYS, GATEWAY, IP);
        product.serveEverywhere(GATEWAYS, GATEWAY);
        // ens4 is on the same segment and must not reply.
        product.awaitAnnouncedBy(
                IP, ProductFixture.electionWinner(IP, product.lab().nodes()), "ens3");

        assertEquals(before, otherControllersService(product));
        assertEquals(List.of(), product.events(GATEWAYS, "someone-elses"));
    }

    private static void writeStatusAsAnotherController(ProductFixture product) {
        product.lab()
                .kubernetes()
                .services()
                .inNamespace(GATEWAYS)
                .withName("someone-elses")
                .editStatus(service -> {
                    var ingress = new LoadBalancerIngress();
                    ingress.setIp("192.0.2.77");
                    service.getStatus().getLoadBalancer().setIngress(List.of(ingress));
                    return service;
                });
    }

    private static GenericKubernetesResource otherControllersService(ProductFixture product) {
        return product.lab()
                .kubernetes()
                .genericKubernetesResources("v1", "Service")
                .inNamespace(GATEWAYS)
                .withName("someone-elses")
                .require();
    }
}
