package dev.metallbj.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A snapshot of all pools and advertisements in the operator's namespace.
 *
 * <p>The parser in {@code dev.metallbj.crd} builds it. Its ranges overlap only if it {@link #hasInvalidPools}, and such
 * a configuration must not be used to assign IPs.
 */
public final class Config {
    /** A configuration without pools, under which nothing is allocated or announced. */
    public static final Config EMPTY = new Config(List.of(), List.of());

    private record OwnedRange(IpRange range, Pool pool, int rank) {
        boolean mayAssign(IpAddress address) {
            return range.contains(address) && !(pool.avoidBuggyIps() && address.confusesBuggyDevices());
        }
    }

    private final TreeMap<String, Pool> pools = new TreeMap<>();
    private final List<Layer2Advertisement> advertisements;
    // The ranges by first address. Each family has its own map, because IPv4 addresses lie numerically inside ::/0.
    private final Map<IpFamily, TreeMap<IpAddress, OwnedRange>> ranges = new HashMap<>();
    // The ranges that overlap one in the maps. There are none in a valid configuration, and usually few otherwise.
    private final List<OwnedRange> overlapping = new ArrayList<>();
    private final Map<String, List<Layer2Advertisement>> advertisementsByPool = new HashMap<>();
    private final List<Pool> rankedPools;
    private final boolean hasInvalidPools;

    /** Creates a configuration of valid pools. */
    public Config(List<Pool> pools, List<Layer2Advertisement> advertisements) {
        this(pools, advertisements, false);
    }

    /** @param pools in order of precedence for an address that several of them contain */
    public Config(List<Pool> pools, List<Layer2Advertisement> advertisements, boolean hasInvalidPools) {
        this.advertisements = List.copyOf(advertisements);
        this.rankedPools = List.copyOf(pools);
        this.hasInvalidPools = hasInvalidPools;
        for (int rank = 0; rank < pools.size(); rank++) {
            Pool pool = pools.get(rank);
            this.pools.put(pool.name(), pool);
            for (IpRange range : pool.ranges()) {
                index(new OwnedRange(range, pool, rank));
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

    private void index(OwnedRange owned) {
        IpRange range = owned.range();
        TreeMap<IpAddress, OwnedRange> ofFamily = ranges.computeIfAbsent(range.family(), _ -> new TreeMap<>());
        Map.Entry<IpAddress, OwnedRange> below = ofFamily.floorEntry(range.last());
        if (below != null && below.getValue().range().overlaps(range)) {
            overlapping.add(owned);
        } else {
            ofFamily.put(range.first(), owned);
        }
    }

    /** Returns the same pools with other advertisements. */
    public Config withAdvertisements(List<Layer2Advertisement> others) {
        return new Config(rankedPools, others, hasInvalidPools);
    }

    /** Returns whether pools may overlap, or lack entries that could not be parsed. */
    public boolean hasInvalidPools() {
        return hasInvalidPools;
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

    /** Returns the first pool that may assign this address. Takes O(log n) time in the number of ranges. */
    public Optional<Pool> poolOf(IpAddress address) {
        List<Pool> found = poolsOf(address);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }

    /**
     * Returns the pool of a Service's IPs; empty if no single pool has them all.
     *
     * <p>While a pool is invalid, the ranges may not show the pool: several pools can contain an IP, or none. The IPs
     * then stay in the pool that assigned them, unless only other pools contain one of them.
     *
     * @param assignedFrom the name of the pool that assigned the IPs, or an empty string if it is unknown
     */
    public Optional<Pool> poolOf(List<IpAddress> ips, String assignedFrom) {
        Pool assigner = hasInvalidPools ? pools.get(assignedFrom) : null;
        if (assigner != null
                && ips.stream().map(this::poolsOf).allMatch(found -> found.isEmpty() || found.contains(assigner))) {
            return Optional.of(assigner);
        }
        List<Pool> common = new ArrayList<>(poolsOf(ips.getFirst()));
        for (IpAddress ip : ips.subList(1, ips.size())) {
            common.retainAll(poolsOf(ip));
        }
        return common.isEmpty() ? Optional.empty() : Optional.of(common.getFirst());
    }

    /** Returns the pools that may assign this address, in order of precedence. */
    private List<Pool> poolsOf(IpAddress address) {
        TreeMap<IpAddress, OwnedRange> ofFamily = ranges.get(address.family());
        Map.Entry<IpAddress, OwnedRange> below = ofFamily == null ? null : ofFamily.floorEntry(address);
        if (overlapping.isEmpty()) {
            return below != null && below.getValue().mayAssign(address)
                    ? List.of(below.getValue().pool())
                    : List.of();
        }
        return Stream.concat(Stream.ofNullable(below).map(Map.Entry::getValue), overlapping.stream())
                .filter(owned -> owned.mayAssign(address))
                .sorted(Comparator.comparingInt(OwnedRange::rank))
                .map(OwnedRange::pool)
                .toList();
    }

    /** Returns the advertisements that select the pool, in configuration order; none if the pool is unknown. */
    public List<Layer2Advertisement> advertisementsOf(String pool) {
        return advertisementsByPool.getOrDefault(pool, List.of());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Config that
                && hasInvalidPools == that.hasInvalidPools
                && (hasInvalidPools ? rankedPools.equals(that.rankedPools) : pools.equals(that.pools))
                && advertisements.equals(that.advertisements);
    }

    @Override
    public int hashCode() {
        return 31 * pools.hashCode() + advertisements.hashCode();
    }
}
