package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The load balancer IPs of a Service.
 *
 * @param ingress in the stored order; the election uses the first entry
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record LoadBalancerStatus(List<LoadBalancerIngress> ingress) {

    /** The status without IPs. */
    public static final LoadBalancerStatus EMPTY = new LoadBalancerStatus(List.of());

    // Replaces null, which the deserializer passes for absent fields.
    public LoadBalancerStatus {
        ingress = Compact.list(ingress);
    }
}
