package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import java.util.List;

/**
 * The Services that seem to expect an IP from this installation, but do not request it in a way that has an effect.
 *
 * @param otherClass the LoadBalancer Services of another class that have no address, sorted by namespace and name
 * @param externalIps the entries of {@code spec.externalIPs} that are in a pool, in the same order
 */
public record IgnoredRequests(List<UnmanagedService> otherClass, List<ExternalIp> externalIps) {
    public static final IgnoredRequests NONE = new IgnoredRequests(List.of(), List.of());

    /** An entry of {@code spec.externalIPs}, of a Service of any type. */
    public record ExternalIp(ServiceKey service, IpAddress ip, String pool) {}
}
