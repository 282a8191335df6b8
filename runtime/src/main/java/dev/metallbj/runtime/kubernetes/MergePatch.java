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
 * Sends JSON merge patches (RFC 7396) for frequent writes. fabric8's DSL would copy the object and rebuild its URL each
 * time. Thread-safe.
 */
public final class MergePatch {

    private MergePatch() {}

    /**
     * Sends a patch once, and waits for the response.
     *
     * @param object the object's URL
     * @param patch is serialized as JSON
     * @param limit the timeout for the response headers
     * @return the patched object
     * @throws KubernetesClientException with the response's status code, or without one if there was no response
     */
    public static <T> T write(KubernetesClient client, URI object, Object patch, Duration limit, Class<T> type) {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(object)
                .timeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .patch(
                        PatchType.JSON_MERGE.getContentType(),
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
