package dev.metallbj.crd.bgp;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.CommunityValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates a {@link BGPAdvertisement} and converts it to its immutable form. */
final class BgpAdvertisementReader {
    static final int MAX_AS_PATH_PREPEND = 10;

    /** The space that an UPDATE of 4096 bytes has left after the other attributes and one prefix. */
    private static final int MAX_COMMUNITY_BYTES = 3600;

    private final BGPAdvertisement resource;
    private final BGPAdvertisement.Spec spec;
    private final FieldValidator fields;

    BgpAdvertisementReader(BGPAdvertisement resource, FieldValidator fields) {
        this.resource = resource;
        this.spec = resource.getSpec();
        this.fields = fields;
    }

    /** Returns the advertisement, which is usable only if validation recorded no problem. */
    Advertisement read(List<Pool> pools, CommunityResolver names) {
        List<Pool> selected = select(pools);
        return new Advertisement(
                resource.name(),
                names(selected.stream()),
                fields.selectors(FieldValidator.NODE_SELECTORS, spec.nodeSelectors()),
                fields.selectors("spec.serviceSelectors", spec.serviceSelectors()),
                Set.copyOf(fields.names("spec.peers", spec.peers())),
                length("spec.aggregationLength", spec.aggregationLength(), IpFamily.IPV4, selected),
                length("spec.aggregationLengthV6", spec.aggregationLengthV6(), IpFamily.IPV6, selected),
                fields.number("spec.localPref", spec.localPref(), 0, FieldValidator.MAX_UINT32, 0),
                (int) fields.number("spec.asPathPrepend", spec.asPathPrepend(), 1, MAX_AS_PATH_PREPEND, 0),
                communities(names));
    }

    private List<Pool> select(List<Pool> pools) {
        List<String> named = fields.names("spec.ipAddressPools", spec.ipAddressPools());
        List<LabelSelector> selectors = fields.selectors("spec.ipAddressPoolSelectors", spec.ipAddressPoolSelectors());
        if (named.isEmpty() && selectors.isEmpty()) {
            return pools;
        }
        Set<String> existing = names(pools.stream());
        for (int i = 0; i < named.size(); i++) {
            if (!existing.contains(named.get(i))) {
                fields.warn(
                        "spec.ipAddressPools[" + i + "]",
                        named.get(i),
                        "is not an IPAddressPool in this namespace, so nothing is announced for it; correct the"
                                + " name, or create the pool");
            }
        }
        Set<String> wanted = Set.copyOf(named);
        return pools.stream()
                .filter(pool -> wanted.contains(pool.name())
                        || selectors.stream().anyMatch(selector -> selector.matches(pool.labels())))
                .toList();
    }

    private int length(String field, @Nullable Long given, IpFamily family, List<Pool> pools) {
        int full = 8 * family.byteLength();
        int length = (int) fields.number(field, given, family == IpFamily.IPV4 ? 1 : 0, full, full);
        if (length == full) {
            return length;
        }
        if (!spec.serviceSelectors().isEmpty()) {
            fields.reject(
                    field,
                    length,
                    "would also cover Services that serviceSelectors exclude; remove either the"
                            + " aggregation or serviceSelectors");
        }
        for (Pool pool : pools) {
            for (IpRange range : pool.ranges()) {
                if (range.family() == family && length < range.shortestPrefix()) {
                    fields.rejectAggregate(
                            field,
                            length,
                            "would announce more than " + range + " of IPAddressPool " + pool.name()
                                    + "; it must be at least " + range.shortestPrefix());
                    return length;
                }
            }
        }
        return length;
    }

    private List<CommunityValue> communities(CommunityResolver names) {
        List<String> texts = fields.names("spec.communities", spec.communities());
        List<CommunityValue> values = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            names.resolve("spec.communities[" + i + "]", texts.get(i), fields).ifPresent(values::add);
        }
        if (values.stream().mapToInt(value -> value.large() ? 12 : 4).sum() > MAX_COMMUNITY_BYTES) {
            fields.reject(
                    "spec.communities",
                    "",
                    "has too many entries for one BGP message; at most 900 are allowed, and a large"
                            + " community counts as three");
        }
        return values;
    }

    private static Set<String> names(Stream<Pool> pools) {
        return pools.map(Pool::name).collect(Collectors.toSet());
    }
}
