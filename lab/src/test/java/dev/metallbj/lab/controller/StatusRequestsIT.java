package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.Config;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the requests of the status page and the plugin to a controller with a real API server. */
@Tag("api")
class StatusRequestsIT {
    private final int port = FreePorts.next();

    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.start();

    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void closeClient() {
        http.shutdownNow();
    }

    /** No speaker runs, which becomes an error only after the grace period. */
    @Test
    void commandsThatWaitForAGracePeriodDoNotDelayThePage() {
        cluster.applyPool("green", "192.0.2.0/24");
        cluster.server().manifests().applyText("""
                {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: all}}
                """, ControllerCluster.SYSTEM, Map.of());
        cluster.client()
                .nodes()
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("node-a")
                        .endMetadata()
                        .build())
                .create();
        cluster.runController("--status-page-port=" + port);
        cluster.create("default", "web");
        cluster.awaitIps("default", "web", "192.0.2.0");

        List<CompletableFuture<String>> commands =
                Stream.generate(() -> send("doctor")).limit(5).toList();
        Await.pause(Duration.ofSeconds(1)); // Lets the commands occupy their handlers.

        assertTrue(get("story?service=default/web").contains("192.0.2.0"));
        assertTrue(get("story?node=node-a").contains("node-a announces"));
        assertTrue(get("overview").contains("default/web"));
        assertFalse(commands.stream().anyMatch(CompletableFuture::isDone), "the page had to wait for a command");
        commands.forEach(command -> assertTrue(command.join().contains("no node has a speaker Pod"), command::join));
    }

    @Test
    void aServiceThatWaitsForTheLeaseOfACrashedControllerOnlyHasToWait() {
        cluster.applyPool("green", "192.0.2.0/24");
        cluster.server().manifests().applyText("""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: metallb-controller}
                spec: {holderIdentity: crashed, leaseDurationSeconds: 6}
                """, ControllerCluster.SYSTEM, Map.of());
        cluster.create("default", "web");
        cluster.startController("--status-page-port=" + port, "--lease-retry-period=200ms");

        await(
                "the reason and the advice",
                () -> get("story?service=default/web")
                        .matches(
                                "(?si).*takes over when the Lease expires.*wait until the controller has taken over.*"));
        cluster.awaitIps("default", "web", "192.0.2.0");
    }

    @Test
    void aDeletedWebhookSecretIsNoProblemWhileTheWebhookWorks() {
        Controller controller =
                cluster.startController("--webhook-mode=enabled", "--webhook-port=0", "--status-page-port=" + port);
        WebhookRegistration registration = new WebhookRegistration(cluster.server());
        registration.create(controller.webhookPort());
        ControllerCluster.awaitLeading(controller);
        registration.awaitValidation();

        registration.deleteSecret();
        String doctor = get("doctor");

        assertEquals(Optional.empty(), registration.secretVersion(), "the Secret was restored too early for this test");
        assertTrue(doctor.matches("(?s).*Installation +passed.*"), doctor);
    }

    @Test
    void theAdviceForAServiceOfAnotherClassRemovesTheWarning() {
        cluster.applyPool("green", "192.0.2.0/24");
        cluster.runController("--status-page-port=" + port);
        Map.of("old", "192.0.2.7", "elsewhere", "198.51.100.7").forEach((name, ip) -> {
            cluster.create(
                    "default",
                    name,
                    service -> service.editSpec()
                            .withLoadBalancerClass("example.com/lb")
                            .endSpec());
            cluster.setIps("default", name, ip);
        });
        await("the warning", () -> get("doctor").contains("default/old (192.0.2.7) has"));

        cluster.delete("default", "old");
        cluster.create("default", "old", annotated("loadBalancerIPs", "192.0.2.7"));

        cluster.awaitIps("default", "old", "192.0.2.7");
        assertFalse(get("doctor?format=json").contains("unmanaged-ip"));
    }

    /** A role that allows a watch but not its list keeps a cache from loading, as a CPU limit does for a while. */
    @Test
    void aCacheThatHasNotLoadedIsUnknown() {
        cluster.applyPool("green", "192.0.2.0/24");
        cluster.create("default", "web");
        SpeakerNodes.createNode(cluster, "node-a");
        allowLists("namespaces, services");
        Config config = Config.fromKubeconfig(cluster.server().kubeconfig().toFile());
        config.setImpersonateUsername("starting");
        Controller controller = cluster.startControllerThrough(
                Clients.connect(config, "metallb-controller"), "--status-page-port=" + port);

        String overview = get("overview");
        assertTrue(overview.contains("\"headline\":\"Status unknown"), overview);
        assertFalse(overview.contains("\"level\":\"error\""), overview);
        assertTrue(overview.contains("\"incomplete\":[\"services\",\"nodes\",\"speaker_pods\""), overview);
        assertTrue(get("story?service=default/web").contains("has not loaded the Services and pools"));
        CompletableFuture<String> pools = send("pools");

        allowLists("namespaces, services, ipaddresspools");
        ControllerCluster.await(
                "ready", () -> controller.health().readinessFailures().isEmpty());
        assertTrue(get("story?node=node-a").contains("has not loaded the Nodes"));

        allowLists("'*'");
        assertTrue(pools.join().contains("green"), pools::join);
        await("all caches", () -> get("overview").contains("\"incomplete\":[]"));
        assertTrue(get("story?node=node-a").contains("node-a announces 0 IPs"));
    }

    private void allowLists(String resources) {
        cluster.server().manifests().applyText("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: starting}
                rules:
                - {apiGroups: ["*"], resources: ["*"], verbs: [get, watch, create, update, patch]}
                - {apiGroups: ["*"], resources: [%s], verbs: [list]}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: starting}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: starting}
                subjects: [{kind: User, name: starting, apiGroup: rbac.authorization.k8s.io}]
                """.formatted(resources), ControllerCluster.SYSTEM, Map.of());
    }

    private String get(String path) {
        return send(path).join();
    }

    private CompletableFuture<String> send(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
                .timeout(Duration.ofSeconds(20))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
    }
}
