package dev.metallbj.controller.diagnosis.snapshot;

import static java.util.Optional.empty;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.RequestedAddresses;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A LoadBalancer Service of this installation. A snapshot may hold 10,000 of these.
 *
 * @param pool the pool that contains its IPs; empty if there is none
 * @param ports such as {@code 80/TCP}
 * @param isLocal whether {@code externalTrafficPolicy} is {@code Local}
 * @param unknownAnnotations the keys with a MetalLB prefix that have no effect
 * @param awaitedFinalizers empty unless the Service is being deleted
 * @param requested the IPs that it requests
 * @param allocationFailure present if the controller reports that the Service lacks an IP that it requests
 */
public record ServiceInfo(
        ServiceKey key,
        Instant created,
        Map<String, String> labels,
        List<String> addresses,
        String pool,
        List<String> ports,
        Optional<HomeNode> home,
        boolean isLocal,
        boolean sharesIp,
        List<String> unknownAnnotations,
        List<String> awaitedFinalizers,
        RequestedAddresses requested,
        Optional<AllocationFailure> allocationFailure) {
    public static final Comparator<ServiceInfo> ORDER = Comparator.comparing(ServiceInfo::key);

    /** The key of a Service that does not exist yet. Its endpoints are unknown, rather than missing. */
    public static final ServiceKey HYPOTHETICAL = new ServiceKey("", "");

    public static final RequestedAddresses NO_REQUEST = new RequestedAddresses.None();

    /**
     * Why a Service lacks an IP: its condition {@code metallb.io/Assigned}, or the API server's rejection of it.
     *
     * @param requestedPool the value of {@code metallb.io/address-pool}; empty if it is not set
     */
    public record AllocationFailure(String reason, String message, String requestedPool) {
        public static final String WRITE_REJECTED = "WriteRejected";
    }

    /** Creates a Service without any options, to look up a key or to test a pool. */
    public static ServiceInfo of(ServiceKey key, List<String> addresses, String pool) {
        List<String> none = List.of();
        return new ServiceInfo(
                key,
                Instant.EPOCH,
                Map.of(),
                addresses,
                pool,
                none,
                empty(),
                false,
                false,
                none,
                none,
                NO_REQUEST,
                empty());
    }

    /** Returns {@code namespace/name}. */
    public String name() {
        return key.toString();
    }

    /** Returns whether the Service is in this namespace. An empty string matches all namespaces. */
    public boolean isIn(String namespace) {
        return namespace.isEmpty() || namespace.equals(key.namespace());
    }

    /** Returns whether the Service requests specific IPs, even malformed ones. */
    public boolean requestsIps() {
        return !(requested instanceof RequestedAddresses.None);
    }

    public String homeNode() {
        return home.map(HomeNode::name).orElse("");
    }

    public List<IpAddress> ips() {
        return addresses.stream()
                .flatMap(address -> IpAddress.tryParse(address).stream())
                .toList();
    }

    /** Returns the family of one of the {@link #addresses}, without parsing it. */
    public static IpFamily familyOf(String address) {
        return address.contains(":") ? IpFamily.IPV6 : IpFamily.IPV4;
    }

    public ServiceInfo withHome(String node) {
        Optional<HomeNode> newest = Optional.of(new HomeNode(node, Long.MAX_VALUE));
        return new ServiceInfo(
                key,
                created,
                labels,
                addresses,
                pool,
                ports,
                newest,
                isLocal,
                sharesIp,
                unknownAnnotations,
                awaitedFinalizers,
                requested,
                allocationFailure);
    }
}
