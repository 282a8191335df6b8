package dev.metallbj.lab.node;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import java.util.HashSet;
import java.util.Set;

/**
 * An external IP and port of a Service.
 *
 * @param udp true for UDP and false for TCP; the lab does not serve SCTP
 */
record ServicePort(String ip, int port, boolean udp) {
    /** Returns all combinations of a Service's ingress IPs and ports. */
    static Set<ServicePort> of(Service service) {
        Set<ServicePort> ports = new HashSet<>();
        if (service.getStatus() == null || service.getStatus().getLoadBalancer() == null) {
            return ports;
        }
        for (LoadBalancerIngress ingress : service.getStatus().getLoadBalancer().getIngress()) {
            if (ingress.getIp() == null) {
                continue;
            }
            for (var port : service.getSpec().getPorts()) {
                if (!"SCTP".equals(port.getProtocol())) {
                    ports.add(new ServicePort(ingress.getIp(), port.getPort(), "UDP".equals(port.getProtocol())));
                }
            }
        }
        return ports;
    }
}
