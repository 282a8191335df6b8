package dev.metallbj.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A validated {@code IPAddressPool}.
 *
 * @param name unique among the pools
 * @param labels the labels of the custom resource, which advertisements can select
 * @param ranges the entries of {@code spec.addresses} in their original order; those of a valid pool do not overlap
 * @param autoAssign whether Services that do not request this pool may get its addresses
 * @param avoidBuggyIps whether IPv4 addresses that end in .0 or .255 are skipped
 * @param serviceAllocation if empty, every Service may use the pool
 */
public record Pool(
        String name,
        Map<String, String> labels,
        List<IpRange> ranges,
        boolean autoAssign,
        boolean avoidBuggyIps,
        Optional<ServiceAllocation> serviceAllocation) {
    public Pool {
        labels = Map.copyOf(labels);
        ranges = List.copyOf(ranges);
    }

    /** Returns whether the pool may assign this address. */
    public boolean contains(IpAddress address) {
        if (avoidBuggyIps && address.confusesBuggyDevices()) {
            return false;
        }
        for (IpRange range : ranges) {
            if (range.contains(address)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of assignable addresses in one family, capped at 2^63-1. */
    public long size(IpFamily family) {
        long size = 0;
        for (IpRange range : ranges) {
            if (range.family() == family) {
                size = saturatingAdd(size, range.size() - (avoidBuggyIps ? range.buggyCount() : 0));
            }
        }
        return size;
    }

    /** Returns the number of assignable addresses in both families, capped at 2^63-1. */
    public long size() {
        return saturatingAdd(size(IpFamily.IPV4), size(IpFamily.IPV6));
    }

    /** Adds two address counts. The sum is capped at 2^63-1. */
    public static long saturatingAdd(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }
}
