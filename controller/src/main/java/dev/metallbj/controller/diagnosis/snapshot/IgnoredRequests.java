package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import java.util.List;

/**
 * The Services that seem to expect an IP from this installation, but do not request it in a way that has an effect.
 *
 * @param otherClass the LoadBalancer Services of another class that have no address, sorted by namespace and name
 * @param externalIps the entries of {@code spec.externalIPs} that are in a pool, in the same order
 * @param unmanagedIps the IPs of our pools in the status of Services of another class, in the same order
 */
public record IgnoredRequests(
        List<UnmanagedService> otherClass, List<ExternalIp> externalIps, List<UnmanagedIp> unmanagedIps) {
    public static final IgnoredRequests NONE = new IgnoredRequests(List.of(), List.of(), List.of());

    /** An entry of {@code spec.externalIPs}, of a Service of any type. */
    public record ExternalIp(ServiceKey service, IpAddress ip, String pool) {}

    /**
     * An IP of one of our pools in the status of a LoadBalancer Service of another class. Our speakers do not announce
     * it for that Service, but another load balancer may. A Service of this installation can have the same IP.
     */
    public record UnmanagedIp(UnmanagedService service, IpAddress ip, String pool) {}

    /** Returns the Services of another class that have this IP of our pools in their status, sorted by name. */
    public List<UnmanagedService> unmanagedHoldersOf(IpAddress ip) {
        return unmanagedIps.stream()
                .filter(entry -> entry.ip.equals(ip))
                .map(UnmanagedIp::service)
                .toList();
    }
}
