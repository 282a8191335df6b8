package dev.metallbj.controller.service.pool;

import dev.metallbj.config.Config;
import dev.metallbj.config.Pool;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The pools from which the controller assigns IPs. Immutable and thread-safe.
 *
 * @param config the stored pools that are valid and overlap no other
 * @param namespaces every namespace with its labels; empty if no pool selects namespaces
 * @param problem why the stored pools are invalid; empty if {@code config} has them all
 * @param expected the pools that the chart values define, which may not be stored yet
 */
public record PoolConfiguration(
        Config config, Map<String, Map<String, String>> namespaces, Optional<String> problem, List<Pool> expected) {
    /** Derives the configuration from the stored pools and the result of parsing them. */
    public static PoolConfiguration of(
            List<IPAddressPool> pools,
            ParsedConfig parsed,
            Supplier<Map<String, Map<String, String>>> namespaces,
            List<Pool> expected) {
        Config config =
                parsed instanceof ParsedConfig.Valid valid ? valid.config() : ConfigParser.parseAssignable(pools);
        return new PoolConfiguration(
                config,
                needsNamespaces(config) ? namespaces.get() : Map.of(),
                parsed instanceof ParsedConfig.Invalid invalid ? Optional.of(invalid.summary()) : Optional.empty(),
                expected);
    }

    /** Returns whether a pool selects namespaces by label. */
    public static boolean needsNamespaces(Config config) {
        return config.pools().stream()
                .flatMap(pool -> pool.serviceAllocation().stream())
                .anyMatch(allocation -> !allocation.namespaceSelectors().isEmpty());
    }
}
