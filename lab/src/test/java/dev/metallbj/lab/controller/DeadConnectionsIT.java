package dev.metallbj.lab.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.http.ApiTimeouts;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests recovery when all connections to the API server die silently, for example because its node lost power or a
 * firewall dropped its state. The client library alone would not notice for five to ten minutes.
 */
@Tag("api")
class DeadConnectionsIT {

    /** The idle timeout of a watch. In production it exceeds the API server's one-minute bookmark interval. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(3);

    private static final ApiTimeouts SHORT_IDLE_TIMEOUT =
            new ApiTimeouts(ApiTimeouts.DEFAULT.response(), IDLE_TIMEOUT, ApiTimeouts.DEFAULT.staleCache());

    /** A restarted watch may be sent on a dead idle connection, and then waits for the response timeout. */
    private static final ApiTimeouts SHORT_RESPONSE_TIMEOUT =
            new ApiTimeouts(Duration.ofSeconds(3), ApiTimeouts.DEFAULT.watchIdle(), ApiTimeouts.DEFAULT.staleCache());

    /** Lease requests time out after 1.5 s, which leaves time for a TLS handshake on a busy machine. */
    private static final String[] LEASE_FLAGS = {
        "--lease-duration=6s", "--lease-renew-deadline=3500ms", "--lease-retry-period=500ms"
    };

    private static final int MAX_STARTS = 3;

    private static ControllerCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ControllerCluster.start();
        cluster.createNamespace("shop");
        cluster.applyPool("green", "192.0.2.0/28");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Tag("slow")
    void anIdleWatchResumesFromItsLastResourceVersion() throws IOException, InterruptedException {
        try (FaultInjectingRelay relay =
                        new FaultInjectingRelay(cluster.server().url());
                KubernetesClient client = connect(relay, SHORT_IDLE_TIMEOUT);
                Informers informers = new Informers(client)) {
            AtomicInteger pages = new AtomicInteger();
            AtomicInteger watches = new AtomicInteger();
            Listings.of(client).subscribe("/api/v1/services", Listings.PAGE, new Listings.Listener() {
                @Override
                public void listing() {
                    pages.incrementAndGet();
                }

                @Override
                public void complete() {
                    watches.incrementAndGet();
                }
            });
            AtomicInteger comparisons = new AtomicInteger();
            Listings.of(client).subscribe("/api/v1/services", 1, new Listings.Listener() {
                @Override
                public void listing() {
                    comparisons.incrementAndGet();
                }

                @Override
                public void complete() {}
            });
            ObjectCache<Service> services = informers.add(Selection.everywhere(Service.class), change -> {});
            informers.start();
            assertTrue(Await.until(ControllerCluster.TIMEOUT, informers::synced));

            relay.blackholeConnections();
            cluster.client().resource(plain("unseen")).create();

            // The first retry reuses the list's idle connection, which is also dead.
            assertTrue(Await.until(
                    IDLE_TIMEOUT.multipliedBy(2).plus(ControllerCluster.TIMEOUT),
                    () -> services.get("shop/unseen").isPresent()));
            assertEquals(1, pages.get(), "listed once");
            // A watch that receives events is not restarted.
            int before = watches.get();
            for (long end = System.nanoTime() + IDLE_TIMEOUT.multipliedBy(2).toNanos(); System.nanoTime() < end; ) {
                cluster.client()
                        .services()
                        .inNamespace("shop")
                        .withName("unseen")
                        .edit(DeadConnectionsIT::touched);
                Thread.sleep(IDLE_TIMEOUT.dividedBy(4));
            }
            assertEquals(before, watches.get());
            assertEquals(1, comparisons.get(), "one check for a restored etcd after the gap");

            // Close the connections, as a load balancer does when they are idle. On a busy machine, the reconnect can
            // be slow enough to trigger a resourceVersion check, so allow several attempts.
            int attempts = 0;
            int previousComparisons;
            do {
                previousComparisons = comparisons.get();
                String name = "later-" + attempts++;
                relay.cut();
                relay.restore();
                cluster.client().resource(plain(name)).create();
                assertTrue(Await.until(
                        ControllerCluster.TIMEOUT,
                        () -> services.get("shop/" + name).isPresent()));
            } while (comparisons.get() > previousComparisons && attempts < 5);
            assertEquals(previousComparisons, comparisons.get());
            assertEquals(1, pages.get());
        }
    }

    /** A controller detects dead connections sooner, because its Lease renewals time out. */
    @Test
    void theControllerRecoversWithinSeconds() throws IOException {
        try (FaultInjectingRelay relay =
                new FaultInjectingRelay(cluster.server().url())) {
            Controller controller = startWithoutTimeouts(relay);
            relay.blackholeConnections();
            cluster.create("shop", "web");

            cluster.awaitIps("shop", "web", "192.0.2.0");
            assertTrue(controller.health().readinessFailures().isEmpty(), "the controller stays ready");
        } finally {
            cluster.stopController();
        }
    }

    /**
     * Starts a leader none of whose requests has timed out. Timeouts restart the watches only once per idle timeout, so
     * one slow response during startup would delay the detection by 75 s.
     */
    private static Controller startWithoutTimeouts(FaultInjectingRelay relay) throws IOException {
        for (int i = 0; i < MAX_STARTS; i++) {
            relay.cut();
            relay.restore();
            Controller controller = cluster.startControllerThrough(connect(relay, SHORT_RESPONSE_TIMEOUT), LEASE_FLAGS);
            ControllerCluster.awaitLeading(controller);
            awaitLeaseRenewalsOnExistingConnection(relay);
            // A request that times out closes its connection.
            if (!relay.hasClosedConnection()) {
                return controller;
            }
            cluster.stopController();
        }
        throw new AssertionError("a request timed out in each of " + MAX_STARTS + " starts of the controller");
    }

    /** At startup, new watches take over the idle connections. The Lease must be using one that can die. */
    private static void awaitLeaseRenewalsOnExistingConnection(FaultInjectingRelay relay) {
        ControllerCluster.await("two Lease renewals without a new connection", () -> {
            int connections = relay.connections();
            awaitLeaseRenewal();
            awaitLeaseRenewal();
            return relay.connections() == connections;
        });
    }

    private static void awaitLeaseRenewal() {
        Lease before = cluster.lease().orElseThrow();
        ControllerCluster.await(
                "a Lease renewal", () -> !cluster.lease().orElseThrow().equals(before));
    }

    private static KubernetesClient connect(FaultInjectingRelay relay, ApiTimeouts timeouts) throws IOException {
        String kubeconfig = Files.readString(cluster.server().kubeconfig())
                .replace(cluster.server().url(), relay.url());
        return Clients.connect(Config.fromKubeconfig(kubeconfig), "test", timeouts);
    }

    private static io.fabric8.kubernetes.api.model.Service plain(String name) {
        return new io.fabric8.kubernetes.api.model.ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }

    private static io.fabric8.kubernetes.api.model.Service touched(io.fabric8.kubernetes.api.model.Service service) {
        return new io.fabric8.kubernetes.api.model.ServiceBuilder(service)
                .editMetadata()
                .addToAnnotations("metallb.io/touched", Long.toString(System.nanoTime()))
                .endMetadata()
                .build();
    }
}
