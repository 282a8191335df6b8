package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.List;
import java.util.Optional;

/**
 * The result of one history. A history ends at its first violation.
 *
 * @param duration simulated nanoseconds
 * @param references the runs of MetalLB that the comparison needed
 */
record Outcome(Plan plan, long duration, Optional<Violation> violation, Timeline timeline, List<Timeline> references) {
    Optional<Invariant> invariant() {
        return violation.map(Violation::invariant);
    }

    /** Removes faults and options from a failed history for as long as it violates the same invariant. */
    Outcome minimize() {
        Outcome smallest = this;
        int next = 0;
        while (next < smallest.plan.simplifications().size()) {
            Outcome simpler = History.run(smallest.plan.simplifications().get(next));
            if (simpler.invariant().equals(invariant())) {
                smallest = simpler;
            } else {
                next++;
            }
        }
        return smallest;
    }

    /** The violation and the plan, in two lines. */
    String headline() {
        return violation.map(Violation::toString).orElse("passed") + "\n    PLAN='" + plan + "'";
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(headline()).append('\n').append(timeline);
        references.stream()
                .limit(1)
                .forEach(reference -> text.append("\nWith MetalLB:\n").append(reference));
        return text.toString();
    }
}
