package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;

/**
 * The spec of a Service. Unset strings and lists are empty.
 *
 * @param type {@code ClusterIP}, {@code NodePort}, {@code LoadBalancer} or {@code ExternalName}
 * @param clusterIP the first of {@code clusterIPs}, or {@code None} for a headless Service
 * @param clusterIPs one per IP family, with the primary one first
 * @param ipFamilies {@code IPv4} and {@code IPv6}, with the primary one first
 * @param ipFamilyPolicy {@code SingleStack}, {@code PreferDualStack} or {@code RequireDualStack}
 * @param externalTrafficPolicy {@code Cluster} or {@code Local}
 * @param loadBalancerIP the deprecated way to request an IP
 * @param ports kept only for the type {@code LoadBalancer}, because only IP sharing depends on them
 * @param selector kept only with {@code externalTrafficPolicy: Local}, where IP sharing depends on it
 * @param externalIPs the IPs that kube-proxy serves, but that no load balancer assigns or announces
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ServiceSpec(
        String type,
        String clusterIP,
        List<String> clusterIPs,
        List<String> ipFamilies,
        String ipFamilyPolicy,
        String externalTrafficPolicy,
        String loadBalancerIP,
        String loadBalancerClass,
        List<ServicePort> ports,
        Map<String, String> selector,
        List<String> externalIPs) {

    /** The type of the Services that get IPs. */
    static final String LOAD_BALANCER = "LoadBalancer";

    /** The spec with no fields set. */
    public static final ServiceSpec EMPTY =
            new ServiceSpec("", "", List.of(), List.of(), "", "", "", "", List.of(), Map.of());

    // Replaces null, which the deserializer passes for absent fields.
    public ServiceSpec {
        type = Compact.text(type);
        clusterIP = Compact.text(clusterIP);
        clusterIPs = Compact.list(clusterIPs);
        ipFamilies = Compact.sharedList(ipFamilies);
        ipFamilyPolicy = Compact.text(ipFamilyPolicy);
        externalTrafficPolicy = Compact.text(externalTrafficPolicy);
        loadBalancerIP = Compact.text(loadBalancerIP);
        loadBalancerClass = Compact.text(loadBalancerClass);
        ports = type.equals(LOAD_BALANCER) ? Compact.sharedList(ports) : List.of();
        selector =
                type.equals(LOAD_BALANCER) && externalTrafficPolicy.equals("Local") ? Compact.map(selector) : Map.of();
        externalIPs = Compact.list(externalIPs);
    }

    /** Creates a spec without {@code externalIPs}. */
    public ServiceSpec(
            String type,
            String clusterIP,
            List<String> clusterIPs,
            List<String> ipFamilies,
            String ipFamilyPolicy,
            String externalTrafficPolicy,
            String loadBalancerIP,
            String loadBalancerClass,
            List<ServicePort> ports,
            Map<String, String> selector) {
        this(
                type,
                clusterIP,
                clusterIPs,
                ipFamilies,
                ipFamilyPolicy,
                externalTrafficPolicy,
                loadBalancerIP,
                loadBalancerClass,
                ports,
                selector,
                List.of());
    }
}
