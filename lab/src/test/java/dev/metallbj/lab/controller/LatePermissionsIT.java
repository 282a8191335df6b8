package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the controller with only the permissions that it cannot do without, and grants the others later. */
@Tag("api")
class LatePermissionsIT {
    private static final String ACCOUNT = "system:serviceaccount:metallb-system:metallb-controller";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final String DOCTOR_ADVICE = "install the RBAC roles of this version";

    private static final List<String> WARNINGS = List.of(
            "is not allowed to watch nodes",
            "is not allowed to watch pods",
            "is not allowed to watch l2advertisements",
            "is not allowed to watch endpointslices",
            "cannot check for conflicting controllers in this namespace",
            "BGPPeers cannot be read or written as v1beta1",
            "the gossip key Secret will be deleted");

    private static final String OBJECTS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: minimal}
            rules:
            - {apiGroups: [""], resources: [services, services/status, namespaces, events], verbs: ["*"]}
            - {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create]}
            - {apiGroups: [metallb.io], resources: [ipaddresspools, configurationstates, "*/status"], verbs: ["*"]}
            - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list]}
            - {apiGroups: [coordination.k8s.io, admissionregistration.k8s.io], resources: ["*"], verbs: ["*"]}
            ---
            apiVersion: v1
            kind: Secret
            metadata:
              name: gossip
              ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: controller, uid: a}]
            stringData: {secretkey: earlier}
            ---
            apiVersion: v1
            kind: Node
            metadata: {name: node-a}
            """;

    private static final String BINDING = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: controller-%1$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %1$s}
            subjects: [{kind: ServiceAccount, name: metallb-controller, namespace: metallb-system}]
            """;

    private final int metricsPort = FreePorts.next();
    private final int page = FreePorts.next();

    @Test
    void eachPermissionIsLoggedOnceAndTakesEffectWithinAMinute(@TempDir Path directory) throws IOException {
        try (LocalApiServer server = LocalApiServer.builder().user(ACCOUNT).startOnLoopback()) {
            server.manifests().installCrds(ProjectFiles.get("crds/manifests"));
            server.manifests().createNamespace(SYSTEM);
            server.manifests().applyText(OBJECTS + "---\n" + BINDING.formatted("minimal"), SYSTEM, Map.of());
            int webhookPort = FreePorts.next();
            WebhookRegistration registration = new WebhookRegistration(server);
            registration.create(webhookPort);
            try (ControllerProcess controller = ControllerProcess.start(
                    server.kubeconfig(ACCOUNT),
                    directory.resolve("controller.log"),
                    "--namespace=" + SYSTEM,
                    "--port=" + metricsPort,
                    "--health-probe-port=0",
                    "--status-page-port=" + page,
                    "--webhook-port=" + webhookPort,
                    "--ml-secret-name=gossip")) {
                controller.awaitStart();
                await(controller, () -> {
                    get(metricsPort, "/metrics"); // A scrape starts the watch of EndpointSlices.
                    return WARNINGS.stream().allMatch(controller.log()::contains);
                });
                await(controller, () -> get("/doctor").contains("watch nodes at the cluster scope"));
                assertTrue(get("/doctor").contains(DOCTOR_ADVICE));
                Await.pause(Duration.ofSeconds(4)); // The watches' permissions are denied a few more times.
                assertFalse(get("/doctor").contains("list endpointslices"), "a granted permission is reported");

                server.manifests().applyText(BINDING.formatted("cluster-admin"), SYSTEM, Map.of());

                // The requests keep the watches of the diagnosis open, so that it does not start again.
                await(
                        controller,
                        () -> !get("/doctor").contains(DOCTOR_ADVICE)
                                && get("/nodes").contains("node-a")
                                && controller.log().contains("updated the CA bundle of the BGPPeer conversion webhook")
                                && hasNoOwner(server));
                for (String warning : WARNINGS) {
                    assertEquals(
                            1,
                            controller
                                    .log()
                                    .lines()
                                    .filter(line -> line.contains(warning))
                                    .count(),
                            warning);
                }
            }
        }
    }

    private static boolean hasNoOwner(LocalApiServer server) {
        return server.client()
                .secrets()
                .inNamespace(SYSTEM)
                .withName("gossip")
                .require()
                .getMetadata()
                .getOwnerReferences()
                .isEmpty();
    }

    private void await(ControllerProcess controller, BooleanSupplier condition) {
        assertTrue(Await.every(POLL_INTERVAL, TIMEOUT, condition), () -> controller.log() + get("/doctor"));
    }

    private String get(String path) {
        return get(page, path);
    }

    private static String get(int port, String path) {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
