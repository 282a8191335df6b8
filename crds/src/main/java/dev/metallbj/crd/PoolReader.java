package dev.metallbj.crd;

import static dev.metallbj.config.ConfigProblem.Rule.DUPLICATE_NAMESPACE;
import static dev.metallbj.config.ConfigProblem.Rule.NO_ADDRESSES;
import static dev.metallbj.config.ConfigProblem.Rule.NO_NAME;
import static dev.metallbj.config.ConfigProblem.Rule.OTHER;
import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.config.ServiceAllocation;
import dev.metallbj.config.address.AddressEntry;
import dev.metallbj.config.address.AddressOverlaps;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates an {@link IPAddressPool} and converts it to a {@link Pool}. Overlaps are checked later, across pools. */
final class PoolReader {
    private static final String ADDRESSES = "spec.addresses";
    private static final String ALLOCATION = "spec.serviceAllocation";

    private final IPAddressPool resource;
    private final ProblemList problems;
    private final List<String> malformedEntries = new ArrayList<>();

    PoolReader(IPAddressPool resource, ProblemList problems) {
        this.resource = resource;
        this.problems = problems;
    }

    /**
     * Returns the pool without its malformed entries. It may assign IPs only if validation recorded no problem.
     *
     * @param entries receives the valid address entries
     */
    Pool read(List<AddressOverlaps.Entry> entries) {
        String name = requireNonNullElse(resource.getMetadata().getName(), "");
        if (name.isEmpty()) {
            problems.add(NO_NAME, "metadata.name", "", "is missing; a pool needs a name");
        }
        IPAddressPool.Spec spec = resource.getSpec();
        return new Pool(
                name,
                requireNonNullElse(resource.getMetadata().getLabels(), Map.of()),
                readAddresses(spec.addresses(), entries),
                spec.autoAssign(),
                spec.avoidBuggyIPs(),
                Optional.ofNullable(spec.serviceAllocation()).map(this::readAllocation));
    }

    /** Returns the entries that {@link #read} has omitted, each of which is one problem. */
    List<String> malformedEntries() {
        return malformedEntries;
    }

    /** Returns the IP families that the omitted entries, or the missing ones of an empty pool, may be meant to have. */
    Set<IpFamily> malformedFamilies() {
        Set<IpFamily> families = EnumSet.noneOf(IpFamily.class);
        for (String entry : resource.getSpec().addresses().isEmpty() ? List.of("") : malformedEntries) {
            if (entry.contains(".") || !entry.contains(":")) {
                families.add(IpFamily.IPV4);
            }
            if (entry.contains(":") || !entry.contains(".")) {
                families.add(IpFamily.IPV6);
            }
        }
        return families;
    }

    private List<IpRange> readAddresses(List<String> texts, List<AddressOverlaps.Entry> entries) {
        if (texts.isEmpty()) {
            problems.add(
                    NO_ADDRESSES,
                    ADDRESSES,
                    "",
                    "is empty; a pool needs at least one entry, for example 192.0.2.10-192.0.2.20");
        }
        List<IpRange> ranges = new ArrayList<>(texts.size());
        for (int i = 0; i < texts.size(); i++) {
            String field = ADDRESSES + "[" + i + "]";
            try {
                IpRange range = AddressEntry.parse(texts.get(i));
                ranges.add(range);
                entries.add(new AddressOverlaps.Entry(problems.object(), field, texts.get(i), range));
            } catch (InvalidTextException e) {
                problems.add(e, field, texts.get(i));
                malformedEntries.add(texts.get(i));
            }
        }
        return ranges;
    }

    private ServiceAllocation readAllocation(IPAddressPool.ServiceAllocation allocation) {
        long priority = allocation.priority();
        if (priority != (int) priority) {
            problems.add(
                    OTHER,
                    ALLOCATION + ".priority",
                    Long.toString(priority),
                    "is out of range; it must be " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE);
        }
        SelectorReader selectors = new SelectorReader(problems);
        return new ServiceAllocation(
                (int) priority,
                readNamespaces(allocation.namespaces()),
                selectors.readList(ALLOCATION + ".namespaceSelectors", allocation.namespaceSelectors()),
                selectors.readList(ALLOCATION + ".serviceSelectors", allocation.serviceSelectors()));
    }

    private Set<String> readNamespaces(List<String> names) {
        Set<String> seen = new HashSet<>();
        Set<String> read = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            read.add(Whitespace.trim(names.get(i)));
            if (!seen.add(names.get(i))) {
                problems.add(
                        DUPLICATE_NAMESPACE,
                        ALLOCATION + ".namespaces[" + i + "]",
                        names.get(i),
                        "is listed twice; remove one");
            }
        }
        return read;
    }
}
