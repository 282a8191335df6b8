package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.apiserver.StoreCopy;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Restores an etcd snapshot while the controller and speakers run. The resourceVersions then are lower than those that
 * the components have seen, so their watches get no events until the versions catch up.
 */
@NeedsLab
@Tag("slow")
class EtcdRestoreIT {
    private static final String OPERATOR = "metallb";

    /** More changes than the API server makes during its own startup. */
    private static final int LOST_CHANGES = 600;

    private static final String STALE_CACHE = "metallb_k8s_client_cache_stale_bool";

    @Test
    void servicesInTheSnapshotAreAnnouncedAndOtherIpsAreReleased() {
        try (ProductFixture product =
                ProductFixture.start(Lab.builder().nodes(2).namespace(OPERATOR))) {
            Lab lab = product.lab();
            product.apply(OPERATOR, "home-cluster/ipaddresspool.yaml");
            product.apply(OPERATOR, "home-cluster/l2advertisement-minimal.yaml");
            String kept = serve(product, "kept");

            lab.apiServer().stop();
            StoreCopy snapshot = lab.apiServer().copyStore();
            lab.apiServer().start();
            String late = serve(product, "late");
            for (int i = 0; i < LOST_CHANGES; i++) {
                change(lab.kubernetes(), i);
            }
            long before = lab.apiServer().resourceVersion();

            // On a busy machine, the restart for the snapshot also makes the caches stale.
            awaitCurrentCaches(product);
            Map<ComponentProcess, Integer> earlierLines = new HashMap<>();
            product.speakers()
                    .forEach(speaker -> earlierLines.put(speaker, speaker.log().size()));
            lab.apiServer().stop();
            lab.apiServer().restoreStore(snapshot);
            earlierLines.forEach((speaker, from) -> {
                speaker.awaitLog(from, line -> is(line, "cachesStale"), TIMEOUT.multipliedBy(2));
                assertEquals(1, speaker.metrics().value(STALE_CACHE).orElseThrow());
                assertTrue(speaker.isReady() && speaker.isHealthy());
            });
            assertEquals(1, product.replyMacs(late).size(), "speakers announce from their stale caches");
            lab.apiServer().start();
            long restored = lab.apiServer().resourceVersion();

            product.awaitNoReply(late);
            String after = serve(product, "after");
            assertEquals(late, after, "the address is free again");
            product.awaitAnnouncer(kept, lab.nodes());
            assertTrue(lab.apiServer().resourceVersion() < before, "otherwise nothing was tested: " + restored);
            product.speakers().forEach(speaker -> speaker.awaitLog(line -> is(line, "storeWentBack"), TIMEOUT));
            awaitCurrentCaches(product);
            LogLine missed = product.controller().awaitLog(line -> is(line, "servicesMissed"), TIMEOUT);
            assertEquals("1", missed.field("count"), missed.toString());
        }
    }

    private static void awaitCurrentCaches(ProductFixture product) {
        for (ComponentProcess speaker : product.speakers()) {
            assertTrue(Await.until(
                    TIMEOUT, () -> speaker.metrics().value(STALE_CACHE).orElseThrow() == 0));
        }
    }

    private static boolean is(LogLine line, String event) {
        return line.event().equals(event);
    }

    /** Creates a Service with an endpoint on each node, and waits until it is announced. */
    private static String serve(ProductFixture product, String name) {
        product.lab()
                .kubernetes()
                .resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build())
                .create();
        product.serveEverywhere("default", name);
        String address = product.awaitAddress("default", name);
        product.awaitAnnouncer(address, product.lab().nodes());
        return address;
    }

    private static void change(KubernetesClient client, int number) {
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("changed")
                        .endMetadata()
                        .addToData("number", Integer.toString(number))
                        .build())
                .serverSideApply();
    }
}
