package dev.metallbj.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A snapshot of all pools and advertisements in the operator's namespace.
 *
 * <p>The parser in {@code dev.metallbj.crd} builds it after validation, so its ranges never overlap.
 */
public final class Config {
    /** A configuration without pools, under which nothing is allocated or announced. */
    public static final Config EMPTY = new Config(List.of(), List.of());

    private record OwnedRange(IpRange range, Pool pool) {}

    private final TreeMap<String, Pool> pools = new TreeMap<>();
    private final List<Layer2Advertisement> advertisements;
    // The ranges by first address. Each family has its own map, because IPv4 addresses lie numerically inside ::/0.
    private final Map<IpFamily, TreeMap<IpAddress, OwnedRange>> ranges = new HashMap<>();
    private final Map<String, List<Layer2Advertisement>> advertisementsByPool = new HashMap<>();

    public Config(List<Pool> pools, List<Layer2Advertisement> advertisements) {
        this.advertisements = List.copyOf(advertisements);
        for (Pool pool : pools) {
            this.pools.put(pool.name(), pool);
            for (IpRange range : pool.ranges()) {
                ranges.computeIfAbsent(range.family(), _ -> new TreeMap<>())
                        .put(range.first(), new OwnedRange(range, pool));
            }
        }
        Map<String, Map<String, String>> labels = labels(pools);
        for (Layer2Advertisement advertisement : advertisements) {
            for (String pool : PoolSelection.of(advertisement, labels).pools()) {
                advertisementsByPool
                        .computeIfAbsent(pool, _ -> new ArrayList<>())
                        .add(advertisement);
            }
        }
        advertisementsByPool.replaceAll((_, selecting) -> List.copyOf(selecting));
    }

    /** Returns the labels of each pool, by pool name. */
    public static Map<String, Map<String, String>> labels(List<Pool> pools) {
        Map<String, Map<String, String>> labels = new HashMap<>();
        pools.forEach(pool -> labels.put(pool.name(), pool.labels()));
        return labels;
    }

    /** Returns the pools, sorted by name. */
    public List<Pool> pools() {
        return List.copyOf(pools.values());
    }

    public List<Layer2Advertisement> advertisements() {
        return advertisements;
    }

    public Optional<Pool> pool(String name) {
        return Optional.ofNullable(pools.get(name));
    }

    /** Returns the pool that may assign this address. Takes O(log n) time in the number of ranges. */
    public Optional<Pool> poolOf(IpAddress address) {
        TreeMap<IpAddress, OwnedRange> ofFamily = ranges.get(address.family());
        if (ofFamily == null) {
            return Optional.empty();
        }
        Map.Entry<IpAddress, OwnedRange> below = ofFamily.floorEntry(address);
        if (below == null || !below.getValue().range().contains(address)) {
            return Optional.empty();
        }
        Pool pool = below.getValue().pool();
        return pool.avoidBuggyIps() && address.confusesBuggyDevices() ? Optional.empty() : Optional.of(pool);
    }

    /** Returns the advertisements that select the pool, in configuration order; none if the pool is unknown. */
    public List<Layer2Advertisement> advertisementsOf(String pool) {
        return advertisementsByPool.getOrDefault(pool, List.of());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Config that && pools.equals(that.pools) && advertisements.equals(that.advertisements);
    }

    @Override
    public int hashCode() {
        return 31 * pools.hashCode() + advertisements.hashCode();
    }
}
