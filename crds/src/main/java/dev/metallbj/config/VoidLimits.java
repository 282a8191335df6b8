package dev.metallbj.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restrictions of an advertisement that have no effect, because another advertisement announces the same pools from
 * every node, on every interface and for every Service. Advertisements are additive (behaviour 5.4 and 5.6), which
 * users easily overlook when a default advertisement exists.
 *
 * @param limited the name of the restricted advertisement
 * @param limits the ineffective fields: at least one of {@code nodeSelectors}, {@code interfaces} and
 *     {@code serviceSelectors}
 * @param unlimited the name of the unrestricted advertisement
 * @param pools the sorted names of the pools that both announce; never empty
 */
public record VoidLimits(String limited, List<String> limits, String unlimited, List<String> pools) {
    /** The maximum number of pools in a message. */
    private static final int POOLS_NAMED = 3;

    public VoidLimits {
        limits = List.copyOf(limits);
        pools = List.copyOf(pools);
    }

    /**
     * Finds all pairs of a restricted and an unrestricted advertisement that share a pool.
     *
     * @param reaches the selected pools of all advertisements
     */
    public static List<VoidLimits> find(Collection<PoolReach> reaches) {
        List<PoolReach> unlimited = reaches.stream()
                .filter(reach -> limits(reach.advertisement()).isEmpty())
                .toList();
        List<VoidLimits> found = new ArrayList<>();
        for (PoolReach limited : reaches) {
            if (!voidBesideUnlimited(limited.advertisement()).isEmpty()) {
                unlimited.forEach(other -> between(limited, other).ifPresent(found::add));
            }
        }
        return found;
    }

    /**
     * Checks one pair of advertisements. A pool that one of them names counts even if it does not exist yet.
     *
     * @return empty if {@code limited} is unrestricted, {@code unlimited} is restricted, or they share no pool
     */
    public static Optional<VoidLimits> between(PoolReach limited, PoolReach unlimited) {
        List<String> limits = voidBesideUnlimited(limited.advertisement());
        if (limits.isEmpty() || !limits(unlimited.advertisement()).isEmpty()) {
            return Optional.empty();
        }
        Set<String> common = limited.commonWith(unlimited);
        return common.isEmpty()
                ? Optional.empty()
                : Optional.of(new VoidLimits(
                        limited.advertisement().name(),
                        limits,
                        unlimited.advertisement().name(),
                        List.copyOf(common)));
    }

    /** Returns the warning for the restricted advertisement, worded to follow its name. */
    public String ofLimited() {
        return fields()
                + " have no effect for "
                + poolTexts()
                + ", which L2Advertisement "
                + unlimited
                + " announces without restrictions";
    }

    /** Returns the warning for the unrestricted advertisement, worded to follow its name. */
    public String ofUnlimited() {
        return "announces "
                + poolTexts()
                + " without restrictions, so "
                + fields()
                + " of L2Advertisement "
                + limited
                + " have no effect there";
    }

    private String fields() {
        return String.join(", ", limits);
    }

    private String poolTexts() {
        if (pools.size() == 1) {
            return "pool " + pools.getFirst();
        }
        int rest = pools.size() - POOLS_NAMED;
        String named = String.join(", ", pools.subList(0, Math.min(POOLS_NAMED, pools.size())));
        return "pools " + named + (rest > 0 ? " and " + rest + " more" : "");
    }

    private static List<String> limits(L2Advertisement advertisement) {
        List<String> limits = new ArrayList<>();
        if (restricts(advertisement.nodeSelectors())) {
            limits.add("nodeSelectors");
        }
        if (!advertisement.interfaces().isEmpty()) {
            limits.add("interfaces");
        }
        if (restricts(advertisement.serviceSelectors())) {
            limits.add("serviceSelectors");
        }
        return limits;
    }

    // Preferences apply only to the nodes and Services that their advertisement selects, so with preferences those
    // selectors still have an effect.
    private static List<String> voidBesideUnlimited(L2Advertisement advertisement) {
        if (advertisement.preferredNodes().isEmpty()) {
            return limits(advertisement);
        }
        return advertisement.interfaces().isEmpty() ? List.of() : List.of("interfaces");
    }

    private static boolean restricts(List<LabelSelector> selectors) {
        return !selectors.isEmpty() && !selectors.contains(LabelSelector.EVERYTHING);
    }
}
