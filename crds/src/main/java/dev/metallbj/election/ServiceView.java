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
 * @param assignedFrom the pool that assigned its IPs, or an empty string if it is unknown
 * @param sharedIp present if the view stands for all Services that share its IPs; see {@link Election#withSharers}
 */
public record ServiceView(
        String namespace,
        String name,
        Map<String, String> labels,
        TrafficPolicy trafficPolicy,
        boolean sharesIp,
        List<IpAddress> ips,
        Endpoints endpoints,
        Optional<HomeNode> home,
        String assignedFrom,
        Optional<SharedIp> sharedIp) {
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
        Optional<SharedIp> all = sharedIp.map(shared -> new SharedIp(
                shared.services().stream().map(ServiceView::withClusterPolicy).toList()));
        return new ServiceView(
                namespace, name, labels, TrafficPolicy.CLUSTER, sharesIp, ips, endpoints, home, assignedFrom, all);
    }

    /** Creates the view of a single Service. */
    public ServiceView(
            String namespace,
            String name,
            Map<String, String> labels,
            TrafficPolicy trafficPolicy,
            boolean sharesIp,
            List<IpAddress> ips,
            Endpoints endpoints,
            Optional<HomeNode> home) {
        this(namespace, name, labels, trafficPolicy, sharesIp, ips, endpoints, home, "", Optional.empty());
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
        return new ServiceView(
                namespace, name, labels, trafficPolicy, sharesIp, ips, endpoints, other, assignedFrom, sharedIp);
    }

    /** Returns the view of this Service alone, with other endpoints. */
    public ServiceView withEndpoints(Endpoints other) {
        return new ServiceView(
                namespace, name, labels, trafficPolicy, sharesIp, ips, other, home, assignedFrom, Optional.empty());
    }

    ServiceView withSharedIp(SharedIp shared) {
        return new ServiceView(
                namespace,
                name,
                labels,
                trafficPolicy,
                sharesIp,
                ips,
                endpoints,
                home,
                assignedFrom,
                Optional.of(shared));
    }

    /** Returns the view without the other Services that share its IPs. */
    public ServiceView alone() {
        return sharedIp.isEmpty() ? this : withEndpoints(endpoints);
    }

    /** Returns namespace/name. */
    public String key() {
        return namespace + "/" + name;
    }

    /** Returns whether the Service, or any Service of a shared IP, has a usable endpoint. */
    boolean hasEndpoints() {
        return sharedIp.isPresent() ? !sharedIp.get().services().isEmpty() : endpoints.anyServing();
    }

    /** Returns whether the node can serve other Services of the shared IP, but not this one. */
    public boolean isLeftOutOn(String node) {
        return canServeFrom(node) && !alone().canServeFrom(node);
    }

    /** Returns the IP whose hash ranks the nodes for all IPs of the Service. */
    public IpAddress rankingIp() {
        return ips.getFirst();
    }

    /**
     * Returns whether traffic at the node finds an endpoint. {@link TrafficPolicy#LOCAL} requires a local one. For a
     * shared IP, one of its Services is enough.
     */
    public boolean canServeFrom(String node) {
        if (sharedIp.isPresent()) {
            return sharedIp.get().countServed(node) > 0;
        }
        return trafficPolicy == TrafficPolicy.CLUSTER
                || endpoints.servingNodes().contains(node);
    }

    /**
     * Returns whether the Service needs a local endpoint, and the node has no ready one. For a shared IP, see
     * {@link SharedIp#lacksReadyEndpoint}.
     */
    public boolean lacksReadyEndpoint(String node) {
        if (sharedIp.isPresent()) {
            return sharedIp.get().lacksReadyEndpoint(node);
        }
        return trafficPolicy == TrafficPolicy.LOCAL && !endpoints.readyNodes().contains(node);
    }
}
