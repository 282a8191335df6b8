package dev.metallbj.runtime.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.runtime.kubernetes.http.RequestQuery;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the API server's current resourceVersion from a list of at most one object's metadata. Thread-safe. */
final class ResourceVersionProbe {

    private static final String METADATA_ONLY =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

    private ResourceVersionProbe() {}

    /**
     * Sends one request and returns immediately.
     *
     * @param watch the watch whose resource is listed, because each resource may be stored in a different etcd
     * @return empty if the request failed or the resourceVersion is not a number
     */
    static CompletableFuture<OptionalLong> send(KubernetesClient client, URI watch, Duration timeout) {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(listUrl(watch))
                .header("Accept", METADATA_ONLY)
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .build();
        return client.getHttpClient()
                .sendAsync(request, String.class)
                .handle((response, failure) ->
                        failure == null && response.isSuccessful() ? read(client, response) : OptionalLong.empty());
    }

    /** Returns empty for a resourceVersion that is not a number. */
    static OptionalLong parse(String resourceVersion) {
        try {
            return OptionalLong.of(Long.parseLong(resourceVersion));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Keeps the field selector, because a role may grant access to one object only. Drops the label selector, which
     * would make the API server search for a match.
     */
    private static String listUrl(URI watch) {
        return watch.toString().replaceFirst("\\?.*", "?limit=1")
                + RequestQuery.parameter(watch, "fieldSelector")
                        .map(selector -> "&fieldSelector=" + selector)
                        .orElse("");
    }

    private static OptionalLong read(KubernetesClient client, HttpResponse<String> response) {
        JsonNode list = client.getKubernetesSerialization().unmarshal(response.body(), JsonNode.class);
        return parse(list.at("/metadata/resourceVersion").asText());
    }
}
