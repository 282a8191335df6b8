package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.lab.apiserver.ThrottledLists;
import dev.metallbj.lab.chart.DocumentedCommands;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a failed list does not start allocation while a Service depends on an AddressPool. */
@Tag("api")
class FailedListsIT {
    private static final String USER = "controller";
    private static final String PODS = "/api/v1/namespaces/" + SYSTEM + "/pods";
    private static final String POOLS = "/apis/metallb.io/v1beta1/namespaces/" + SYSTEM + "/addresspools";

    /** The time for about 10 polls of {@link ConflictCheckFixture}. */
    private static final Duration OBSERVATION = Duration.ofSeconds(1);

    private static final String CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: addresspools.metallb.io}
            spec:
              group: metallb.io
              scope: Namespaced
              names: {kind: AddressPool, plural: addresspools}
              conversion: %s
              versions:
              - name: v1alpha1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
              - name: v1beta1
                served: true
                storage: false
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    @AutoClose
    private static ControllerCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ControllerCluster.startDedicated();
        apply(CRD.formatted("{strategy: None}"));
        apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: controller}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: User, name: controller, apiGroup: rbac.authorization.k8s.io}]
                """);
        cluster.create("default", "web");
        cluster.setIps("default", "web", "203.0.113.5");
        ControllerCluster.await(
                "AddressPools are served", () -> cluster.client().supports("metallb.io/v1alpha1", "AddressPool"));
    }

    @AfterEach
    void deleteAddressPools() {
        cluster.client()
                .genericKubernetesResources("metallb.io/v1alpha1", "AddressPool")
                .inNamespace(SYSTEM)
                .delete();
    }

    @ParameterizedTest
    @ValueSource(strings = {PODS, POOLS})
    void aThrottledListIsRepeated(String path) {
        ThrottledLists throttled = new ThrottledLists(cluster.server(), USER, path);
        try (ConflictCheckFixture check = new ConflictCheckFixture(cluster.server(), Optional.of(USER))) {
            try (throttled) {
                assertDoesNotAllocate(check);
            }
            check.awaitNotifications("begun");
        }
    }

    @Test
    @Tag("slow")
    void theProtectionRemainsIfPodsCanNeverBeListed() {
        createAddressPool("unchecked");
        try (var _ = new ThrottledLists(cluster.server(), USER, PODS);
                ConflictCheckFixture check = new ConflictCheckFixture(cluster.server(), Optional.of(USER))) {
            cluster.awaitEvent(SYSTEM, "unchecked", "the controller assigns no IPs");
            assertEquals(List.of(), check.notifications());
            deleteAddressPools();
            check.awaitNotifications("begun");
        }
    }

    /** MetalLB's controller served this webhook, and the pool is stored in a version that needs it. */
    @Test
    void aMissingConversionWebhookBlocksAllocationUntilThePoolIsReplaced(@TempDir Path directory) {
        createAddressPool("unconverted");
        apply(CRD.formatted("""
                {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: gone, namespace: default}}}}"""));
        ControllerCluster.await("the list fails", () -> !canListAddressPools());
        try (ConflictCheckFixture check = new ConflictCheckFixture(cluster.server(), Optional.of(USER))) {
            assertDoesNotAllocate(check);

            new DocumentedCommands(cluster.server().kubeconfig(), directory, "").run("read old pools", 3);
            cluster.awaitEvent(SYSTEM, "unconverted", "the controller assigns no IPs");
            assertEquals(List.of(), check.notifications());
            deleteAddressPools();
            check.awaitNotifications("begun");
        }
    }

    private static boolean canListAddressPools() {
        try {
            return cluster.client().raw(POOLS + "?limit=1") != null;
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    private static void assertDoesNotAllocate(ConflictCheckFixture check) {
        assertFalse(Await.until(OBSERVATION, () -> !check.notifications().isEmpty()), "allocation has started");
    }

    private static void createAddressPool(String name) {
        apply("""
                apiVersion: metallb.io/v1alpha1
                kind: AddressPool
                metadata: {name: %s}
                spec: {protocol: layer2, addresses: [203.0.113.0/28]}
                """.formatted(name));
    }

    private static void apply(String yaml) {
        cluster.server().manifests().applyText(yaml, SYSTEM, Map.of());
    }
}
