package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * An entry of {@code status.loadBalancer.ingress}. Unset strings are empty.
 *
 * @param hostname set by other controllers instead of an IP
 * @param ipMode {@code VIP} or {@code Proxy}; the API server defaults it to {@code VIP}
 * @param ports set by other controllers
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record LoadBalancerIngress(String ip, String hostname, String ipMode, List<IngressPort> ports) {

    // Replaces null, which the deserializer passes for absent fields.
    public LoadBalancerIngress {
        ip = Compact.text(ip);
        hostname = Compact.text(hostname);
        ipMode = Compact.text(ipMode);
        ports = Compact.list(ports);
    }

    /** The status of one port of an ingress entry. The error is empty if there is none. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record IngressPort(int port, String protocol, String error) {

        // Replaces null, which the deserializer passes for absent fields.
        public IngressPort {
            protocol = Compact.text(protocol);
            error = Compact.text(error);
        }
    }
}
