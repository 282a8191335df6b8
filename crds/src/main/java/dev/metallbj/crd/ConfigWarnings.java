package dev.metallbj.crd;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.IneffectiveRestrictions;
import dev.metallbj.config.PoolSelection;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds settings in pools and advertisements that are valid but probably unintended. Each warning names the object,
 * field and value. Stateless and thread-safe.
 */
public final class ConfigWarnings {
    private static final String ANY_VALUE = "*";

    private final String object;
    private final List<String> warnings = new ArrayList<>();

    private ConfigWarnings(MetallbResource resource) {
        this.object = resource.describe();
    }

    /** Returns the warnings for a pool, which do not depend on other objects. */
    public static List<String> of(IPAddressPool pool) {
        ConfigWarnings found = new ConfigWarnings(pool);
        found.checkAddresses(pool.getSpec().addresses());
        IPAddressPool.ServiceAllocation allocation = pool.getSpec().serviceAllocation();
        if (allocation != null) {
            found.checkWildcards("spec.serviceAllocation.namespaceSelectors", allocation.namespaceSelectors());
            found.checkWildcards("spec.serviceAllocation.serviceSelectors", allocation.serviceSelectors());
        }
        return found.warnings;
    }

    /**
     * Returns the warnings for an advertisement. They include its restrictions that other advertisements make
     * ineffective, and the restrictions of other advertisements that it makes ineffective.
     *
     * @param advertisement a valid advertisement
     * @param pools all pools in the namespace; only their names and labels are used
     * @param others all advertisements except the one that it replaces; invalid ones are skipped
     */
    public static List<String> of(
            L2Advertisement advertisement, Collection<IPAddressPool> pools, Collection<L2Advertisement> others) {
        ConfigWarnings found = new ConfigWarnings(advertisement);
        L2Advertisement.Spec spec = advertisement.getSpec();
        found.checkWildcards("spec.ipAddressPoolSelectors", spec.ipAddressPoolSelectors());
        found.checkWildcards("spec.nodeSelectors", spec.nodeSelectors());
        found.checkWildcards("spec.serviceSelectors", spec.serviceSelectors());
        for (int i = 0; i < spec.preferredNodeSelectors().size(); i++) {
            found.checkWildcards(
                    "spec.preferredNodeSelectors[" + i + "].preference",
                    spec.preferredNodeSelectors().get(i).preference());
        }
        found.warnings.addAll(unknownPools(advertisement, names(pools)));
        found.checkIneffectiveRestrictions(advertisement, pools, others);
        return found.warnings;
    }

    /** Warns about named pools that do not exist. As in MetalLB, this is not an error: they may be created later. */
    static List<String> unknownPools(L2Advertisement advertisement, Set<String> existing) {
        List<String> unknown = new ArrayList<>();
        List<String> names = advertisement.getSpec().ipAddressPools();
        for (int i = 0; i < names.size(); i++) {
            if (!existing.contains(Whitespace.trim(names.get(i)))) {
                unknown.add(advertisement.describe() + ": spec.ipAddressPools[" + i + "] \"" + names.get(i)
                        + "\" is not an IPAddressPool in this namespace, so nothing is announced for it");
            }
        }
        return unknown;
    }

    private void checkAddresses(List<String> addresses) {
        for (int i = 0; i < addresses.size(); i++) {
            String entry = object + ": spec.addresses[" + i + "] \"" + addresses.get(i) + "\" ";
            AddressEntry.warning(addresses.get(i)).ifPresent(warning -> warnings.add(entry + warning));
        }
    }

    private void checkWildcards(String field, List<Selector> selectors) {
        for (int i = 0; i < selectors.size(); i++) {
            checkWildcards(field + "[" + i + "]", selectors.get(i));
        }
    }

    private void checkWildcards(String field, Selector selector) {
        for (Map.Entry<String, String> label : new TreeMap<>(selector.matchLabels()).entrySet()) {
            if (label.getValue().equals(ANY_VALUE)) {
                warnings.add(object
                        + ": "
                        + field
                        + ".matchLabels \""
                        + label.getKey()
                        + ": *\" matches any value of the label; the standard Kubernetes equivalent is the"
                        + " Exists operator in matchExpressions");
            }
        }
    }

    private void checkIneffectiveRestrictions(
            L2Advertisement advertisement, Collection<IPAddressPool> pools, Collection<L2Advertisement> others) {
        Map<String, Map<String, String>> labels = new HashMap<>();
        pools.forEach(pool -> labels.put(name(pool), labels(pool)));
        List<ConfigProblem> problems = new ArrayList<>();
        PoolSelection own = PoolSelection.of(read(advertisement, problems), labels);
        for (L2Advertisement other : others) {
            problems.clear();
            dev.metallbj.config.Layer2Advertisement read = read(other, problems);
            if (problems.isEmpty()) {
                PoolSelection selection = PoolSelection.of(read, labels);
                IneffectiveRestrictions.between(own, selection)
                        .ifPresent(restrictions -> warnings.add(object + ": " + restrictions.warningForRestricted()));
                IneffectiveRestrictions.between(selection, own)
                        .ifPresent(restrictions -> warnings.add(object + ": " + restrictions.warningForUnrestricted()));
            }
        }
    }

    private static dev.metallbj.config.Layer2Advertisement read(
            L2Advertisement resource, List<ConfigProblem> problems) {
        return new AdvertisementReader(resource, new ProblemList(resource.describe(), problems)).read();
    }

    private static Set<String> names(Collection<IPAddressPool> pools) {
        return pools.stream().map(ConfigWarnings::name).collect(Collectors.toSet());
    }

    private static String name(IPAddressPool pool) {
        return requireNonNullElse(pool.getMetadata().getName(), "");
    }

    private static Map<String, String> labels(IPAddressPool pool) {
        return requireNonNullElse(pool.getMetadata().getLabels(), Map.of());
    }
}
