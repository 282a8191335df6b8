package dev.metallbj.lab.apiserver;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Probes whether the API server is ready, which means that its startup hooks have created the RBAC roles. */
final class ReadinessProbe {
    private ReadinessProbe() {}

    static boolean isReady(KubernetesClient client) {
        try {
            return "ok".equals(client.raw("/readyz"));
        } catch (KubernetesClientException e) {
            return false;
        }
    }
}
