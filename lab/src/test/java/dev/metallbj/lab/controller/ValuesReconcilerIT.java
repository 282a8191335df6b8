package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.Controller;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the ConfigMap of the chart values from before its creation until after it is replaced. */
@Tag("api")
class ValuesReconcilerIT {

    @Test
    void aMissingConfigMapIsReportedAndAReplacedOneIsApplied() {
        try (ControllerCluster cluster = ControllerCluster.start()) {
            Controller controller = cluster.startController("--objects-configmap=values");
            await(
                    "the readiness probe names the missing ConfigMap",
                    () -> controller
                            .health()
                            .readinessFailures()
                            .toString()
                            .contains("ConfigMap values: it does not exist"));

            applyValues(cluster, "first");
            await(
                    "the controller is ready",
                    () -> controller.health().readinessFailures().isEmpty());
            assertEquals(List.of("first"), pools(cluster));

            // Some of these deletions arrive during a reconciliation, and must not hide the creation that follows.
            for (String pool : List.of("second", "third", "fourth", "last")) {
                cluster.client()
                        .configMaps()
                        .inNamespace(SYSTEM)
                        .withName("values")
                        .delete();
                applyValues(cluster, pool);
            }
            await("only the last pool remains", () -> pools(cluster).equals(List.of("last")));
            assertEquals(List.of(), controller.health().readinessFailures());
        }
    }

    private static void applyValues(ControllerCluster cluster, String pool) {
        cluster.server().manifests().applyText("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: values}
                data:
                  objects.json: |
                    [{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "%s"},
                      "spec": {"addresses": ["203.0.113.0/28"]}}]
                """.formatted(pool), SYSTEM, Map.of());
    }

    private static List<String> pools(ControllerCluster cluster) {
        return cluster
                .client()
                .genericKubernetesResources("metallb.io/v1beta1", "IPAddressPool")
                .inNamespace(SYSTEM)
                .list()
                .getItems()
                .stream()
                .map(pool -> pool.getMetadata().getName())
                .toList();
    }
}
