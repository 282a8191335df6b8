package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators, admission policies and exported manifests that manage the annotations of a Service. */
@Tag("api")
class ServiceOwnersIT {
    private static final String HOME = "metallb.io/home";
    private static final String HISTORY = "metallb.io/address-history";
    private static final String HOME_CONDITION = "metallb.io/Home";
    private static final String HISTORY_CONDITION = "metallb.io/AddressHistory";
    private static final Map<String, String> POOL_ONLY = Map.of("metallb.io/ip-allocated-from-pool", "first");

    private static ControllerCluster cluster;
    private static int number;
    private String shop = "";

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
        for (String node : List.of("a", "b")) {
            SpeakerNodes.createNode(cluster, node);
            SpeakerNodes.createSpeakerPod(cluster, node, "0.2.0");
        }
        SpeakerNodes.advertiseAll(cluster);
        cluster.applyPool("first", "198.51.100.10-198.51.100.50");
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: public}
                spec: {addresses: [203.0.113.10-203.0.113.20], autoAssign: false}
                """, SYSTEM, Map.of());
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void startController() {
        shop = cluster.createNamespace("owners-" + ++number);
        cluster.runController();
    }

    @AfterEach
    void removeAll() {
        cluster.stopController();
        cluster.client().services().inNamespace(shop).delete();
    }

    @Test
    void anOperatorThatResetsTheAnnotationsHasToDoItOnce() {
        createWeb();
        String home = home("web");
        assertEquals(home, cluster.annotations(shop, "web").get(HOME));
        cluster.setAnnotations(shop, "web", POOL_ONLY);
        Map<String, String> versions = cluster.resourceVersions();
        cluster.awaitEvent(shop, "web", "Normal AnnotationCopyStopped");
        restart();
        assertUnchanged(versions);
        assertEquals(home, home("web"));

        String other = moveWeb();
        assertTrue(home("web").startsWith(other + "@"));
        assertEquals(POOL_ONLY, cluster.annotations(shop, "web"), "the request is removed");

        cluster.changeToClusterIp(shop, "web");
        await("no home node", () -> home("web").isEmpty());
        assertEquals("198.51.100.10", cluster.conditionMessage(shop, "web", HISTORY_CONDITION));
    }

    @Test
    void anExportThatIsAppliedAgainMovesNothing() {
        createWeb();
        Map<String, String> exported = cluster.annotations(shop, "web");
        String other = moveWeb();
        cluster.setAnnotations(shop, "web", exported);
        assertUnchanged(cluster.resourceVersions());
        assertTrue(home("web").startsWith(other + "@"));
    }

    @Test
    void aCopiedHistoryGivesNoIpFromAPoolThatMustBeRequested() {
        cluster.create(shop, "filler", annotated("address-pool", "public"));
        cluster.awaitIps(shop, "filler", "203.0.113.10");
        cluster.create(shop, "shop", annotated("address-pool", "public"));
        cluster.awaitIps(shop, "shop", "203.0.113.11");
        Map<String, String> exported = cluster.annotations(shop, "shop");
        cluster.client().services().inNamespace(shop).delete();
        cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"public\"}", 0);

        Map<String, String> template = new HashMap<>(exported);
        template.remove("metallb.io/address-pool");
        cluster.create(
                shop,
                "admin",
                service -> service.editMetadata().withAnnotations(template).endMetadata());
        cluster.awaitIps(shop, "admin", "198.51.100.10");
        cluster.create(
                shop,
                "shop",
                service -> service.editMetadata().withAnnotations(exported).endMetadata());
        cluster.awaitIps(shop, "shop", "203.0.113.11");
    }

    @Test
    void theAnnotationsOfFormat5AreMigratedInOneWrite() {
        cluster.stopController();
        Map<String, String> stored = new HashMap<>(POOL_ONLY);
        stored.putAll(Map.of(HOME, "b@1", HISTORY, "198.51.100.20,198.51.100.30"));
        cluster.create(
                shop,
                "web",
                service -> service.editMetadata().withAnnotations(stored).endMetadata());
        cluster.setIps(shop, "web", "198.51.100.20");
        cluster.runController();
        await("the condition", () -> !home("web").isEmpty());
        Map<String, String> versions = cluster.resourceVersions();
        assertEquals("b@1", home("web"));
        assertEquals(stored.get(HISTORY), cluster.conditionMessage(shop, "web", HISTORY_CONDITION));
        assertEquals(stored, cluster.annotations(shop, "web"));
        assertEquals(List.of("198.51.100.20"), cluster.ips(shop, "web"));
        assertUnchanged(versions);
    }

    @Test
    void withoutCopiesAServiceHasOnlyThePoolAnnotation() {
        restart("--annotation-copies=false");
        createWeb();
        assertEquals(POOL_ONLY, cluster.annotations(shop, "web"));
    }

    @Test
    void admissionPoliciesDelayNoIpAndAreQuoted() {
        assumeTrue(cluster.server().minorVersion() >= 30, "ValidatingAdmissionPolicy needs Kubernetes 1.30");
        createWeb();
        List<GenericKubernetesResource> policy =
                cluster.server().manifests().applyText("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: owners}
                spec:
                  matchConstraints:
                    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
                    resourceRules:
                    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [services, services/status]}
                  validations:
                  - expression: "!has(object.metadata.annotations) || !object.metadata.annotations.exists(k, k in ['%s', '%s'])"
                    message: unknown annotations are not allowed
                  - expression: "object.metadata.name != 'frozen' || request.operation == 'CREATE'"
                    message: this Service is frozen
                    reason: Forbidden
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: owners}
                spec: {policyName: owners, validationActions: [Deny]}
                """.formatted(shop, HOME, HISTORY), "", Map.of());
        try {
            await("the policy is enforced", this::rejectsTheAnnotations);

            cluster.create(shop, "new");
            cluster.awaitIps(shop, "new", "198.51.100.11");
            assertEquals(POOL_ONLY, cluster.annotations(shop, "new"));
            assertFalse(home("new").isEmpty());
            cluster.awaitEvent(shop, "new", "Warning AnnotationsRejected", "unknown annotations are not allowed");

            // This Service has had the annotations since before the policy, so the controller must remove them.
            cluster.applyPool("first", "198.51.100.11-198.51.100.50");
            await("another IP", () -> !cluster.ips(shop, "web").contains("198.51.100.10"));
            assertEquals(1, cluster.ips(shop, "web").size());
            assertEquals(POOL_ONLY, cluster.annotations(shop, "web"));

            cluster.create(shop, "frozen");
            cluster.awaitEvent(shop, "frozen", "Warning StatusUpdateRejected", "this Service is frozen");
        } finally {
            policy.forEach(object -> cluster.client().resource(object).delete());
            cluster.applyPool("first", "198.51.100.10-198.51.100.50");
        }
        await("the retry succeeds", () -> !cluster.ips(shop, "frozen").isEmpty());
    }

    private boolean rejectsTheAnnotations() {
        try {
            cluster.client().resource(cluster.get(shop, "web")).dryRun().update();
            return false;
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage()).contains("unknown annotations");
        }
    }

    private void createWeb() {
        cluster.create(shop, "web");
        cluster.awaitIps(shop, "web", "198.51.100.10");
        assertFalse(home("web").isEmpty(), "the home node is written together with the IP");
    }

    /** Requests the other node as the home node, and returns its name. */
    private String moveWeb() {
        String other = home("web").startsWith("a@") ? "b" : "a";
        Map<String, String> annotations = new HashMap<>(cluster.annotations(shop, "web"));
        annotations.put(HOME, other);
        cluster.setAnnotations(shop, "web", annotations);
        await("the move", () -> home("web").startsWith(other + "@"));
        return other;
    }

    private String home(String name) {
        return cluster.conditionMessage(shop, name, HOME_CONDITION);
    }

    private static void restart(String... flags) {
        cluster.stopController();
        cluster.runController(flags);
    }

    private static void assertUnchanged(Map<String, String> versions) {
        assertFalse(
                Await.until(Duration.ofSeconds(1), () -> !versions.equals(cluster.resourceVersions())),
                "a Service was written");
    }
}
