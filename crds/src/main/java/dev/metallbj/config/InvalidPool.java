package dev.metallbj.config;

import java.util.Set;

/**
 * A stored pool that is invalid or overlaps another, but that Services would use once it is corrected (behaviour 1.7).
 * Immutable.
 *
 * @param pool the pool without its malformed parts
 * @param malformedFamilies the IP families that its malformed entries may be meant to have
 * @param assigns whether malformed entries are its only fault, so that the other entries may assign IPs
 */
public record InvalidPool(Pool pool, Set<IpFamily> malformedFamilies, boolean assigns) {
    public InvalidPool {
        malformedFamilies = Set.copyOf(malformedFamilies);
    }
}
