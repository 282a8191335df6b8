package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.internal.OperationSupport;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends API requests without fabric8's DSL, and waits for the response. The DSL would copy the object and rebuild its
 * URL for each write, and would load a YAML parser for an error response in plain text. Thread-safe.
 *
 * <p>Paths have no leading slash. A failure is a {@link KubernetesClientException} with the response's status code, or
 * without one if there was no response.
 */
public final class DirectRequests {

    private DirectRequests() {}

    /** Reads an object or a list, with the client's request timeout. */
    public static <T> T get(KubernetesClient client, String path, Class<T> type) {
        return parse(client, send(client, newRequest(client, path, defaultTimeout(client))), type);
    }

    /** Sends a merge patch (RFC 7396) once, with the client's request timeout, and returns the response's JSON. */
    public static String mergePatch(KubernetesClient client, String path, Object patch) {
        return sendPatch(client, path, PatchType.JSON_MERGE, patch, defaultTimeout(client));
    }

    /**
     * Sends a patch once.
     *
     * @param patch is serialized as JSON
     * @param timeout the timeout for the response headers
     * @return the patched object
     */
    public static <T> T patch(
            KubernetesClient client, String path, PatchType format, Object patch, Duration timeout, Class<T> type) {
        return parse(client, sendPatch(client, path, format, patch, timeout), type);
    }

    /** Returns the path of the objects of a namespaced custom resource. */
    public static String path(Class<? extends HasMetadata> type, String namespace) {
        return "apis/" + HasMetadata.getApiVersion(type) + "/namespaces/" + namespace + "/"
                + HasMetadata.getPlural(type);
    }

    private static String sendPatch(
            KubernetesClient client, String path, PatchType format, Object patch, Duration timeout) {
        String body = client.getKubernetesSerialization().asJson(patch);
        return send(client, newRequest(client, path, timeout).patch(format.getContentType(), body));
    }

    /** A derived client, such as that of {@link BoundedRequests}, has its own timeout only in this tag. */
    private static Duration defaultTimeout(KubernetesClient client) {
        RequestConfig settings = ((Interceptor.RequestTags) client.getHttpClient()).getTag(RequestConfig.class);
        return Duration.ofMillis(settings.getRequestTimeout());
    }

    private static HttpRequest.Builder newRequest(KubernetesClient client, String path, Duration timeout) {
        return client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(URI.create(client.getMasterUrl() + path))
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String send(KubernetesClient client, HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        HttpResponse<String> response;
        try {
            response = client.getHttpClient().sendAsync(request, String.class).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException(request.method() + " " + request.uri(), e);
        } catch (ExecutionException e) {
            throw new KubernetesClientException(request.method() + " " + request.uri(), e);
        }
        if (!response.isSuccessful()) {
            throw OperationSupport.requestFailure(request, readStatus(client, response));
        }
        return response.body();
    }

    private static <T> T parse(KubernetesClient client, String json, Class<T> type) {
        return client.getKubernetesSerialization().unmarshal(json, type);
    }

    /** The API server responds in plain text to a request for an unknown kind, and so may a proxy. */
    private static Status readStatus(KubernetesClient client, HttpResponse<String> response) {
        return Objects.requireNonNullElse(response.body(), "").startsWith("{")
                ? OperationSupport.createStatus(response, client.getKubernetesSerialization())
                : OperationSupport.createStatus(response.code(), response.message());
    }
}
