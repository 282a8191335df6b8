package dev.metallbj.lab.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.SharedApiServer;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.report.StatusPatch;
import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.cluster.ClusterCaches.Scope;
import dev.metallbj.speaker.layer2.Inbox;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that pool status updates, which are frequent, do not make speakers reprocess every Service. */
@Tag("api")
class PoolReloadIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String NAMESPACE = "default";
    private static final String POOL = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: main}
            spec: {addresses: [ADDRESSES]}
            """;

    @Test
    void aSpeakerReloadsPoolsOnSpecChangesButNotOnStatusChanges() {
        try (SharedApiServer shared = SharedApiServer.onLoopback()) {
            LocalApiServer server = shared.server();
            server.manifests().applyText(POOL, NAMESPACE, Map.of("ADDRESSES", "192.0.2.0/28"));
            Metrics metrics = new Metrics();
            AtomicInteger read = new AtomicInteger();
            Config config = Config.fromKubeconfig(server.kubeconfig().toFile());
            try (KubernetesClient client = Clients.connect(config, "metallb-test");
                    EventRecorder events =
                            new EventRecorder(client, "metallb-test", "node-a", metrics, Clock.systemUTC());
                    ClusterCaches caches = new ClusterCaches(
                            client,
                            new Scope(NAMESPACE, "", Optional.empty(), "node-1", ""),
                            new Inbox(),
                            new ClientMetrics(metrics),
                            events)) {
                caches.onConfig(_ -> read.incrementAndGet());
                caches.start();
                assertTrue(Await.until(TIMEOUT, caches::isSynced));
                assertEquals(1, caches.config().pools().size());
                int before = read.get();

                double updates = updates(metrics);
                StatusPatch.write(server.client(), pool(server), IPAddressPool.Status.of(1, 0, 15, 0));
                assertTrue(Await.until(TIMEOUT, () -> updates(metrics) > updates));
                assertEquals(16, caches.config().pools().getFirst().size());
                assertEquals(before, read.get());

                server.manifests().applyText(POOL, NAMESPACE, Map.of("ADDRESSES", "192.0.2.0/27"));
                assertTrue(Await.until(
                        TIMEOUT, () -> caches.config().pools().getFirst().size() == 32));
                assertEquals(before + 1, read.get());
            }
        }
    }

    private static IPAddressPool pool(LocalApiServer server) {
        return server.client()
                .resources(IPAddressPool.class)
                .inNamespace(NAMESPACE)
                .withName("main")
                .get();
    }

    private static double updates(Metrics metrics) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            metrics.writeTo(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("metallb_k8s_client_updates_total "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .sum();
    }
}
