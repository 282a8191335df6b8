package dev.metallbj.controller.service.pool;

import dev.metallbj.config.Config;
import java.util.Map;
import java.util.Optional;

/**
 * The pools from which the controller assigns IPs. Immutable and thread-safe.
 *
 * @param config the last valid pools that this process has seen; empty if it has seen none
 * @param namespaces every namespace with its labels; empty if no pool selects namespaces
 * @param problem why the stored pools are invalid; empty if {@code config} has the stored pools
 */
public record PoolConfiguration(Config config, Map<String, Map<String, String>> namespaces, Optional<String> problem) {
    /** Returns valid pools that select no namespaces. */
    public static PoolConfiguration of(Config config) {
        return new PoolConfiguration(config, Map.of(), Optional.empty());
    }

    /** Returns the same pools as a substitute for stored pools that have this problem. */
    public PoolConfiguration withProblem(String summary) {
        return new PoolConfiguration(config, namespaces, Optional.of(summary));
    }
}
