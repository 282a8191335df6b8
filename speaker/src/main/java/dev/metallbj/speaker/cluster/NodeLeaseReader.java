package dev.metallbj.speaker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.speaker.layer2.standin.NodeLease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads single node Leases on request. A watch would deliver the heartbeats of all nodes to every speaker. Thread-safe.
 */
final class NodeLeaseReader {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLeaseReader.class);

    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

    /** A kubelet renews its Lease this often within the Lease's duration. */
    private static final int RENEWALS_PER_DURATION = 4;

    private final KubernetesClient client;
    private final Map<String, NodeLease> leases = new ConcurrentHashMap<>();
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    NodeLeaseReader(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Sends a request unless one is in flight, and returns immediately. Each concurrent request needs its own TLS
     * handshake, so with a CPU limit they would delay each other until none ends in time.
     */
    void request(String node) {
        if (inFlight.add(node)) {
            Thread.ofPlatform().daemon().name("node-lease").start(() -> send(node));
        }
    }

    /** Returns the latest response. */
    Optional<NodeLease> latest(String node) {
        return Optional.ofNullable(leases.get(node));
    }

    /** Discards the response for a deleted Node. */
    void forget(String node) {
        leases.remove(node);
    }

    /** Blocks until the request has ended. */
    private void send(String node) {
        try {
            long start = System.nanoTime();
            Optional<NodeLease.Renewal> renewal = read(node).map(this::renewal);
            long now = System.nanoTime();
            leases.put(node, new NodeLease(now, now - start, renewal));
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).addKeyValue("for", node).log("cannot read the node's Lease");
        } finally {
            inFlight.remove(node);
        }
    }

    /** Returns the Lease's JSON; empty if it does not exist, or this speaker may not read it. */
    private Optional<String> read(String node) {
        try {
            return Optional.ofNullable(client.raw(LEASES + "/" + node));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private NodeLease.Renewal renewal(String json) {
        JsonNode lease = client.getKubernetesSerialization().unmarshal(json, JsonNode.class);
        Duration duration =
                Duration.ofSeconds(lease.at("/spec/leaseDurationSeconds").asInt());
        return new NodeLease.Renewal(lease.at("/spec/renewTime").asText(), duration.dividedBy(RENEWALS_PER_DURATION));
    }
}
