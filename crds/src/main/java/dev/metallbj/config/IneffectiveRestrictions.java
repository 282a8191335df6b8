package dev.metallbj.config;

import dev.metallbj.text.Truncation;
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
 * @param restricted the name of the restricted advertisement
 * @param restrictions the ineffective fields: at least one of {@code nodeSelectors}, {@code interfaces} and
 *     {@code serviceSelectors}
 * @param unrestricted the name of the unrestricted advertisement
 * @param pools the sorted names of the pools that both announce; never empty
 */
public record IneffectiveRestrictions(
        String restricted, List<String> restrictions, String unrestricted, List<String> pools) {
    /** The maximum number of pools in a message. */
    private static final int MAX_LISTED_POOLS = 3;

    public IneffectiveRestrictions {
        restrictions = List.copyOf(restrictions);
        pools = List.copyOf(pools);
    }

    /**
     * Finds all pairs of a restricted and an unrestricted advertisement that share a pool.
     *
     * @param selections the selected pools of all advertisements
     */
    public static List<IneffectiveRestrictions> find(Collection<PoolSelection> selections) {
        List<PoolSelection> unrestricted = selections.stream()
                .filter(selection -> listRestrictions(selection.advertisement()).isEmpty())
                .toList();
        List<IneffectiveRestrictions> found = new ArrayList<>();
        for (PoolSelection restricted : selections) {
            if (!findOverridableRestrictions(restricted.advertisement()).isEmpty()) {
                unrestricted.forEach(other -> between(restricted, other).ifPresent(found::add));
            }
        }
        return found;
    }

    /**
     * Checks one pair of advertisements. A pool that one of them names counts even if it does not exist yet.
     *
     * @return empty if {@code restricted} is unrestricted, {@code unrestricted} is restricted, or they share no pool
     */
    public static Optional<IneffectiveRestrictions> between(PoolSelection restricted, PoolSelection unrestricted) {
        List<String> restrictions = findOverridableRestrictions(restricted.advertisement());
        if (restrictions.isEmpty()
                || !listRestrictions(unrestricted.advertisement()).isEmpty()) {
            return Optional.empty();
        }
        Set<String> common = restricted.findCommonPools(unrestricted);
        return common.isEmpty()
                ? Optional.empty()
                : Optional.of(new IneffectiveRestrictions(
                        restricted.advertisement().name(),
                        restrictions,
                        unrestricted.advertisement().name(),
                        List.copyOf(common)));
    }

    /** Returns the warning for the restricted advertisement, worded to follow its name. */
    public String warningForRestricted() {
        return formatFields()
                + " have no effect for "
                + formatPools()
                + ", which L2Advertisement "
                + unrestricted
                + " announces without restrictions";
    }

    /** Returns the warning for the unrestricted advertisement, worded to follow its name. */
    public String warningForUnrestricted() {
        return "announces "
                + formatPools()
                + " without restrictions, so "
                + formatFields()
                + " of L2Advertisement "
                + restricted
                + " have no effect there";
    }

    private String formatFields() {
        return String.join(", ", restrictions);
    }

    private String formatPools() {
        return (pools.size() == 1 ? "pool " : "pools ") + Truncation.list(pools, MAX_LISTED_POOLS);
    }

    private static List<String> listRestrictions(Layer2Advertisement advertisement) {
        List<String> restrictions = new ArrayList<>();
        if (restricts(advertisement.nodeSelectors())) {
            restrictions.add("nodeSelectors");
        }
        if (!advertisement.interfaces().isEmpty()) {
            restrictions.add("interfaces");
        }
        if (restricts(advertisement.serviceSelectors())) {
            restrictions.add("serviceSelectors");
        }
        return restrictions;
    }

    // Preferences apply only to the nodes and Services that their advertisement selects, so with preferences those
    // selectors still have an effect.
    private static List<String> findOverridableRestrictions(Layer2Advertisement advertisement) {
        if (advertisement.preferredNodes().isEmpty()) {
            return listRestrictions(advertisement);
        }
        return advertisement.interfaces().isEmpty() ? List.of() : List.of("interfaces");
    }

    private static boolean restricts(List<LabelSelector> selectors) {
        return !selectors.isEmpty() && !selectors.contains(LabelSelector.EVERYTHING);
    }
}
