package dev.metallbj.config;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pools that one advertisement selects. Resolving them once keeps the cost linear when a thousand advertisements
 * name one pool each.
 *
 * @param pools the names of the selected pools that exist
 * @param missing the names that the advertisement lists but that do not exist
 */
public record PoolSelection(Layer2Advertisement advertisement, Set<String> pools, Set<String> missing) {

    /**
     * Resolves the pools of one advertisement.
     *
     * @param labels the labels of every existing pool, by pool name; must not be modified afterwards
     */
    public static PoolSelection of(Layer2Advertisement advertisement, Map<String, Map<String, String>> labels) {
        if (advertisement.pools().isEmpty() && advertisement.poolSelectors().isEmpty()) {
            return new PoolSelection(advertisement, labels.keySet(), Set.of());
        }
        Set<String> pools = new HashSet<>();
        Set<String> missing = new HashSet<>();
        for (String name : advertisement.pools()) {
            (labels.containsKey(name) ? pools : missing).add(name);
        }
        if (!advertisement.poolSelectors().isEmpty()) {
            labels.forEach((name, ofPool) -> {
                if (advertisement.selectsPool(name, ofPool)) {
                    pools.add(name);
                }
            });
        }
        return new PoolSelection(advertisement, pools, missing);
    }

    /** Returns the sorted names of the pools that both select, including missing pools that one of them names. */
    Set<String> findCommonPools(PoolSelection other) {
        Set<String> common = new TreeSet<>();
        boolean isSmaller = pools.size() <= other.pools.size();
        Set<String> more = isSmaller ? other.pools : pools;
        for (String name : isSmaller ? pools : other.pools) {
            if (more.contains(name)) {
                common.add(name);
            }
        }
        addMissing(common, other);
        other.addMissing(common, this);
        return common;
    }

    private void addMissing(Set<String> common, PoolSelection other) {
        for (String name : missing) {
            if (other.advertisement.selectsPool(name, Map.of())) {
                common.add(name);
            }
        }
    }
}
