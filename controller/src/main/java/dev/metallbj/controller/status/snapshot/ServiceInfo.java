package dev.metallbj.controller.status.snapshot;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Instant;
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
 * @param shortfall present if the controller reports that the Service lacks an IP that it requests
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
        Optional<Shortfall> shortfall) {

    /**
     * The condition {@code metallb.io/Assigned} of a Service that lacks an IP.
     *
     * @param requestedPool the value of {@code metallb.io/address-pool}; empty if it is not set
     */
    public record Shortfall(String reason, String message, Instant since, String requestedPool) {}

    public List<IpAddress> ips() {
        return addresses.stream()
                .flatMap(address -> IpAddress.tryParse(address).stream())
                .toList();
    }

    public ServiceInfo withHome(String node) {
        Optional<HomeNode> newest = Optional.of(new HomeNode(node, Long.MAX_VALUE));
        return new ServiceInfo(
                key, created, labels, addresses, pool, ports, newest, isLocal, sharesIp, unknownAnnotations, shortfall);
    }
}
