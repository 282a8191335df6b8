package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests startup without CRDs or RBAC roles. The controller must log what is missing, keep running, and become ready
 * once it is installed.
 */
@Tag("api")
class IncompleteInstallationIT {
    /** Covers startup, the five seconds before the first warning, and a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String ACCOUNT = "system:serviceaccount:metallb-system:metallb-controller";
    private static final String NO_CRD = "the CustomResourceDefinition ipaddresspools.metallb.io is not installed";
    private static final String NO_ROLE =
            "RBAC: the service account metallb-system/metallb-controller is not allowed to list"
                    + " services at the cluster scope";

    @TempDir
    Path directory = Path.of("");

    @Test
    void missingCrdsAndRolesAreLoggedAndAwaited() throws Exception {
        try (LocalApiServer server = LocalApiServer.builder().user(ACCOUNT).startOnLoopback()) {
            server.manifests().createNamespace(SYSTEM);
            int firstPort = FreePorts.next();
            int secondPort = FreePorts.next();
            try (ControllerProcess withoutCrds = run(server.kubeconfig(), "undefined.log", firstPort);
                    ControllerProcess withoutRoles = run(
                            Files.copy(server.kubeconfig(ACCOUNT), directory.resolve("kubeconfig")),
                            "unbound.log",
                            secondPort);
                    KubernetesClient client = Clients.connect(
                            Config.fromKubeconfig(server.kubeconfig().toFile()), "metallb-test");
                    Informers informers = new Informers(client)) {
                // These are the informers that the speaker uses.
                ObjectCache<IPAddressPool> pools =
                        informers.add(Selection.in(SYSTEM, IPAddressPool.class), change -> {});
                informers.start();
                await(withoutCrds, () -> withoutCrds.log().contains(NO_CRD));
                await(withoutRoles, () -> withoutRoles.log().contains(NO_ROLE));
                assertTrue(
                        withoutRoles.log().contains("kubectl auth can-i list services -A --as=" + ACCOUNT),
                        withoutRoles::log);
                assertTrue(withoutCrds.log().contains("crds/manifests"), withoutCrds::log);
                // The warning is logged once a minute.
                assertTrue(lines(withoutCrds, "\"event\":\"waiting\"") <= 2, withoutCrds::log);
                assertFalse(isReady(firstPort) || isReady(secondPort));
                assertFalse(pools.synced());
                assertErrorMessages(client, server);

                server.manifests().installCrds(ProjectFiles.get("crds/manifests"));
                bind(server.client());
                await(withoutCrds, () -> isReady(firstPort));
                await(withoutRoles, () -> isReady(secondPort));
                await(withoutCrds, pools::synced);
            }
        }
    }

    private static void assertErrorMessages(KubernetesClient client, LocalApiServer server) {
        KubernetesClientException created = assertThrows(
                KubernetesClientException.class,
                () -> client.resource(new IPAddressPool()).inNamespace(SYSTEM).create());
        assertFalse(Causes.line(created).isEmpty());
        try (KubernetesClient unauthorized = server.newClient(ACCOUNT)) {
            KubernetesClientException forbidden = assertThrows(
                    KubernetesClientException.class,
                    () -> unauthorized
                            .secrets()
                            .inNamespace(SYSTEM)
                            .withName("metallb-webhook-cert")
                            .get());
            assertEquals(
                    "RBAC: the service account metallb-system/metallb-controller is not allowed to get secrets in the namespace"
                            + " \"metallb-system\"; bind it to a role that allows this (the chart creates all roles with"
                            + " rbac.create=true). Check: kubectl auth can-i get secrets -n metallb-system --as="
                            + ACCOUNT,
                    Causes.line(forbidden));
        }
    }

    private static void bind(KubernetesClient client) {
        client.resource(new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName("controller")
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "cluster-admin")
                        .addNewSubject("rbac.authorization.k8s.io", "User", ACCOUNT, "")
                        .build())
                .create();
    }

    private static long lines(ControllerProcess of, String text) {
        return of.log().lines().filter(line -> line.contains(text)).count();
    }

    private static boolean isReady(int port) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + "/readyz").toURL().openConnection();
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }

    private static void await(ControllerProcess controller, BooleanSupplier condition) {
        if (!Await.until(TIMEOUT, condition)) {
            fail(controller.log());
        }
        assertTrue(controller.process().isAlive(), controller::log);
    }

    private ControllerProcess run(Path kubeconfig, String log, int healthPort) throws IOException {
        return ControllerProcess.start(
                kubeconfig,
                directory.resolve(log),
                "--namespace=" + SYSTEM,
                "--port=0",
                "--health-probe-port=" + healthPort,
                "--webhook-mode=disabled");
    }
}
