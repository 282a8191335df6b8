package dev.metallbj.lab.bench.aging;

import java.util.ArrayList;
import java.util.List;

/** The samples of one quantity, in the order in which they were taken. Not thread-safe. */
final class Series {
    private final List<Double> values = new ArrayList<>();

    void add(double value) {
        values.add(value);
    }

    /** Returns the highest sample, or 0 without samples. */
    double peak() {
        return peakOfFirst(values.size());
    }

    /** Returns by how much the last third of the samples has raised the peak. */
    double lateGrowth() {
        return peak() - peakOfFirst(values.size() - values.size() / 3);
    }

    /** Returns by how much the median has risen from the second third to the last. Spikes and dips do not count. */
    double lateMedianGrowth() {
        int third = values.size() / 3;
        int last = values.size() - third;
        return third == 0 ? 0 : median(last, values.size()) - median(last - third, last);
    }

    private double median(int from, int to) {
        return values.subList(from, to).stream().sorted().toList().get((to - from - 1) / 2);
    }

    private double peakOfFirst(int count) {
        return values.stream().limit(count).mapToDouble(value -> value).max().orElse(0);
    }
}
