package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the allocation rules that depend on what a real API server stores about pools and namespaces. */
@Tag("api")
class SafeDefaultsIT {
    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.start();

    @Test
    void aServiceWaitsForAPoolThatWasEditedWhileTheControllerWasDown() {
        cluster.applyPool("internal", "192.0.2.0/28");
        cluster.applyPool("public", "203.0.113.0/28");
        cluster.applyPool("internal", "192.0.2.0/33");
        cluster.runController();
        cluster.create("default", "web");
        cluster.awaitEvent("default", "web", "Warning AllocationFailed", "waits for the invalid pool \"internal\"");

        cluster.applyPool("internal", "192.0.2.0/28", "192.0.2.200");
        cluster.awaitIps("default", "web", "192.0.2.0");
    }

    @Test
    void aPoolServesRequestsOnlyOnceItsSelectorsMatchTheNamespace() {
        // The last step must end before the Service loses its IP.
        cluster.useProductionTimers();
        apply("""
                {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: team},
                spec: {addresses: [192.0.2.0/28], serviceAllocation: {namespaceSelectors: [{matchLabels: {team: a}}]}}}
                """);
        cluster.runController();
        String team = cluster.createNamespace("team-a");
        cluster.create(team, "web", annotated("address-pool", "team"));
        cluster.awaitEvent(team, "web", "Warning AllocationFailed", "does not allow the namespace");

        apply("{apiVersion: v1, kind: Namespace, metadata: {name: team-a, labels: {team: a}}}");
        cluster.awaitIps(team, "web", "192.0.2.0");

        apply("{apiVersion: v1, kind: Namespace, metadata: {name: team-a, labels: {team: none}}}");
        cluster.stopController();
        cluster.runController();
        cluster.create(team, "next", annotated("address-pool", "team"));
        cluster.awaitEvent(team, "next", "Warning AllocationFailed", "does not allow the namespace");
        assertEquals(List.of("192.0.2.0"), cluster.ips(team, "web"));
    }

    private void apply(String manifest) {
        cluster.server().manifests().applyText(manifest, "metallb-system", Map.of());
    }
}
