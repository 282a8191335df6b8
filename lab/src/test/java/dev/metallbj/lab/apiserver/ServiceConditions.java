package dev.metallbj.lab.apiserver;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** Edits the conditions of a Service as another controller does. */
public final class ServiceConditions {
    private ServiceConditions() {}

    /** Sets a foreign condition with a merge patch, which removes all others. */
    public static void replace(KubernetesClient client, String namespace, String name) {
        client.services()
                .inNamespace(namespace)
                .withName(name)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"conditions": [{"type": "example.com/Ready", "status": "True", "reason": "Ok", "message": "",
                  "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
                """);
    }
}
