package dev.metallbj.lab.node;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ServiceResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;

/** Sets a Service's home node with the annotation, as a user does. */
public final class ServiceHome {
    private static final String ANNOTATION = "metallb.io/home";

    private ServiceHome() {}

    /**
     * Sets the annotation as a new request, so that the node takes the IPs back if it can announce them.
     *
     * @throws IllegalArgumentException if the Service does not exist
     */
    public static void set(KubernetesClient client, String namespace, String service, LabNode node) {
        ServiceResource<Service> resource =
                client.services().inNamespace(namespace).withName(service);
        // Remove it first, because writing the same value would not even change the resourceVersion.
        for (String value : List.of("null", '"' + node.name() + '"')) {
            Service written = resource.patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    "{\"metadata\":{\"annotations\":{\"" + ANNOTATION + "\":" + value + "}}}");
            if (written == null) {
                throw new IllegalArgumentException("no Service " + namespace + "/" + service);
            }
        }
    }
}
