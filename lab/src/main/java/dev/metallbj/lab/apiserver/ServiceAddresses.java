package dev.metallbj.lab.apiserver;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Reads the external IPs in a Service's status. */
public final class ServiceAddresses {
    private ServiceAddresses() {}

    /** Returns the IPs in order, or an empty list if the Service is pending. */
    public static List<String> of(Service service) {
        var status = service.getStatus();
        return status == null || status.getLoadBalancer() == null
                ? List.of()
                : status.getLoadBalancer().getIngress().stream()
                        .map(LoadBalancerIngress::getIp)
                        .toList();
    }

    /** Fetches the current IPs of a Service, which must exist. */
    public static List<String> of(KubernetesClient client, String namespace, String name) {
        return of(client.services().inNamespace(namespace).withName(name).require());
    }
}
