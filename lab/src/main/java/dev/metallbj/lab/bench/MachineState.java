package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Measure;
import java.util.OptionalDouble;

/**
 * The state of the machine just before a benchmark.
 *
 * @param load the load average
 * @param pureWorkMillis the duration of {@link CalibrationLoop}, which indicates the speed of a core
 */
record MachineState(double load, double pureWorkMillis) {
    private static final double MILLIS = 1_000;

    /** Measures the current state, which takes about half a second. */
    static MachineState measure() {
        return new MachineState(Machine.load(), CalibrationLoop.millis());
    }

    /**
     * Normalizes a time or rate to the calibration loop's duration. Empty for units that do not depend on CPU speed.
     */
    OptionalDouble ratio(Measure measure) {
        return switch (measure.unit()) {
            case "s" -> OptionalDouble.of(measure.value() * MILLIS / pureWorkMillis);
            case "ms" -> OptionalDouble.of(measure.value() / pureWorkMillis);
            case "µs" -> OptionalDouble.of(measure.value() / MILLIS / pureWorkMillis);
            case "ns" -> OptionalDouble.of(measure.value() / MILLIS / MILLIS / pureWorkMillis);
            case "1/s" -> OptionalDouble.of(measure.value() * pureWorkMillis / MILLIS);
            default -> OptionalDouble.empty();
        };
    }
}
