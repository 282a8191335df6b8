package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of one history.
 *
 * @param duration simulated nanoseconds
 * @param violations in the order in which they were found
 */
record Outcome(Plan plan, long duration, List<Violation> violations, Timeline timeline, Comparison comparison) {
    /** The first violation that no history may have, or else the first of any kind. */
    Optional<Violation> violation() {
        return violations.stream()
                .filter(violation -> violation.invariant().isAbsolute())
                .findFirst()
                .or(() -> violations.stream().findFirst());
    }

    Optional<Invariant> invariant() {
        return violation().map(Violation::invariant);
    }

    /** Removes faults and options from a failed history for as long as it violates the same invariant. */
    Outcome minimize(Function<Plan, Outcome> run) {
        Outcome smallest = this;
        int next = 0;
        while (next < smallest.plan.simplifications().size()) {
            Outcome simpler = run.apply(smallest.plan.simplifications().get(next));
            if (simpler.invariant().equals(invariant())) {
                smallest = simpler;
            } else {
                next++;
            }
        }
        return smallest;
    }

    /** All violated invariants, in the order of their declaration. */
    List<Invariant> invariants() {
        return violations.stream().map(Violation::invariant).sorted().toList();
    }

    /** The violation and the plan, in two lines. */
    String headline() {
        return violation().map(Violation::toString).orElse("passed") + " " + invariants() + "\n    PLAN='" + plan + "'";
    }

    @Override
    public String toString() {
        return headline() + "\n" + timeline
                + comparison
                        .referenceTimeline()
                        .map(reference -> "\nWith MetalLB:\n" + reference)
                        .orElse("");
    }
}
