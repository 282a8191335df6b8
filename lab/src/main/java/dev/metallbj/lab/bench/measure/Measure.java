package dev.metallbj.lab.bench.measure;

import java.util.OptionalDouble;

/**
 * One measured value.
 *
 * @param name the column name, such as {@code p99}
 * @param unit such as {@code ms}; empty for a count
 * @param limit the target, or empty if the value is informational
 * @param isMinimum whether the target is a minimum instead of an exclusive maximum
 */
public record Measure(String name, double value, String unit, OptionalDouble limit, boolean isMinimum) {
    /** Passed to {@link #below} for a value without a target. */
    public static final double NO_LIMIT = Double.POSITIVE_INFINITY;

    public static Measure of(String name, double value, String unit) {
        return new Measure(name, value, unit, OptionalDouble.empty(), false);
    }

    /** Returns a copy with an exclusive maximum as its target. */
    public Measure below(double bound) {
        return bound == NO_LIMIT ? this : new Measure(name, value, unit, OptionalDouble.of(bound), false);
    }

    /** Returns a copy with a minimum as its target. */
    public Measure atLeast(double bound) {
        return new Measure(name, value, unit, OptionalDouble.of(bound), true);
    }

    /** Returns whether the value misses its target. */
    public boolean missed() {
        return limit.isPresent() && (isMinimum ? value < limit.getAsDouble() : value >= limit.getAsDouble());
    }
}
