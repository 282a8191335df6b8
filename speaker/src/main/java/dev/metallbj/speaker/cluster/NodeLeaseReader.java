package dev.metallbj.speaker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.speaker.layer2.standin.NodeLease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BufferUtil;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.io.ByteArrayOutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads single node Leases on request. A watch would deliver the heartbeats of all nodes to every speaker. Thread-safe.
 */
final class NodeLeaseReader {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLeaseReader.class);

    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** A kubelet renews its Lease this often within the Lease's duration. */
    private static final int RENEWALS_PER_DURATION = 4;

    private final KubernetesClient client;
    private final Map<String, NodeLease> leases = new ConcurrentHashMap<>();
    private final Map<String, Long> endedAt = new ConcurrentHashMap<>();

    NodeLeaseReader(KubernetesClient client) {
        this.client = client;
    }

    /** Sends one request and returns immediately. */
    void request(String node) {
        Thread.ofPlatform().daemon().name("node-lease").start(() -> send(node));
    }

    /** Returns the latest response. */
    Optional<NodeLease> latest(String node) {
        return Optional.ofNullable(leases.get(node));
    }

    /** Returns when a request last ended, or {@link Long#MIN_VALUE}. Its response is available by then. */
    long requestEndedAt(String node) {
        return endedAt.getOrDefault(node, Long.MIN_VALUE);
    }

    /** Discards the response for a deleted Node. */
    void forget(String node) {
        leases.remove(node);
        endedAt.remove(node);
    }

    /** Blocks until the request has ended. */
    private void send(String node) {
        try {
            HttpRequest request = client.getHttpClient()
                    .newHttpRequestBuilder()
                    .uri(URLUtils.join(client.getMasterUrl().toString(), LEASES, node))
                    .timeout(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .build();
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            Optional<NodeLease.Renewal> renewal = renewal(exchange(request, body), body);
            leases.put(node, new NodeLease(System.nanoTime(), renewal));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            LOG.atDebug().setCause(e).addKeyValue("for", node).log("cannot read the node's Lease");
        } finally {
            endedAt.put(node, System.nanoTime());
        }
    }

    /** The client's timeout covers only the response's headers, so this cancels a request whose body is late. */
    private HttpResponse<?> exchange(HttpRequest request, ByteArrayOutputStream body)
            throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<HttpResponse<AsyncBody>> headers = client.getHttpClient()
                .consumeBytes(request, (buffers, source) -> {
                    body.writeBytes(BufferUtil.toArray(buffers));
                    source.consume();
                });
        try {
            return headers.thenCompose(response -> {
                        response.body().consume();
                        return response.body().done().thenApply(_ -> response);
                    })
                    .get(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            headers.cancel(true);
            var _ = headers.thenAccept(response -> response.body().cancel());
            throw e;
        }
    }

    private Optional<NodeLease.Renewal> renewal(HttpResponse<?> response, ByteArrayOutputStream body) {
        if (response.code() == HttpURLConnection.HTTP_NOT_FOUND
                || response.code() == HttpURLConnection.HTTP_FORBIDDEN) {
            return Optional.empty();
        }
        if (!response.isSuccessful()) {
            throw new IllegalStateException("the API server responded with status " + response.code());
        }
        JsonNode lease =
                client.getKubernetesSerialization().unmarshal(body.toString(StandardCharsets.UTF_8), JsonNode.class);
        Duration duration =
                Duration.ofSeconds(lease.at("/spec/leaseDurationSeconds").asInt());
        return Optional.of(
                new NodeLease.Renewal(lease.at("/spec/renewTime").asText(), duration.dividedBy(RENEWALS_PER_DURATION)));
    }
}
