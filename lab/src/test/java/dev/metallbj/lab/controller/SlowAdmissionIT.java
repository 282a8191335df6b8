package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.leader.Term;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests writes to the namespace {@code shop}, whose admission webhook never responds. */
@Tag("api")
class SlowAdmissionIT {
    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.start();

    @AutoClose
    private ServerSocket webhook;

    @BeforeEach
    void createService() throws IOException {
        webhook = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        cluster.applyPool("green", "192.0.2.0/28");
        cluster.create(cluster.createNamespace("shop"), "web");
    }

    @AfterEach
    void deleteWebhook() {
        cluster.client()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName("policy")
                .delete();
    }

    @Test
    void renewalsLetAWriteOutlastTheRenewDeadline() {
        createWebhook("Ignore", 5);
        cluster.runController("--lease-duration=6s", "--lease-renew-deadline=4s", "--lease-retry-period=500ms");

        assertEquals(List.of(), cluster.ips("shop", "web"));
        cluster.awaitIps("shop", "web", "192.0.2.0");
    }

    @Test
    void aWriteIsNotStoredAfterItsPermitHasExpired() {
        createWebhook("Ignore", 3);
        try (var client = Clients.connect(cluster.client().getConfiguration(), "test")) {
            var web = cluster.get("shop", "web");
            web.getMetadata().setLabels(Map.of("late", "true"));
            Map<String, String> before = cluster.resourceVersions();
            Term term = new Term(client, Duration.ofSeconds(1), System::nanoTime, System.nanoTime());

            var e = assertThrows(
                    KubernetesClientException.class,
                    () -> term.write(writer -> writer.resource(web).updateStatus()));

            assertTrue(Causes.isTimeout(e), Causes.line(e));
            assertFalse(Await.until(Duration.ofSeconds(3), () -> !before.equals(cluster.resourceVersions())));
        }
    }

    @Test
    void aFailingWebhookCausesAnEventAndAffectsOnlyItsNamespace() {
        createWebhook("Fail", 1);
        cluster.runController();
        cluster.awaitEvent(
                "shop", "web", "Warning StatusUpdateRejected", "failed calling webhook \"policy.example.com");

        cluster.create(cluster.createNamespace("other"), "web");
        cluster.awaitIps("other", "web", "192.0.2.1");

        deleteWebhook();
        cluster.awaitIps("shop", "web", "192.0.2.0");
        assertEquals("192.0.2.0", cluster.annotations("shop", "web").get("metallb.io/address-history"));
    }

    private void createWebhook(String failurePolicy, int seconds) {
        cluster.server()
                .manifests()
                .applyText("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: policy}
                webhooks:
                - name: policy.example.com
                  clientConfig: {url: "https://127.0.0.1:%d"}
                  failurePolicy: %s
                  timeoutSeconds: %d
                  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
                  rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [services/status]}]
                  admissionReviewVersions: [v1]
                  sideEffects: None
                """.formatted(webhook.getLocalPort(), failurePolicy, seconds), "", Map.of());
        BoundedRequests requests = new BoundedRequests(cluster.client(), Duration.ofMillis(900));
        await("the API server calls the webhook", () -> {
            try {
                requests.send(
                        client -> client.resource(cluster.get("shop", "web")).updateStatus());
                return false;
            } catch (KubernetesClientException e) {
                return true;
            }
        });
    }
}
