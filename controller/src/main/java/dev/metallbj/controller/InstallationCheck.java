package dev.metallbj.controller;

import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The check that {@code helm test} runs in its own Pod: every Pod of the installation must be ready and serve metrics.
 * It exits with 0 on success. After a minute, it prints one line per problem and exits with 1.
 */
public final class InstallationCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    /** A metric that both components export. */
    private static final String COMMON_METRIC = "metallb_k8s_client_config_loaded_bool";

    private InstallationCheck() {}

    /**
     * Runs the check.
     *
     * @param arguments the namespace, the Pods' label selector, and the metrics port or 0 to skip the metrics
     */
    public static void main(String[] arguments) throws StartupException, InterruptedException {
        if (arguments.length != 3) {
            System.err.println("usage: InstallationCheck NAMESPACE SELECTOR METRICS-PORT");
            System.exit(2);
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        List<String> problems;
        try (KubernetesClient client = Clients.connect("metallb-check");
                HttpClient http =
                        HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build()) {
            problems = findProblems(client, http, arguments);
            while (!problems.isEmpty() && System.nanoTime() < deadline) {
                Thread.sleep(RETRY_INTERVAL);
                problems = findProblems(client, http, arguments);
            }
        }
        problems.forEach(System.out::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    private static List<String> findProblems(KubernetesClient client, HttpClient http, String[] arguments)
            throws InterruptedException {
        // Read readiness from the API, because a speaker's probes are reachable only from its own node.
        List<GenericKubernetesResource> pods;
        try {
            pods = client.genericKubernetesResources("v1", "Pod")
                    .inNamespace(arguments[0])
                    .withLabelSelector(arguments[1])
                    .list()
                    .getItems();
        } catch (KubernetesClientException e) {
            return List.of("cannot list the Pods in the namespace " + arguments[0] + ": " + Causes.line(e));
        }
        List<String> problems = new ArrayList<>();
        if (pods.isEmpty()) {
            problems.add("no Pod in the namespace " + arguments[0] + " has the labels " + arguments[1]);
        }
        for (GenericKubernetesResource pod : pods) {
            String name = pod.getMetadata().getName();
            if (!isReady(pod)) {
                problems.add("Pod " + name + " is not ready: kubectl -n " + arguments[0] + " describe pod " + name);
            } else if (!arguments[2].equals("0")) {
                String ip = String.valueOf(pod.<Object>get("status", "podIP"));
                checkMetrics(
                        http,
                        name,
                        "http://" + (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + arguments[2] + "/metrics",
                        problems);
            }
        }
        return problems;
    }

    private static boolean isReady(GenericKubernetesResource pod) {
        return pod.get("status", "conditions") instanceof List<?> conditions
                && conditions.stream()
                        .anyMatch(one -> one instanceof Map<?, ?> condition
                                && "Ready".equals(condition.get("type"))
                                && "True".equals(condition.get("status")));
    }

    private static void checkMetrics(HttpClient http, String pod, String url, List<String> problems)
            throws InterruptedException {
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create(url))
                            .timeout(REQUEST_TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != HttpURLConnection.HTTP_OK
                    || !response.body().contains(COMMON_METRIC)) {
                problems.add("Pod "
                        + pod
                        + ": "
                        + url
                        + " returned "
                        + response.statusCode()
                        + ": "
                        + response.body().lines().limit(3).toList());
            }
        } catch (IOException e) {
            problems.add("Pod " + pod + ": " + url + ": " + e);
        }
    }
}
