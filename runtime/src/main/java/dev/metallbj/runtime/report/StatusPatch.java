package dev.metallbj.runtime.report;

import dev.metallbj.runtime.kubernetes.DirectRequests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;

/** Writes the {@code status} subresource of a custom resource with a merge patch (RFC 7396). */
public final class StatusPatch {
    private StatusPatch() {}

    /**
     * Sends the patch once, on the calling thread.
     *
     * @param object the version from which the status was computed; if it has changed, the API server responds with 409
     * @param status omitted fields are kept, null fields are removed, and lists are replaced
     * @return the JSON of the patched object
     * @throws KubernetesClientException if the request fails
     */
    public static String write(KubernetesClient client, HasMetadata object, Object status) {
        ObjectMeta metadata = object.getMetadata();
        return DirectRequests.mergePatch(
                client,
                DirectRequests.path(object.getClass(), metadata.getNamespace()) + "/" + metadata.getName() + "/status",
                Map.of("metadata", Map.of("resourceVersion", metadata.getResourceVersion()), "status", status));
    }
}
