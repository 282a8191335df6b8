package dev.metallbj.speaker.bgp.successor;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the DaemonSet will start another speaker on this node after this Pod has terminated. If it will not, a
 * graceful restart would leave routes on the router that no speaker maintains.
 *
 * <p>The check reads the Pod, the Node and the DaemonSet once, during shutdown, so it needs no cache or watch.
 */
public final class SuccessorCheck {
    /** The check runs within the Pod's termination grace period. */
    public static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(SuccessorCheck.class);

    private final KubernetesClient client;
    private final String namespace;
    private final String podName;
    private final String nodeName;

    public SuccessorCheck(KubernetesClient client, String namespace, String podName, String nodeName) {
        this.client = client;
        this.namespace = namespace;
        this.podName = podName;
        this.nodeName = nodeName;
    }

    /**
     * Starts the check on a new thread. The result is true if a successor is expected. It is also true if the API
     * server does not respond in time, because most Pod deletions are rolling updates.
     */
    public CompletableFuture<Boolean> start() {
        return CompletableFuture.supplyAsync(
                        this::findObstacle,
                        task -> Thread.ofPlatform()
                                .daemon()
                                .name("bgp-successor")
                                .start(task))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(e -> {
                    LOG.atInfo()
                            .addKeyValue("error", e.toString())
                            .log("cannot check whether another speaker will run on this node; assuming that one will");
                    return Optional.empty();
                })
                .thenApply(obstacle -> {
                    obstacle.ifPresent(cause -> LOG.info(
                            "withdrawing BGP routes, because no other speaker will run on this node: {}", cause));
                    return obstacle.isEmpty();
                });
    }

    private Optional<String> findObstacle() {
        Optional<JsonNode> pod;
        Optional<JsonNode> node;
        try {
            pod = get("/api/v1/namespaces/" + namespace + "/pods/" + podName);
            // The speaker may list Nodes, but not get them.
            node = get("/api/v1/nodes?fieldSelector=metadata.name%3D" + nodeName)
                    .map(list -> list.at("/items").get(0));
        } catch (KubernetesClientException e) {
            if (isDenied(e)) {
                return Optional.of("the speaker's RBAC permissions were removed, as by an uninstall");
            }
            throw e;
        }
        if (node.isEmpty()) {
            return Optional.of("the Node was deleted");
        }
        if (pod.isEmpty()) {
            return Optional.empty();
        }
        Optional<JsonNode> podSpec = nextPodSpec(pod.get());
        if (podSpec.isEmpty()) {
            return Optional.of("the DaemonSet was deleted");
        }
        return PodPlacement.allows(podSpec.get(), node.get())
                ? Optional.empty()
                : Optional.of("the node does not match the speaker's nodeSelector, affinity or tolerations");
    }

    /** Returns the DaemonSet's template, or the Pod's own spec if it has no DaemonSet that the speaker may read. */
    private Optional<JsonNode> nextPodSpec(JsonNode pod) {
        Optional<JsonNode> owner = pod.at("/metadata/ownerReferences")
                .valueStream()
                .filter(reference -> reference.path("kind").asText().equals("DaemonSet"))
                .findFirst();
        try {
            if (owner.isPresent()) {
                return get("/apis/apps/v1/namespaces/" + namespace + "/daemonsets/"
                                + owner.get().path("name").asText())
                        .filter(daemonSet -> !daemonSet.path("metadata").hasNonNull("deletionTimestamp"))
                        .map(daemonSet -> daemonSet.at("/spec/template/spec"));
            }
        } catch (KubernetesClientException e) {
            // A user's own Role may lack this permission.
            if (!isDenied(e)) {
                throw e;
            }
        }
        return Optional.of(pod.path("spec"));
    }

    /** Reads plain JSON, because loading the full model classes takes too long under a CPU limit. */
    private Optional<JsonNode> get(String path) {
        return Optional.ofNullable(client.raw(path))
                .map(json -> client.getKubernetesSerialization().unmarshal(json, JsonNode.class));
    }

    private static boolean isDenied(KubernetesClientException e) {
        return e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
    }
}
