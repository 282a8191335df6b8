package dev.metallbj.election;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields that the election uses from a Service that has an IP.
 *
 * @param trafficPolicy {@code spec.externalTrafficPolicy}
 * @param sharesIp whether it has the {@code allow-shared-ip} annotation under either prefix, even with an empty value
 * @param ips {@code status.loadBalancer.ingress[].ip} in order; never empty. The first one determines the hash
 * @param endpoints the summary of all its EndpointSlices
 * @param home its home node, if it has one
 */
public record ServiceView(
        String namespace,
        String name,
        Map<String, String> labels,
        TrafficPolicy trafficPolicy,
        boolean sharesIp,
        List<IpAddress> ips,
        Endpoints endpoints,
        Optional<HomeNode> home) {
    /** The values of {@code spec.externalTrafficPolicy}. */
    public enum TrafficPolicy {
        /** Any node forwards to any endpoint; also when the field is absent. */
        CLUSTER,
        /** A node forwards to its own endpoints only. */
        LOCAL
    }

    /** @throws IllegalArgumentException if there is no IP to announce */
    public ServiceView {
        labels = Map.copyOf(labels);
        ips = List.copyOf(ips);
        if (ips.isEmpty()) {
            throw new IllegalArgumentException(namespace + "/" + name + " has no address to elect a node for");
        }
    }

    /** Returns a copy for which every node can serve traffic. */
    public ServiceView withClusterPolicy() {
        return trafficPolicy == TrafficPolicy.CLUSTER
                ? this
                : new ServiceView(namespace, name, labels, TrafficPolicy.CLUSTER, sharesIp, ips, endpoints, home);
    }

    /** Creates a view without a home node. */
    public ServiceView(
            String namespace,
            String name,
            Map<String, String> labels,
            TrafficPolicy trafficPolicy,
            boolean sharesIp,
            List<IpAddress> ips,
            Endpoints endpoints) {
        this(namespace, name, labels, trafficPolicy, sharesIp, ips, endpoints, Optional.empty());
    }

    /** Returns a copy with another home node. */
    public ServiceView withHome(Optional<HomeNode> other) {
        return new ServiceView(namespace, name, labels, trafficPolicy, sharesIp, ips, endpoints, other);
    }

    /** Returns a copy with other endpoints. */
    public ServiceView withEndpoints(Endpoints other) {
        return new ServiceView(namespace, name, labels, trafficPolicy, sharesIp, ips, other, home);
    }

    /** Returns the IP whose hash ranks the nodes for all IPs of the Service. */
    public IpAddress rankingIp() {
        return ips.getFirst();
    }

    /** Returns whether traffic at the node finds an endpoint. {@link TrafficPolicy#LOCAL} requires a local one. */
    public boolean canServeFrom(String node) {
        return trafficPolicy == TrafficPolicy.CLUSTER
                || endpoints.servingNodes().contains(node);
    }

    /** Returns whether the Service needs a local endpoint, and the node has no ready one. */
    public boolean lacksReadyEndpoint(String node) {
        return trafficPolicy == TrafficPolicy.LOCAL && !endpoints.readyNodes().contains(node);
    }
}
