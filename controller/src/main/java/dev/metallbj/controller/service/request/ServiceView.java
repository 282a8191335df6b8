package dev.metallbj.controller.service.request;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.AllocationRequest;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.allocator.ServicePort;
import dev.metallbj.controller.allocator.SharingKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a Service that planning depends on. Strings are as the API server stores them, and empty if unset.
 *
 * @param key the namespace and name
 * @param uid {@code metadata.uid}
 * @param revision {@code metadata.resourceVersion}; 0 if that is not a number
 * @param created {@code metadata.creationTimestamp}; older Services are served first
 * @param annotations the MetalLB annotations
 * @param type {@code spec.type}; empty means ClusterIP
 * @param loadBalancerClass {@code spec.loadBalancerClass}
 * @param loadBalancerIp {@code spec.loadBalancerIP}
 * @param clusterIps {@code spec.clusterIPs}, or else {@code spec.clusterIP}; may contain {@code None}
 * @param ipFamilies {@code spec.ipFamilies}
 * @param ipFamilyPolicy {@code SingleStack}, {@code PreferDualStack} or {@code RequireDualStack}
 * @param externalTrafficPolicy {@code Cluster} or {@code Local}; empty means {@code Cluster}
 * @param selector {@code spec.selector} as {@code a=b,c=d}, sorted by key
 * @param ports {@code spec.ports}
 * @param ingress {@code status.loadBalancer.ingress[].ip}, without entries that have only a hostname
 * @param foreignIngress whether the ingress has something that this controller does not write: a hostname or another
 *     {@code ipMode}
 * @param condition the Assigned condition, if present
 * @param conditionRemoved whether another client removed that condition
 * @param state the stored home node and address history, including conditions that another client removed
 */
public record ServiceView(
        ServiceKey key,
        String uid,
        long revision,
        Instant created,
        Map<String, String> labels,
        ServiceAnnotations annotations,
        String type,
        String loadBalancerClass,
        String loadBalancerIp,
        List<String> clusterIps,
        List<IpFamily> ipFamilies,
        String ipFamilyPolicy,
        String externalTrafficPolicy,
        String selector,
        List<ServicePort> ports,
        List<String> ingress,
        boolean foreignIngress,
        Optional<AssignedCondition> condition,
        boolean conditionRemoved,
        StoredState state) {
    public ServiceView {
        labels = Map.copyOf(labels);
        clusterIps = List.copyOf(clusterIps);
        ipFamilies = List.copyOf(ipFamilies);
        ports = List.copyOf(ports);
        ingress = List.copyOf(ingress);
    }

    public boolean isLoadBalancer() {
        return type.equals("LoadBalancer");
    }

    /**
     * Returns whether the Service was created with an address history, as from a backup, and has had no IP since.
     */
    public boolean isRestored() {
        return isLoadBalancer()
                && ingress.isEmpty()
                && state.history().isEmpty()
                && state.historyAnnotation().isPresent();
    }

    /** Returns the IPs in the status, without entries that cannot be parsed. */
    public List<IpAddress> addresses() {
        return ParsedAddresses.skipMalformed(ingress);
    }

    /** Returns the properties that the allocator needs. */
    public AllocationRequest allocationRequest() {
        return new AllocationRequest(key, labels, ports, sharing());
    }

    // Local with an empty selector counts as Cluster, because nothing ties the IP to a node (behaviour 3.3).
    private SharingKey sharing() {
        String sharingKey = annotations.allowSharedIp();
        if (sharingKey.isEmpty()) {
            return SharingKey.NONE;
        }
        boolean isLocal = externalTrafficPolicy.equals("Local");
        return new SharingKey(sharingKey, isLocal ? selector : "", isLocal, annotations.allowsMixedBackends());
    }
}
