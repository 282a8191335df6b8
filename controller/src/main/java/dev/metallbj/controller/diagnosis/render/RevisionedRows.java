package dev.metallbj.controller.diagnosis.render;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rows by key, each with the revision of its last change. A query costs as much as its result. Not thread-safe. */
final class RevisionedRows<V> {
    /** A client that missed more removals than this must reload everything. */
    static final int MAX_REMOVED = 1_000;

    private static final class Entry<V> {
        private final V row;
        private final long revision;
        private boolean isCurrent = true;

        Entry(V row, long revision) {
            this.row = row;
            this.revision = revision;
        }
    }

    private final Function<V, String> key;

    /** Both maps are in the order of their revisions. */
    private final LinkedHashMap<String, Entry<V>> rows = new LinkedHashMap<>();

    private final LinkedHashMap<String, Long> removed = new LinkedHashMap<>();
    private long forgotten;

    RevisionedRows(Function<V, String> key) {
        this.key = key;
    }

    /** Replaces all rows, gives each change a revision above {@code after}, and returns the highest revision. */
    long replace(List<V> current, long after) {
        long revision = after;
        rows.values().forEach(entry -> entry.isCurrent = false);
        for (V row : current) {
            String name = key.apply(row);
            Entry<V> entry = rows.get(name);
            if (entry != null && entry.row.equals(row)) {
                entry.isCurrent = true;
            } else {
                rows.remove(name);
                rows.put(name, new Entry<>(row, ++revision));
                removed.remove(name);
            }
        }
        for (var iterator = rows.entrySet().iterator(); iterator.hasNext(); ) {
            Map.Entry<String, Entry<V>> entry = iterator.next();
            if (!entry.getValue().isCurrent) {
                removed.put(entry.getKey(), ++revision);
                iterator.remove();
            }
        }
        while (removed.size() > MAX_REMOVED) {
            forgotten = removed.pollFirstEntry().getValue();
        }
        return revision;
    }

    /** Returns whether all removals after this revision are known. */
    boolean hasRemovalsSince(long revision) {
        return revision >= forgotten;
    }

    /** Returns the rows that changed after one revision and not after another, oldest change first. */
    List<V> changed(long after, long last) {
        return newestFirst(after)
                .filter(entry -> entry.revision <= last)
                .map(entry -> entry.row)
                .toList()
                .reversed();
    }

    /** Returns the highest revision up to which at most {@code count} rows changed. */
    long limit(long after, int count) {
        long[] revisions = newestFirst(after).mapToLong(entry -> entry.revision).toArray();
        return revisions.length <= count ? Long.MAX_VALUE : revisions[revisions.length - count];
    }

    List<String> removed(long after) {
        return removed.sequencedEntrySet().reversed().stream()
                .takeWhile(entry -> entry.getValue() > after)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Stream<Entry<V>> newestFirst(long after) {
        return rows.sequencedValues().reversed().stream().takeWhile(entry -> entry.revision > after);
    }
}
