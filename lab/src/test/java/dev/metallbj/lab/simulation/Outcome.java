package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.List;
import java.util.Optional;

/**
 * The result of one history. A history ends at its first violation.
 *
 * @param duration simulated nanoseconds
 */
record Outcome(
        long seed,
        Layout layout,
        List<FaultKind> faults,
        long duration,
        Optional<Violation> violation,
        Timeline timeline) {
    /** An invariant that did not hold. */
    record Violation(Invariant invariant, String message) {}

    /** One line. */
    String headline() {
        return "seed " + seed + ": "
                + violation.map(one -> one.invariant + " " + one.message).orElse("passed") + " | " + faults + " | "
                + layout;
    }

    @Override
    public String toString() {
        return headline() + "\n" + timeline;
    }
}
