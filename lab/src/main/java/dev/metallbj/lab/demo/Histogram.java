package dev.metallbj.lab.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A histogram of durations in 50 ms buckets. Empty buckets are omitted. */
final class Histogram {
    private static final long BUCKET_MILLIS = 50;

    private final List<Duration> durations;

    /** Creates the histogram of at least one duration. */
    Histogram(List<Duration> durations) {
        this.durations = durations.stream().sorted().toList();
    }

    Duration shortest() {
        return durations.getFirst();
    }

    /** Returns the median, which is the lower middle value for an even count. */
    Duration median() {
        return durations.get((durations.size() - 1) / 2);
    }

    Duration longest() {
        return durations.getLast();
    }

    Table table() {
        TreeMap<Long, Integer> counts = new TreeMap<>();
        durations.forEach(duration -> counts.merge(duration.toMillis() / BUCKET_MILLIS, 1, Integer::sum));
        Table table = new Table("OUTAGE", "COUNT");
        counts.forEach((bucket, count) -> table.row(
                bucket * BUCKET_MILLIS + " to " + (bucket + 1) * BUCKET_MILLIS + " ms",
                "#".repeat(count) + " " + count));
        return table;
    }

    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        parts.add("min " + shortest().toMillis() + " ms");
        parts.add("median " + median().toMillis() + " ms");
        parts.add("max " + longest().toMillis() + " ms");
        return String.join(", ", parts);
    }
}
