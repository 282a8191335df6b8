package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Starts the controller on objects that old builds stored. docs/development/releasing.md lists the formats. */
class StoredFormatIT {
    private static final String SHOP = "shop";
    private static final String HOME = "metallb.io/Home";
    private static final String HISTORY = "metallb.io/AddressHistory";

    @Test
    void servicesOfEveryFormatKeepTheirIpsHistoryAndHomeNode() throws IOException {
        try (ControllerCluster cluster = ControllerCluster.start()) {
            cluster.createNamespace(SHOP);
            for (String node : List.of("node-a", "node-b")) {
                SpeakerNodes.createNode(cluster, node);
                SpeakerNodes.createSpeakerPod(cluster, node, "0.9.0");
            }
            SpeakerNodes.advertiseAll(cluster);
            cluster.applyPool("green", "192.0.2.10-192.0.2.30");
            storeObjects(cluster);
            var secret = cluster.client()
                    .secrets()
                    .inNamespace(ControllerCluster.SYSTEM)
                    .withName("memberlist");
            Map<String, String> key = secret.require().getData();

            cluster.runController("--ml-secret-name=memberlist");

            cluster.awaitIps(SHOP, "format-2-pending", "192.0.2.23");
            cluster.awaitIps(SHOP, "format-11", "192.0.2.10");
            assertEquals(
                    "Assigned IP [\"192.0.2.10\"] from the pool \"green\"",
                    cluster.conditionMessage(SHOP, "format-11", "metallb.io/Assigned"));
            Map.of(
                            "format-2",
                            "192.0.2.22,192.0.2.12",
                            "format-6",
                            "192.0.2.26,192.0.2.16",
                            "rolled-back",
                            "192.0.2.29,192.0.2.19")
                    .forEach((name, history) -> await(
                            "the history of " + name,
                            () -> cluster.conditionMessage(SHOP, name, HISTORY).equals(history)));
            for (String name : List.of("format-3", "format-6", "rolled-back")) {
                await(
                        "the home of " + name,
                        () -> cluster.conditionMessage(SHOP, name, HOME).equals("node-b@7"));
            }
            await(
                    "the leftover conditions are removed",
                    () -> cluster.get(SHOP, "retired")
                            .getStatus()
                            .getConditions()
                            .isEmpty());
            Map.of("format-1", 21, "format-2", 22, "format-3", 24, "format-6", 26, "rolled-back", 29)
                    .forEach((name, host) -> assertEquals(List.of("192.0.2." + host), cluster.ips(SHOP, name), name));
            assertEquals(1, cluster.lease().orElseThrow().getSpec().getLeaseTransitions());
            assertEquals(key, secret.require().getData());
        }
    }

    /** The API server ignores the status of a new object, so that is written separately. */
    private static void storeObjects(ControllerCluster cluster) throws IOException {
        var client = cluster.client();
        try (InputStream in = StoredFormatIT.class.getResourceAsStream("stored-services.yaml")) {
            for (Object item : client.getKubernetesSerialization().<List<?>>unmarshal(in)) {
                client.resource((HasMetadata) item).create();
                if (!(item instanceof Service service)) {
                    continue;
                }
                client.resource(service)
                        .subresource("status")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                client.getKubernetesSerialization().asJson(Map.of("status", service.getStatus())));
            }
        }
    }
}
