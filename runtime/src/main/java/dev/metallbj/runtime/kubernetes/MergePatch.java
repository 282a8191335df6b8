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

/** A merge patch (RFC 7396) without the client's DSL, which copies the object and builds its URL anew each time: for what is written all day. Any thread. */
public final class MergePatch {

    private MergePatch() {}

    /**
     * Writes, once, on the calling thread.
     *
     * @param object its URL
     * @param patch is sent as JSON
     * @param limit until the response begins
     * @return the object after the write
     * @throws KubernetesClientException with the response's code, or with none if there was no response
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
        } catch (InterruptedException cutShort) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("PATCH " + object, cutShort);
        } catch (ExecutionException failed) {
            throw new KubernetesClientException("PATCH " + object, failed);
        }
        if (!response.isSuccessful()) {
            throw OperationSupport.requestFailure(
                    request, OperationSupport.createStatus(response, client.getKubernetesSerialization()));
        }
        return client.getKubernetesSerialization().unmarshal(response.body(), type);
    }
}
