package dev.metallbj.lab.bench.measure;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The distribution of measured durations. Immutable. */
public final class Samples {
    private static final double NANOS_PER_MILLI = 1e6;

    private final long[] sorted;

    /** Creates the distribution of at least one duration. */
    public Samples(List<Duration> durations) {
        if (durations.isEmpty()) {
            throw new IllegalArgumentException("nothing was measured");
        }
        sorted = durations.stream().mapToLong(Duration::toNanos).sorted().toArray();
    }

    public int count() {
        return sorted.length;
    }

    /**
     * Returns the nearest-rank quantile in milliseconds.
     *
     * @param share greater than 0 and at most 1
     */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * sorted.length);
        return sorted[Math.max(0, rank - 1)] / NANOS_PER_MILLI;
    }

    public double median() {
        return quantile(0.5);
    }

    public double max() {
        return quantile(1);
    }

    public double min() {
        return sorted[0] / NANOS_PER_MILLI;
    }

    @Override
    public String toString() {
        return Arrays.toString(sorted);
    }
}
