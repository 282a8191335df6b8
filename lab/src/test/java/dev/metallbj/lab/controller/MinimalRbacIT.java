package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import io.fabric8.kubernetes.api.model.Service;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the controller with roles that lack its optional permissions, as users with {@code rbac.create=false} may have.
 * It must assign IPs and log each missing permission once.
 */
@Tag("api")
@Tag("slow")
class MinimalRbacIT {
    private static final String ACCOUNT = "system:serviceaccount:metallb-system:metallb-controller";

    /** Long enough for several retries of a failed watch, which are at most 8 s apart. */
    private static final Duration RETRY_WINDOW = Duration.ofSeconds(20);

    /** Only the required permissions, without those for webhooks and gossip. */
    private static final String ROLES = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: "metallb:controller"}
            rules:
            - {apiGroups: [""], resources: [services, namespaces], verbs: [list, watch]}
            - {apiGroups: [""], resources: [services/status], verbs: [patch]}
            - {apiGroups: [""], resources: [events], verbs: [create, patch]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: "metallb:controller"}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "metallb:controller"}
            subjects: [{kind: ServiceAccount, name: metallb-controller, namespace: metallb-system}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: metallb-controller}
            rules:
            - {apiGroups: [metallb.io], resources: [ipaddresspools], verbs: [list, watch]}
            - {apiGroups: [metallb.io], resources: [l2advertisements], verbs: [list]}
            - {apiGroups: [metallb.io], resources: [ipaddresspools/status], verbs: [patch]}
            - {apiGroups: [metallb.io], resources: [configurationstates], verbs: [list, watch, create]}
            - {apiGroups: [metallb.io], resources: [configurationstates/status], verbs: [patch]}
            - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, patch]}
            - {apiGroups: [apps], resources: [deployments], verbs: [list]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: metallb-controller}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: metallb-controller}
            subjects: [{kind: ServiceAccount, name: metallb-controller, namespace: metallb-system}]
            """;

    @TempDir
    Path directory = Path.of("");

    @Test
    void assignsIpsWithoutHomeNodes() throws Exception {
        int page = FreePorts.next();
        try (LocalApiServer server = LocalApiServer.builder().user(ACCOUNT).startOnLoopback()) {
            server.manifests().installCrds(ProjectFiles.get("crds/manifests"));
            server.manifests().createNamespace(SYSTEM);
            server.manifests().applyText(ROLES, SYSTEM, Map.of());
            server.manifests().applyText("""
                    apiVersion: metallb.io/v1beta1
                    kind: IPAddressPool
                    metadata: {name: green}
                    spec: {addresses: [192.0.2.0/24]}
                    ---
                    apiVersion: metallb.io/v1beta1
                    kind: L2Advertisement
                    metadata: {name: all}
                    ---
                    apiVersion: v1
                    kind: Service
                    metadata: {name: web, namespace: default}
                    spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
                    """, SYSTEM, Map.of());
            try (ControllerProcess controller = ControllerProcess.start(
                    server.kubeconfig(ACCOUNT),
                    directory.resolve("controller.log"),
                    "--namespace=" + SYSTEM,
                    "--port=0",
                    "--health-probe-port=0",
                    "--status-page-port=" + page,
                    "--webhook-mode=disabled")) {
                controller.awaitStart();
                assertTrue(
                        Await.until(
                                Duration.ofSeconds(10),
                                () -> !ServiceAddresses.of(web(server)).isEmpty()),
                        controller::log);
                assertStatusPageListsMissingPermissions(page);
                assertEquals(null, web(server).getMetadata().getAnnotations().get("metallb.io/home"));
                Thread.sleep(RETRY_WINDOW);
                for (String missing : List.of("nodes", "pods", "l2advertisements.metallb.io")) {
                    assertEquals(
                            1,
                            controller
                                    .log()
                                    .lines()
                                    .filter(line -> line.contains("is not allowed to watch " + missing))
                                    .count(),
                            () -> missing + ":\n" + controller.log());
                }
                assertFalse(controller.log().contains("\"level\":\"error\""), controller::log);
            }
        }
    }

    private static void assertStatusPageListsMissingPermissions(int port) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + port + "/status");
        try (HttpClient http = HttpClient.newHttpClient()) {
            String text = http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
            assertTrue(text.startsWith("1 IP assigned, announcements unknown"), text);
            for (String missing : List.of(
                    "nodes at the cluster scope",
                    "servicel2statuses.metallb.io in the namespace",
                    "events at the cluster scope")) {
                assertTrue(text.contains("watch " + missing), () -> missing + ":\n" + text);
            }
            assertTrue(text.contains("install the RBAC roles of this version"), text);
        }
    }

    private static Service web(LocalApiServer server) {
        return server.client().services().inNamespace("default").withName("web").get();
    }
}
