package dev.metallbj.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Limits of an advertisement that keep nothing back, because another advertisement announces the same pools from every node, on every interface and
 * for every Service. Advertisements add up (behaviour 5.4 and 5.6), which is easily overlooked where a default one exists.
 *
 * @param limited name of the advertisement whose limits are void
 * @param limits the fields in question, at least one of {@code nodeSelectors}, {@code interfaces} and {@code serviceSelectors}
 * @param unlimited name of the advertisement without limits
 * @param pools names of the pools that both announce, sorted, at least one
 */
public record VoidLimits(String limited, List<String> limits, String unlimited, List<String> pools) {
    /** Pools in one sentence. */
    private static final int POOLS_NAMED = 3;

    public VoidLimits {
        limits = List.copyOf(limits);
        pools = List.copyOf(pools);
    }

    /**
     * All pairs of a limited and an unlimited advertisement that have a pool in common.
     *
     * @param reaches of all advertisements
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
     * What becomes of one advertisement's limits beside another one. A pool that one of them names counts also when it does not exist yet.
     *
     * @return empty when {@code limited} has no limits or {@code unlimited} has some, or when they have no pool in common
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

    /** About the limited advertisement, to be read after its name. */
    public String ofLimited() {
        return fields()
                + " have no effect for "
                + poolTexts()
                + ", which L2Advertisement "
                + unlimited
                + " announces without restrictions";
    }

    /** About the unlimited advertisement, to be read after its name. */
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

    // Preferences count only for the nodes and Services that their advertisement selects, so there these still matter.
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
