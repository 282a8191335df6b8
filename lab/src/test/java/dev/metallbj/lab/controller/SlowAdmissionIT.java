package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.service.plan.DesiredStatus;
import dev.metallbj.controller.service.write.ApiStatusWriter;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriter.Outcome;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests writes that pass through admission webhooks that never respond. */
@Tag("api")
class SlowAdmissionIT {
    private static final String STATUS_IN_SHOP = """
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}},
            rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [services/status]}]""";

    private static final String CONTROLLER_WRITES = """
            rules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE, UPDATE],
              resources: [services/status, leases, selfsubjectaccessreviews]}]""";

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
        var registrations = cluster.client().admissionRegistration().v1();
        registrations.validatingWebhookConfigurations().withName("policy").delete();
        registrations.mutatingWebhookConfigurations().withName("policy").delete();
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

    /** The client ends this write. Only a leader whose permit is still valid may blame a webhook for that. */
    @Test
    void aStatusWriteWithoutAResponseTimesOutUnlessThePermitHasExpired() {
        createWebhook("Ignore", 10);
        try (var client = Clients.connect(cluster.client().getConfiguration(), "test")) {
            Service web = client.resources(Service.class)
                    .inNamespace("shop")
                    .withName("web")
                    .require();
            StatusChange change = assign(web, "192.0.2.0");

            // The request's deadline follows the real clock, so a stopped one ends it early with a valid permit.
            long start = System.nanoTime();
            Term valid = new Term(client, Duration.ofSeconds(1), () -> start, start);
            var timedOut = assertInstanceOf(Outcome.TimedOut.class, new ApiStatusWriter(valid).write(change));
            assertTrue(timedOut.cause().endsWith("admission webhook is a likely cause"), timedOut::cause);

            Term expiring = new Term(client, Duration.ofSeconds(1), System::nanoTime, System.nanoTime());
            assertInstanceOf(Outcome.Unreachable.class, new ApiStatusWriter(expiring).write(change));
        }
    }

    /** The API server stores no revision for a write that changes nothing, so each confirmation must differ. */
    @Test
    void aDelayedWriteIsNotStoredAfterAConfirmation() {
        try (var client = Clients.connect(cluster.client().getConfiguration(), "test")) {
            var writer =
                    new ApiStatusWriter(new Term(client, Duration.ofMinutes(1), System::nanoTime, System.nanoTime()));
            Service web = client.resources(Service.class)
                    .inNamespace("shop")
                    .withName("web")
                    .require();
            web = assertInstanceOf(Outcome.Written.class, writer.write(assign(web, "192.0.2.0")))
                    .service();
            for (int i = 0; i < 2; i++) {
                StatusChange delayed = assign(web, "192.0.2.1");
                Outcome confirmed = writer.write(StatusChange.ofConfirmation(delayed.service(), web));
                web = assertInstanceOf(Outcome.Written.class, confirmed).service();
                assertInstanceOf(Outcome.Outdated.class, writer.write(delayed));
            }
            assertEquals(List.of("192.0.2.0"), cluster.ips("shop", "web"));
        }
    }

    /** The previous leader's write for shop/web has the IP that the new leader would give to the next Service. */
    @Test
    void aLateWriteOfThePreviousLeaderGivesNoIpToTwoServices() {
        createWebhook("Ignore", 5);
        cluster.create(cluster.createNamespace("store"), "web");
        cluster.server().manifests().applyText("""
                {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: metallb-controller},
                spec: {holderIdentity: cut-off, leaseDurationSeconds: 1}}
                """, "metallb-system", Map.of());
        try (var client = Clients.connect(cluster.client().getConfiguration(), "test")) {
            Service web = client.resources(Service.class)
                    .inNamespace("shop")
                    .withName("web")
                    .require();
            var writer =
                    new ApiStatusWriter(new Term(client, Duration.ofMinutes(1), System::nanoTime, System.nanoTime()));
            var late = CompletableFuture.supplyAsync(() -> writer.write(assign(web, "192.0.2.1")));
            cluster.runController();
            cluster.awaitEvent("store", "web", "Normal AssignmentDelayed", "did not release its Lease");

            assertInstanceOf(Outcome.Written.class, late.join());
            cluster.awaitEvent("store", "web", "Normal IPAllocated");
            assertEquals(List.of("192.0.2.1"), cluster.ips("shop", "web"));
            assertTrue(cluster.events("store", "web").stream().noneMatch(event -> event.contains("192.0.2.1")));
        }
    }

    private static StatusChange assign(Service service, String ip) {
        return StatusChange.of(
                service, new DesiredStatus(List.of(ip), Optional.of("green"), Optional.empty()), List.of());
    }

    /** The API server calls mutating webhooks one after another, and ends the write after 34 s. */
    @Test
    @Tag("slow")
    void aStatusWriteThatTimesOutCausesAnEventAndIsRepeated() {
        register("Mutating", "Ignore", STATUS_IN_SHOP, 10, 10, 10, 10);
        awaitDelay(Duration.ofMillis(900));
        cluster.runController();
        awaitSlowly("an Event", () -> !cluster.events("shop", "web").isEmpty());
        cluster.awaitEvent("shop", "web", "Warning StatusUpdateRejected", "admission webhook is a likely cause");
        assertEquals(List.of(), cluster.ips("shop", "web"));

        deleteWebhook();
        awaitSlowly("an IP", () -> cluster.ips("shop", "web").equals(List.of("192.0.2.0")));
    }

    /** These are the timeouts of Gatekeeper's webhooks, and the Lease has its default timing. */
    @Test
    @Tag("slow")
    void webhooksThatFailOpenAfterFourSecondsStopNeitherAssignmentNorALeaderChange() throws IOException {
        register("Mutating", "Ignore", CONTROLLER_WRITES, 1);
        register("Validating", "Ignore", CONTROLLER_WRITES, 3);
        awaitDelay(Duration.ofMillis(3900));
        try (var client = Clients.connect(cluster.client().getConfiguration(), "test");
                var permissions = new WatchPermissions(client)) {
            assertTrue(permissions.isAllowed("watch", Selection.in("shop", Service.class)));
        }
        Controller first = cluster.startController();
        awaitSlowly("an IP", () -> cluster.ips("shop", "web").equals(List.of("192.0.2.0")));

        try (Controller second = cluster.startReplica("second", cluster.server().url())) {
            assertFalse(Await.until(Duration.ofSeconds(12), () -> !first.leads()), "the leader lost its Lease");
            // The leader stops while the webhooks delay its write for this Service.
            cluster.create("shop", "earlier");
            Await.pause(Duration.ofSeconds(1));
            cluster.stopController();
            cluster.create("shop", "later");
            Supplier<List<String>> ips = () -> Stream.of("web", "earlier", "later")
                    .flatMap(name -> cluster.ips("shop", name).stream())
                    .toList();
            awaitSlowly("all IPs", () -> {
                List<String> assigned = ips.get();
                assertEquals(Set.copyOf(assigned).size(), assigned.size(), assigned::toString);
                return assigned.size() == 3;
            });
            assertEquals("192.0.2.0", ips.get().getFirst());
            assertTrue(second.leads());
        }
    }

    private static void awaitSlowly(String what, BooleanSupplier condition) {
        assertTrue(Await.every(Duration.ofMillis(200), Duration.ofSeconds(75), condition), what);
    }

    private void createWebhook(String failurePolicy, int seconds) {
        register("Validating", failurePolicy, STATUS_IN_SHOP, seconds);
        awaitDelay(Duration.ofMillis(900));
    }

    /** Registers one webhook for each timeout. The first is named {@code policy.example.com}. */
    private void register(String type, String failurePolicy, String scope, int... seconds) {
        List<String> webhooks = new ArrayList<>();
        for (int timeout : seconds) {
            webhooks.add("""
                    {name: %spolicy.example.com, clientConfig: {url: "https://127.0.0.1:%d"}, failurePolicy: %s,
                    timeoutSeconds: %d, admissionReviewVersions: [v1], sideEffects: None, %s}
                    """.formatted(
                            "next.".repeat(webhooks.size()), webhook.getLocalPort(), failurePolicy, timeout, scope));
        }
        String manifest = """
                {apiVersion: admissionregistration.k8s.io/v1, kind: %sWebhookConfiguration, metadata: {name: policy},
                webhooks: %s}
                """.formatted(type, webhooks);
        cluster.server().manifests().applyText(manifest, "", Map.of());
    }

    private void awaitDelay(Duration delay) {
        BoundedRequests requests = new BoundedRequests(cluster.client(), delay);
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
