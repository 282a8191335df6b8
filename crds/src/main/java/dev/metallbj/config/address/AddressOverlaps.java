package dev.metallbj.config.address;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.IpRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Finds overlapping entries of {@code spec.addresses}, within a pool or across pools (behaviour 1.1). */
public final class AddressOverlaps {
    /**
     * A successfully parsed entry.
     *
     * @param object the pool, as named in messages
     * @param field the entry's path in the pool, such as {@code spec.addresses[2]}
     * @param text the entry as the user wrote it
     */
    public record Entry(String object, String field, String text, IpRange range) {}

    private record IndexedEntry(Entry entry, int order) {}

    private static final Comparator<IndexedEntry> BY_FIRST_ADDRESS = Comparator.comparing(
                    (IndexedEntry indexed) -> indexed.entry().range().family())
            .thenComparing(indexed -> indexed.entry().range().first())
            .thenComparingInt(IndexedEntry::order);

    private AddressOverlaps() {}

    /**
     * Returns one problem for each entry that overlaps an entry with a lower or equal first address. The problem is
     * attributed to whichever of the two comes later in {@code entries}. Takes O(n log n) time.
     */
    public static List<ConfigProblem> find(List<Entry> entries) {
        List<ConfigProblem> problems = new ArrayList<>();
        forEachOverlap(entries, (a, b) -> problems.add(describeOverlap(a, b)));
        return problems;
    }

    /** Returns the pools on both sides of every overlap, as named in messages. */
    public static Set<String> findPools(List<Entry> entries) {
        Set<String> pools = new HashSet<>();
        forEachOverlap(
                entries,
                (a, b) -> pools.addAll(List.of(a.entry().object(), b.entry().object())));
        return pools;
    }

    private static void forEachOverlap(List<Entry> entries, BiConsumer<IndexedEntry, IndexedEntry> action) {
        List<IndexedEntry> sorted = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            sorted.add(new IndexedEntry(entries.get(i), i));
        }
        sorted.sort(BY_FIRST_ADDRESS);

        for (int i = 1, widest = 0; i < sorted.size(); i++) {
            // If any earlier entry overlaps this one, the entry with the highest last address does.
            if (sorted.get(widest)
                    .entry()
                    .range()
                    .overlaps(sorted.get(i).entry().range())) {
                action.accept(sorted.get(widest), sorted.get(i));
            }
            if (reachesFurther(sorted.get(i), sorted.get(widest))) {
                widest = i;
            }
        }
    }

    private static boolean reachesFurther(IndexedEntry a, IndexedEntry b) {
        IpRange range = a.entry().range();
        IpRange other = b.entry().range();
        return range.family() != other.family() || range.last().compareTo(other.last()) > 0;
    }

    private static ConfigProblem describeOverlap(IndexedEntry a, IndexedEntry b) {
        Entry later = (a.order() > b.order() ? a : b).entry();
        Entry earlier = (a.order() > b.order() ? b : a).entry();
        return new ConfigProblem(
                ConfigProblem.Rule.OVERLAP,
                later.object(),
                later.field(),
                later.text(),
                "overlaps \"" + earlier.text() + "\" (" + earlier.field() + " of " + earlier.object()
                        + "); an address may be in only one entry of one pool");
    }
}
