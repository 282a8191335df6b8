package dev.metallbj.crd;

import static dev.metallbj.config.ConfigProblem.Rule.DUPLICATE_POOL;
import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.Config;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.IneffectiveRestrictions;
import dev.metallbj.config.InvalidPool;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.config.PoolSelection;
import dev.metallbj.config.address.AddressOverlaps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the pools and advertisements in the operator's namespace into a {@link Config}.
 *
 * <p>Stateless and thread-safe. The caller passes only objects from that namespace, in any order.
 */
public final class ConfigParser {
    /**
     * The pools of a configuration that may be invalid as a whole.
     *
     * @param valid the pools that are valid and overlap no other
     * @param invalid the other pools that Services may depend on, sorted by name
     */
    public record PartialPools(Config valid, List<InvalidPool> invalid) {}

    private final List<ConfigProblem> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> poolNames = new HashSet<>();

    private ConfigParser() {}

    /**
     * Parses a configuration. An overlap is attributed to the newer pool, which is less likely to be in use. Takes
     * O(n log n) time in the number of address entries.
     */
    public static ParsedConfig parse(Collection<IPAddressPool> pools, Collection<L2Advertisement> advertisements) {
        return new ConfigParser().parseAll(sortOldestFirst(pools), sortByName(advertisements));
    }

    /**
     * Parses the pools as they will be after {@code applied} is stored. Every problem that it has or causes is
     * attributed to it, including an overlap with a pool whose name sorts later.
     *
     * @param others all pools except the one that it replaces
     */
    public static ParsedConfig parse(Collection<IPAddressPool> others, IPAddressPool applied) {
        List<IPAddressPool> inOrder = sortByName(others);
        inOrder.add(applied);
        return new ConfigParser().parseAll(inOrder, List.of());
    }

    /**
     * Returns the configuration for announcing IPs that are already assigned, whether or not the objects are valid. For
     * valid objects, it equals the result of {@link #parse}.
     *
     * <p>It has every pool, without malformed entries, and every valid advertisement. An invalid advertisement keeps
     * its previous version or is ignored, because a selector without its invalid part would select too much. Nothing
     * else depends on the past, so speakers agree regardless of when they started.
     *
     * @param previous the advertisements of the previous result
     */
    public static Config parseUsable(
            Collection<IPAddressPool> pools,
            Collection<L2Advertisement> advertisements,
            List<Layer2Advertisement> previous) {
        ConfigParser parser = new ConfigParser();
        List<Pool> readPools = parser.readPools(sortOldestFirst(pools));
        List<Layer2Advertisement> usable = new ArrayList<>(advertisements.size());
        for (L2Advertisement resource : sortByName(advertisements)) {
            List<ConfigProblem> found = new ArrayList<>();
            Layer2Advertisement read =
                    new AdvertisementReader(resource, new ProblemList(resource.describe(), found)).read();
            if (found.isEmpty()) {
                usable.add(read);
            } else {
                previous.stream()
                        .filter(last -> last.name().equals(read.name()))
                        .forEach(usable::add);
            }
        }
        return new Config(readPools, usable, !parser.problems.isEmpty());
    }

    /**
     * Separates the pools that are valid and overlap no other from the invalid ones. A new pool without a valid entry is
     * in neither group unless it is reserved, because no Service can depend on it yet.
     */
    public static PartialPools parsePartially(Collection<IPAddressPool> pools) {
        record Read(IPAddressPool resource, PoolReader reader, Pool pool, int problems) {}
        List<Read> all = new ArrayList<>();
        List<AddressOverlaps.Entry> entries = new ArrayList<>();
        for (IPAddressPool resource : sortByName(pools)) {
            List<ConfigProblem> found = new ArrayList<>();
            PoolReader reader = new PoolReader(resource, new ProblemList(resource.describe(), found));
            all.add(new Read(resource, reader, reader.read(entries), found.size()));
        }
        Set<String> overlapping = AddressOverlaps.findPools(entries);
        List<Pool> valid = new ArrayList<>();
        List<InvalidPool> invalid = new ArrayList<>();
        for (Read read : all) {
            boolean overlaps = overlapping.contains(read.resource().describe());
            boolean wasEdited = requireNonNullElse(read.resource().getMetadata().getGeneration(), 1L) > 1;
            boolean isNeeded = wasEdited
                    || !read.pool().ranges().isEmpty()
                    || read.pool().serviceAllocation().isPresent();
            if (read.problems() == 0 && !overlaps) {
                valid.add(read.pool());
            } else if (isNeeded) {
                boolean assigns = !overlaps
                        && !read.pool().ranges().isEmpty()
                        && read.problems() == read.reader().malformedEntries().size();
                invalid.add(new InvalidPool(read.pool(), read.reader().malformedFamilies(), assigns));
            }
        }
        return new PartialPools(new Config(valid, List.of()), invalid);
    }

    /** Returns the problems of an advertisement, which do not depend on other objects. */
    public static List<ConfigProblem> problems(L2Advertisement advertisement) {
        List<ConfigProblem> problems = new ArrayList<>();
        new AdvertisementReader(advertisement, new ProblemList(advertisement.describe(), problems)).read();
        return problems;
    }

    private ParsedConfig parseAll(List<IPAddressPool> pools, List<L2Advertisement> advertisements) {
        List<Pool> readPools = readPools(pools);
        List<Layer2Advertisement> readAdvertisements = new ArrayList<>(advertisements.size());
        for (L2Advertisement advertisement : advertisements) {
            readAdvertisements.add(new AdvertisementReader(advertisement, problemsOf(advertisement)).read());
            warnings.addAll(ConfigWarnings.unknownPools(advertisement, poolNames));
        }
        if (!problems.isEmpty()) {
            return new ParsedConfig.Invalid(problems);
        }
        Map<String, Map<String, String>> labels = Config.labels(readPools);
        List<PoolSelection> selections = readAdvertisements.stream()
                .map(advertisement -> PoolSelection.of(advertisement, labels))
                .toList();
        for (IneffectiveRestrictions restrictions : IneffectiveRestrictions.find(selections)) {
            warnings.add("L2Advertisement " + restrictions.restricted() + ": " + restrictions.warningForRestricted());
        }
        return new ParsedConfig.Valid(new Config(readPools, readAdvertisements), warnings);
    }

    // A cache has no order, but the same objects must always produce the same configuration and messages.
    private static <T extends MetallbResource> List<T> sortByName(Collection<T> resources) {
        List<T> sorted = new ArrayList<>(resources);
        sorted.sort(Comparator.comparing(
                (T resource) -> requireNonNullElse(resource.getMetadata().getName(), "")));
        return sorted;
    }

    private static List<IPAddressPool> sortOldestFirst(Collection<IPAddressPool> pools) {
        List<IPAddressPool> sorted = sortByName(pools);
        sorted.sort(Comparator.comparing(
                (IPAddressPool pool) -> requireNonNullElse(pool.getMetadata().getCreationTimestamp(), "")));
        return sorted;
    }

    private List<Pool> readPools(List<IPAddressPool> resources) {
        List<Pool> pools = new ArrayList<>(resources.size());
        List<AddressOverlaps.Entry> entries = new ArrayList<>();
        for (IPAddressPool resource : resources) {
            ProblemList found = problemsOf(resource);
            String name = resource.getMetadata().getName();
            if (name != null && !poolNames.add(name)) {
                found.add(DUPLICATE_POOL, "metadata.name", name, "is also the name of another pool; rename one");
                continue; // its addresses probably overlap too, which would only add noise
            }
            pools.add(new PoolReader(resource, found).read(entries));
        }
        problems.addAll(AddressOverlaps.find(entries));
        return pools;
    }

    private ProblemList problemsOf(MetallbResource resource) {
        return new ProblemList(resource.describe(), problems);
    }
}
