package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a conflicting controller is reported with a suggested fix, and causes no endless rewrites. */
@Tag("api")
class ConflictingControllerIT {
    private static final String OWN_DEPLOYMENT = "metallb-controller";

    private static final String METALLB =
            "{name: controller, image: \"quay.io/metallb/controller:v0.15.2\", args: [--port=7472]}";

    @AutoClose
    private static ControllerCluster cluster;

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
        cluster.shortenTimers(Duration.ofSeconds(5));
    }

    @AfterEach
    void removeControllers() {
        cluster.stopController();
        cluster.client().pods().inNamespace(SYSTEM).withGracePeriod(0).delete();
        cluster.client().apps().deployments().inNamespace(SYSTEM).delete();
    }

    @Test
    void aLeftoverMetalLbDeploymentIsReported() {
        deployment(OWN_DEPLOYMENT, "example.com/ours:0.1.0", "");
        deployment("controller", "quay.io/metallb/controller:v0.15.2", "");
        deployment("classy", "quay.io/metallb/controller:v0.15.2", "--lb-class=other");
        cluster.runController("--deployment=" + OWN_DEPLOYMENT);
        cluster.awaitEvent(
                SYSTEM,
                "controller",
                "Warning AnotherController",
                "MetalLB v0.15.2",
                "kubectl -n metallb-system scale deployment/controller --replicas=0");
        assertEquals(List.of(), cluster.events(SYSTEM, OWN_DEPLOYMENT), "the controller does not conflict with itself");
        assertEquals(List.of(), cluster.events(SYSTEM, "classy"), "a controller with another class does not conflict");
    }

    /** Meanwhile, readiness, the webhook and the inline objects must work, because {@code helm --wait} needs them. */
    @Test
    void noIpIsAssignedUntilMetalLbsLastControllerPodTerminates() throws Exception {
        String shop = cluster.createNamespace("waiting");
        deployment("left", "quay.io/metallb/controller:v0.15.2", "");
        pod("left-5d7f9-x2x4z", "5d7f9", "{app: metallb, component: controller, pod-template-hash: 5d7f9}", METALLB);
        pod(
                "other-class",
                "1",
                "{app: metallb, component: controller}",
                METALLB.replace("--port=7472", "--lb-class=x"));
        state("left-5d7f9-x2x4z", "running");
        cluster.server().manifests().applyText("""
                        apiVersion: v1
                        kind: ConfigMap
                        metadata: {name: wanted}
                        data:
                          objects.json: |
                            [{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "values"},
                              "spec": {"addresses": ["203.0.113.0/28"]}}]
                        """, SYSTEM, Map.of());

        Controller controller = cluster.startController(
                "--deployment=" + OWN_DEPLOYMENT,
                "--objects-configmap=wanted",
                "--webhook-mode=enabled",
                "--webhook-port=0");
        WebhookRegistration registration = new WebhookRegistration(cluster.server());
        registration.create(controller.webhookPort());
        await("ready", () -> controller.health().readinessFailures().isEmpty());
        registration.awaitValidation();
        KubernetesClientException rejected =
                assertThrows(KubernetesClientException.class, () -> cluster.applyPool("bad", "192.0.2.9-192.0.2.1"));
        assertTrue(String.valueOf(rejected.getMessage()).contains("192.0.2.9-192.0.2.1"), rejected::getMessage);
        registration.remove();
        String version = cluster.create(shop, "web").getMetadata().getResourceVersion();
        cluster.awaitEvent(
                SYSTEM,
                "left",
                "Warning AnotherController",
                "MetalLB v0.15.2",
                "is running in Pod left-5d7f9-x2x4z",
                "assigns no IPs",
                "kubectl -n metallb-system delete deployment/left");
        assertEquals("test", cluster.leader(), "the waiting replica holds the Lease");

        // Delete the Pod with a grace period, during which its container still runs.
        cluster.client()
                .pods()
                .inNamespace(SYSTEM)
                .withName("left-5d7f9-x2x4z")
                .withGracePeriod(60)
                .delete();
        cluster.awaitEvent(SYSTEM, "left", "The Pod is being deleted");
        assertFalse(controller.leads());
        assertEquals(version, cluster.get(shop, "web").getMetadata().getResourceVersion(), "nothing was written");

        state("left-5d7f9-x2x4z", "terminated");
        long ended = System.nanoTime();
        await("an address", () -> !cluster.ips(shop, "web").isEmpty());
        Duration took = Duration.ofNanos(System.nanoTime() - ended);
        System.out.println("IP assigned " + took.toMillis() + " ms after the other controller terminated");
        assertTrue(took.compareTo(Duration.ofSeconds(4)) < 0, took::toString);
    }

    /** Replicas that waited for each other would deadlock. */
    @Test
    void replicasOfThisProjectDoNotConflict() throws Exception {
        String document = Arrays.stream(Files.readString(ProjectFiles.get("deploy/metallb.yaml"))
                        .split("(?m)^---$"))
                .filter(one -> one.contains("\nkind: Deployment\n"))
                .findFirst()
                .orElseThrow();
        PodTemplateSpec template = cluster.client()
                .getKubernetesSerialization()
                .unmarshal(document, Deployment.class)
                .getSpec()
                .getTemplate();
        cluster.client()
                .resource(new PodBuilder()
                        .withMetadata(template.getMetadata())
                        .editMetadata()
                        .withNamespace(SYSTEM)
                        .withName("second")
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .editSpec()
                        .withNodeName("node")
                        .endSpec()
                        .build())
                .create();
        state("second", "running");
        cluster.runController();
        assertEquals(List.of(), cluster.events(SYSTEM, "second"));
    }

    @Test
    void aConflictingPodThatStartsLaterSuspendsAssignment() {
        try (ConflictCheckFixture check = new ConflictCheckFixture(cluster.server(), Optional.empty())) {
            check.awaitNotifications("begun");
            pod("later", "1", "{app: metallb, component: controller}", METALLB);
            state("later", "waiting");
            assertFalse(
                    Await.until(
                            Duration.ofSeconds(1), () -> check.notifications().size() > 1),
                    "a Pod that has not started does not conflict");
            state("later", "running");
            check.awaitNotifications("begun", "ended");
            cluster.client()
                    .pods()
                    .inNamespace(SYSTEM)
                    .withName("later")
                    .withGracePeriod(0)
                    .delete();
            check.awaitNotifications("begun", "ended", "begun");
            // Closing the fixture discards the Events that are still queued.
            cluster.awaitEvent(SYSTEM, "later", "AnotherController");
        }
        assertTrue(
                cluster.events(SYSTEM, "later").toString().contains("kubectl -n metallb-system delete pod/later"),
                () -> cluster.events(SYSTEM, "later").toString());
    }

    /** The roles of version 0.1.0 do not allow listing Pods. */
    @Test
    void withoutPodPermissionsItProceedsAndWarnsAboutDeployments() {
        pod("unseen", "1", "{app: metallb, component: controller}", METALLB);
        state("unseen", "running");
        deployment("seen", "quay.io/metallb/controller:v0.14.9", "");
        cluster.server().manifests().applyText("""
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: Role
                        metadata: {name: old}
                        rules:
                        - {apiGroups: [apps], resources: [deployments], verbs: [list]}
                        - {apiGroups: [""], resources: [events], verbs: [create, patch]}
                        ---
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: RoleBinding
                        metadata: {name: old}
                        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: old}
                        subjects: [{kind: User, name: old, apiGroup: rbac.authorization.k8s.io}]
                        """, SYSTEM, Map.of());
        try (ConflictCheckFixture check = new ConflictCheckFixture(cluster.server(), Optional.of("old"))) {
            check.awaitNotifications("begun");
            cluster.awaitEvent(
                    SYSTEM,
                    "seen",
                    "the two controllers will overwrite each other's changes",
                    "scale deployment/seen --replicas=0");
        }
    }

    @Test
    void twoInstallationsWithTheSameClassStopOverwritingEachOther() throws InterruptedException {
        String there = cluster.createNamespace("elsewhere");
        String shop = cluster.createNamespace("shop");
        cluster.applyPool("here", "192.0.2.0/28");
        cluster.server().manifests().applyText("""
                        apiVersion: metallb.io/v1beta1
                        kind: IPAddressPool
                        metadata: {name: there}
                        spec: {addresses: [198.51.100.0/28]}
                        """, there, Map.of());
        cluster.runController();
        cluster.create(shop, "web");
        await("has an address", () -> !cluster.ips(shop, "web").isEmpty());
        Controller other = cluster.startReplica("other", cluster.server().url(), "--namespace=" + there);
        try {
            // At first, each controller keeps the IP from the unknown pool, in case that pool is recreated.
            Await.until(
                    Duration.ofSeconds(30),
                    () -> cluster.events(shop, "web").toString().contains("AnotherController"));
            cluster.awaitEvent(
                    shop,
                    "web",
                    "Warning AnotherController",
                    "\"here\"",
                    "\"there\"",
                    "Two installations",
                    "--lb-class");
            // Give the second controller time to detect the conflict too.
            Thread.sleep(1_000);
            String version = cluster.get(shop, "web").getMetadata().getResourceVersion();
            Thread.sleep(2_000);
            assertEquals(
                    version,
                    cluster.get(shop, "web").getMetadata().getResourceVersion(),
                    "the Service is no longer rewritten");
            cluster.create(shop, "later");
            await("another Service has an IP", () -> !cluster.ips(shop, "later").isEmpty());
            assertTrue(
                    cluster.events(shop, "web").stream()
                                    .filter(event -> event.contains("AnotherController"))
                                    .count()
                            <= 2,
                    () -> cluster.events(shop, "web").toString());
        } finally {
            other.close();
        }
    }

    private static void deployment(String name, String image, String argument) {
        cluster.server()
                .manifests()
                .applyText("""
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: %1$s}
                        spec:
                          selector: {matchLabels: {app: metallb, component: controller, name: %1$s}}
                          template:
                            metadata: {labels: {app: metallb, component: controller, name: %1$s}}
                            spec: {containers: [{name: controller, image: "%2$s", args: [--port=7472%3$s]}]}
                        """.formatted(name, image, argument.isEmpty() ? "" : ", " + argument), SYSTEM, Map.of());
    }

    /** Creates a Pod on a node that has no kubelet. */
    private static void pod(String name, String hash, String labels, String container) {
        cluster.server().manifests().applyText("""
                        apiVersion: v1
                        kind: Pod
                        metadata:
                          name: %1$s
                          labels: %3$s
                          ownerReferences:
                          - {apiVersion: apps/v1, kind: ReplicaSet, name: left-%2$s, uid: 0e8a3c8e-0000-4000-8000-000000000000}
                        spec: {nodeName: node, containers: [%4$s]}
                        """.formatted(name, hash, labels, container), SYSTEM, Map.of());
    }

    /** Writes the container state that a kubelet would report. */
    private static void state(String pod, String state) {
        cluster.client()
                .pods()
                .inNamespace(SYSTEM)
                .withName(pod)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"phase": "%s", "containerStatuses": [{"name": "controller", "image": "", "imageID": "", "ready": false,
                          "restartCount": 0, "state": {"%s": {%s}}}]}}
                        """.formatted(
                                state.equals("waiting") ? "Pending" : "Running",
                                state,
                                state.equals("terminated") ? "\"exitCode\": 0" : ""));
    }
}
