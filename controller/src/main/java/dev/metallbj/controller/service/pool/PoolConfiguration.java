package dev.metallbj.controller.service.pool;

import dev.metallbj.config.Config;
import dev.metallbj.config.InvalidPool;
import dev.metallbj.config.Pool;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigParser.PartialPools;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The pools from which the controller assigns IPs. Immutable and thread-safe.
 *
 * @param config the stored pools that are valid and overlap no other
 * @param namespaces every namespace with its labels; empty if no pool selects namespaces
 * @param problem why the stored pools are invalid; empty if {@code config} has them all
 * @param expected the pools that the chart values define, which may not be stored yet
 * @param invalidNames the names of the other stored pools
 * @param invalid the other stored pools, as far as Services depend on them
 */
public record PoolConfiguration(
        Config config,
        Map<String, Map<String, String>> namespaces,
        Optional<String> problem,
        List<Pool> expected,
        Set<String> invalidNames,
        List<InvalidPool> invalid) {
    /** Derives the configuration from the stored pools and the result of parsing them. */
    public static PoolConfiguration of(
            List<IPAddressPool> pools,
            ParsedConfig parsed,
            Supplier<Map<String, Map<String, String>>> namespaces,
            List<Pool> expected) {
        PartialPools parts = parsed instanceof ParsedConfig.Valid valid
                ? new PartialPools(valid.config(), List.of())
                : ConfigParser.parsePartially(pools);
        Optional<String> problem =
                parsed instanceof ParsedConfig.Invalid invalid ? Optional.of(invalid.summary()) : Optional.empty();
        boolean needsNamespaces = needsNamespaces(parts.valid())
                || needsNamespaces(parts.invalid().stream().map(InvalidPool::pool));
        Set<String> invalidNames = new HashSet<>();
        pools.forEach(pool -> invalidNames.add(pool.getMetadata().getName()));
        parts.valid().pools().forEach(pool -> invalidNames.remove(pool.name()));
        return new PoolConfiguration(
                parts.valid(),
                needsNamespaces ? namespaces.get() : Map.of(),
                problem,
                expected,
                Set.copyOf(invalidNames),
                parts.invalid());
    }

    /** Returns the valid pools, and the valid entries of the pools that have no other fault than malformed ones. */
    public List<Pool> assignable() {
        return Stream.concat(
                        config.pools().stream(),
                        invalid.stream().filter(InvalidPool::assigns).map(InvalidPool::pool))
                .toList();
    }

    /** Returns whether a pool selects namespaces by label. */
    public static boolean needsNamespaces(Config config) {
        return needsNamespaces(config.pools().stream());
    }

    private static boolean needsNamespaces(Stream<Pool> pools) {
        return pools.flatMap(pool -> pool.serviceAllocation().stream())
                .anyMatch(allocation -> !allocation.namespaceSelectors().isEmpty());
    }
}
