package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.internal.OperationSupport;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends patches for frequent writes. fabric8's DSL would copy the object and rebuild its URL each time. Thread-safe.
 */
public final class PatchRequest {

    private PatchRequest() {}

    /**
     * Sends a patch once, and waits for the response.
     *
     * @param path the object's path, without a leading slash
     * @param patch is serialized as JSON
     * @param limit the timeout for the response headers
     * @return the patched object
     * @throws KubernetesClientException with the response's status code, or without one if there was no response
     */
    public static <T> T send(
            KubernetesClient client, String path, PatchType format, Object patch, Duration limit, Class<T> type) {
        URI object = URI.create(client.getMasterUrl() + path);
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(object)
                .timeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .patch(
                        format.getContentType(),
                        client.getKubernetesSerialization().asJson(patch))
                .build();
        HttpResponse<String> response;
        try {
            response = client.getHttpClient().sendAsync(request, String.class).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("PATCH " + object, e);
        } catch (ExecutionException e) {
            throw new KubernetesClientException("PATCH " + object, e);
        }
        if (!response.isSuccessful()) {
            throw OperationSupport.requestFailure(
                    request, OperationSupport.createStatus(response, client.getKubernetesSerialization()));
        }
        return client.getKubernetesSerialization().unmarshal(response.body(), type);
    }
}
