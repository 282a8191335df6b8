package dev.metallbj.controller.service.request;

import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.runtime.kubernetes.model.LoadBalancerIngress;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.kubernetes.model.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Converts a cached Service into a {@link ServiceView}. Pure; any thread. */
public final class ServiceViews {

    /** The API server's default: packets reach the node with the Service's IP as their destination. */
    private static final String DEFAULT_IP_MODE = "VIP";

    private ServiceViews() {}

    public static ServiceKey key(Service service) {
        return new ServiceKey(service.namespace(), service.name());
    }

    public static boolean isLoadBalancer(Service service) {
        return service.getSpec().type().equals("LoadBalancer");
    }

    /** Returns the fields that planning depends on. */
    public static ServiceView of(Service service) {
        ServiceSpec spec = service.getSpec();
        return new ServiceView(
                key(service),
                service.uid(),
                service.revision(),
                service.created(),
                service.labels(),
                ServiceAnnotations.of(service.annotations()),
                spec.type(),
                spec.loadBalancerClass(),
                spec.loadBalancerIP(),
                clusterIps(spec),
                families(spec),
                spec.ipFamilyPolicy(),
                spec.externalTrafficPolicy(),
                selector(spec.selector()),
                PortLists.of(spec.ports()),
                ingress(service),
                !ingress(service).equals(entries(service)),
                condition(service),
                service.isAssignedConditionRemoved(),
                StoredState.lastKnown(service));
    }

    /** Returns {@code status.loadBalancer.ingress[].ip} in order, without entries that have only a hostname. */
    public static List<String> ingress(Service service) {
        List<String> addresses = new ArrayList<>(2);
        for (LoadBalancerIngress entry : service.getStatus().loadBalancer().ingress()) {
            if (!entry.ip().isEmpty()) {
                addresses.add(entry.ip());
            }
        }
        return addresses;
    }

    /**
     * Returns each ingress entry as a string: the IP if the entry is as this controller writes it, and all its fields
     * otherwise.
     */
    public static List<String> entries(Service service) {
        List<String> entries = new ArrayList<>(2);
        for (LoadBalancerIngress entry : service.getStatus().loadBalancer().ingress()) {
            boolean plain = entry.hostname().isEmpty()
                    && (entry.ipMode().isEmpty() || entry.ipMode().equals(DEFAULT_IP_MODE));
            entries.add(plain ? entry.ip() : entry.ip() + " " + entry.hostname() + " " + entry.ipMode());
        }
        return entries;
    }

    /** Returns the Assigned condition, if present. */
    public static Optional<AssignedCondition> condition(Service service) {
        return service.getStatus()
                .assigned()
                .map(condition -> new AssignedCondition(
                        condition.status().equals("True"), condition.reason(), condition.message()));
    }

    /** Formats a selector as {@code a=b,c=d}, sorted by key, for comparison (behaviour 3.3). */
    static String selector(Map<String, String> selector) {
        StringJoiner text = new StringJoiner(",");
        new TreeMap<>(selector).forEach((key, value) -> text.add(key + "=" + value));
        return text.toString();
    }

    private static List<String> clusterIps(ServiceSpec spec) {
        if (spec.clusterIPs().isEmpty() && !spec.clusterIP().isEmpty()) {
            return List.of(spec.clusterIP());
        }
        return spec.clusterIPs();
    }

    private static List<IpFamily> families(ServiceSpec spec) {
        List<IpFamily> families = new ArrayList<>(2);
        for (String family : spec.ipFamilies()) {
            switch (family) {
                case "IPv4" -> families.add(IpFamily.IPV4);
                case "IPv6" -> families.add(IpFamily.IPV6);
                default -> {
                    // The API server accepts no other family.
                }
            }
        }
        return families;
    }
}
