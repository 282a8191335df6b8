package dev.metallbj.controller.service.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What planning needs to know about pools that the allocator cannot use. Immutable.
 *
 * @param problem why the stored pools are invalid; empty if all are valid
 * @param invalid the names of the invalid pools
 * @param expected the pools that the chart values define, which may not be stored yet
 */
public record PoolContext(Optional<String> problem, Set<String> invalid, List<Pool> expected) {
    /** All pools are valid, and the chart values define none. */
    public static final PoolContext NONE = new PoolContext(Optional.empty(), Set.of(), List.of());

    /**
     * Returns whether the chart values define a pool for this IP, which admission webhooks can delay for any time. If the
     * Service's own pool exists and is not from the values, a user has removed the IP from it instead.
     */
    boolean expects(IpAddress address, String ownPool, boolean ownPoolExists) {
        return (!ownPoolExists || expected.stream().anyMatch(pool -> pool.name().equals(ownPool)))
                && expected.stream().anyMatch(pool -> pool.contains(address));
    }
}
