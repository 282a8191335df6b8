package dev.metallbj.runtime.report;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;

/** Writes the {@code status} subresource of a custom resource with a merge patch (RFC 7396). */
public final class StatusPatch {
    private StatusPatch() {}

    /**
     * Sends the patch once, on the calling thread.
     *
     * @param object the version from which the status was computed; if it has changed, the API server responds with 409
     * @param status omitted fields are kept, null fields are removed, and lists are replaced
     * @return the patched object
     * @throws KubernetesClientException if the request fails
     */
    public static <T extends HasMetadata> T write(KubernetesClient client, Class<T> type, T object, Object status) {
        Map<String, Object> resourceVersion =
                Map.of("resourceVersion", object.getMetadata().getResourceVersion());
        return client.resources(type)
                .inNamespace(object.getMetadata().getNamespace())
                // Given only a name, fabric8 would first read the object.
                .resource(object)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization()
                                .asJson(Map.of("metadata", resourceVersion, "status", status)));
    }
}
