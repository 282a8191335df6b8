package dev.metallbj.lab.apiserver;

import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.Failure;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Makes the API server respond with 429 to one user's lists of one resource until {@link #close}, as it does while its
 * cache is cold. The lists get a priority level that admits one request at a time, and an unfinished request occupies
 * it. The API server ends that request after one minute. Not thread-safe; calls block.
 */
public final class ThrottledLists implements AutoCloseable {
    private static final String FLOW_CONTROL = "/apis/flowcontrol.apiserver.k8s.io/v1/";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration OCCUPATION_TIMEOUT = Duration.ofSeconds(5);

    private final LocalApiServer server;
    private Process occupant;

    /**
     * Returns when the API server rejects the lists.
     *
     * @param user must not be in the group {@code system:masters}, which is never throttled
     * @param path the path of a list in one namespace
     */
    public ThrottledLists(LocalApiServer server, String user, String path) {
        this.server = server;
        String resource = path.substring(path.lastIndexOf('/') + 1);
        server.manifests().applyText("""
                apiVersion: flowcontrol.apiserver.k8s.io/v1
                kind: PriorityLevelConfiguration
                metadata: {name: throttled}
                spec:
                  type: Limited
                  limited: {nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: {type: Reject}}
                ---
                apiVersion: flowcontrol.apiserver.k8s.io/v1
                kind: FlowSchema
                metadata: {name: throttled}
                spec:
                  matchingPrecedence: 2
                  priorityLevelConfiguration: {name: throttled}
                  rules:
                  - subjects: [{kind: User, user: {name: "%s"}}]
                    resourceRules: [{verbs: [list], apiGroups: ["*"], resources: [%s], namespaces: ["*"]}]
                  - subjects: [{kind: User, user: {name: occupant}}]
                    resourceRules: [{verbs: [create], apiGroups: ["*"], resources: ["*"], clusterScope: true}]
                """.formatted(user, resource), "default", Map.of());
        await(() -> server.client().raw(FLOW_CONTROL + "flowschemas/throttled").contains("\"Found\""));
        occupant = occupy();
        Config config = Config.fromKubeconfig(server.kubeconfig().toFile());
        config.setImpersonateUsername(user);
        try (KubernetesClient client = Clients.connect(config, "lab")) {
            await(() -> {
                if (Await.every(POLL_INTERVAL, OCCUPATION_TIMEOUT, () -> isThrottled(client, path))) {
                    return true;
                }
                // The occupant is rejected if it arrives during another request. It may still wait for its input.
                occupant.destroy();
                occupant = occupy();
                return false;
            });
        }
    }

    /** Starts a request whose body never arrives. Every user may create this kind. */
    private Process occupy() {
        String reviews = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
        String kubectl = Binaries.find().kubectl().toString();
        try {
            return new ProcessBuilder(
                            kubectl,
                            "--kubeconfig=" + server.kubeconfig(),
                            "--as=occupant",
                            "create",
                            "--raw",
                            reviews,
                            "-f",
                            "-")
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(BooleanSupplier condition) {
        Await.require(POLL_INTERVAL, Duration.ofSeconds(20), condition, () -> "the lists are not throttled");
    }

    private static boolean isThrottled(KubernetesClient client, String path) {
        try {
            var _ = client.raw(path);
            return false;
        } catch (KubernetesClientException e) {
            return Failure.isThrottled(e);
        }
    }

    @Override
    public void close() {
        occupant.destroy();
        for (String resource : new String[] {"flowschemas", "prioritylevelconfigurations"}) {
            server.client().raw(FLOW_CONTROL + resource + "/throttled", "DELETE", null);
        }
    }
}
