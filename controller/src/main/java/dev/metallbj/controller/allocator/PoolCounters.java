package dev.metallbj.controller.allocator;

import dev.metallbj.config.Pool;

/**
 * The counters in the status of an {@code IPAddressPool}. All saturate at 2^63-1.
 *
 * @param assignedIpv4 the IPv4 addresses in use; a shared one counts once
 * @param assignedIpv6 the same for IPv6
 * @param availableIpv4 the unused IPv4 addresses that a Service could get without requesting them
 * @param availableIpv6 the same for IPv6
 * @param services the number of Services with IPs from this pool
 */
public record PoolCounters(long assignedIpv4, long assignedIpv6, long availableIpv4, long availableIpv6, int services) {
    /** Returns the number of usable IPv4 addresses, both assigned and free. */
    public long totalIpv4() {
        return Pool.saturatingAdd(assignedIpv4, availableIpv4);
    }

    public long totalIpv6() {
        return Pool.saturatingAdd(assignedIpv6, availableIpv6);
    }
}
