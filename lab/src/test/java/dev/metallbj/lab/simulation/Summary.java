package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Adds up random histories, judges them together, and keeps the simplest failures of each invariant. */
final class Summary {
    /** With fewer histories, the totals and the share of violations vary too much to be judged. */
    static final int FULL_SAMPLE = 1_000;

    private static final double MAX_VIOLATING_SHARE = 0.025;

    /** The share of MetalLB's total that ours must stay below. */
    private record Bound(String name, ToLongFunction<Totals> total, double ratio) {}

    private static final List<Bound> BOUNDS = List.of(
            new Bound("downtime", Totals::downtime, 0.9),
            new Bound("duplicate time", Totals::duplicateTime, 0.7),
            new Bound("moves", Totals::moves, 0.8));

    private static final int LISTED_FAILURES = Integer.getInteger("simulation.list", 3);
    private static final Comparator<Outcome> SIMPLEST_FIRST = Comparator.<Outcome>comparingInt(
                    outcome -> outcome.plan().faults().size())
            .thenComparingInt(outcome -> outcome.plan().layout().nodes())
            .thenComparingLong(Outcome::duration);

    private final Map<Invariant, Integer> counts = new EnumMap<>(Invariant.class);
    private final Map<Invariant, List<Outcome>> simplest = new EnumMap<>(Invariant.class);
    private int histories;
    private int accepted;
    private long simulatedTime;
    private Totals ours = Totals.ZERO;
    private Totals theirs = Totals.ZERO;

    void add(Outcome outcome) {
        histories++;
        simulatedTime += outcome.duration();
        // A cluster of 100 nodes would outweigh many small ones.
        if (!isLarge(outcome)) {
            ours = ours.plus(outcome.comparison().ours());
            theirs = theirs.plus(outcome.comparison().theirs());
        }
        if (outcome.violation().isPresent() && !AcceptedFailures.hasNewViolation(outcome)) {
            accepted++;
            return;
        }
        outcome.invariant().ifPresent(invariant -> {
            counts.merge(invariant, 1, Integer::sum);
            List<Outcome> failures = simplest.computeIfAbsent(invariant, _ -> new ArrayList<>());
            failures.add(outcome);
            failures.sort(SIMPLEST_FIRST);
            if (failures.size() > LISTED_FAILURES) {
                failures.removeLast();
            }
        });
    }

    private static boolean isLarge(Outcome outcome) {
        return outcome.plan().layout().nodes() >= 100;
    }

    /** Returns the ways in which these histories break the property. */
    List<String> failures() {
        List<String> failures = new ArrayList<>();
        counts.keySet().stream()
                .filter(Invariant::isAbsolute)
                .forEach(invariant -> failures.add(invariant + " must hold in every history"));
        if (histories >= FULL_SAMPLE) {
            if (violating() > MAX_VIOLATING_SHARE * histories) {
                failures.add("more than " + 100 * MAX_VIOLATING_SHARE + "% of the histories have a violation");
            }
            BOUNDS.stream()
                    .filter(bound -> ratio(bound) >= bound.ratio)
                    .forEach(bound -> failures.add(bound.name + " must be below " + bound.ratio + " of MetalLB's"));
        }
        return failures;
    }

    /** Minimizes the listed violations, and returns them with the totals and the failures. */
    String report() {
        StringBuilder text = new StringBuilder();
        simplest.forEach((invariant, outcomes) -> {
            text.append(invariant + " was violated in " + counts.get(invariant) + " histories:\n");
            for (Outcome outcome : outcomes) {
                Outcome listed = isLarge(outcome) ? outcome : outcome.minimize(History::runRandom);
                text.append("  ").append(listed.headline()).append('\n');
            }
        });
        text.append(totals());
        failures().forEach(failure -> text.append("\nFAILED: ").append(failure));
        return text.toString();
    }

    String totals() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%d random histories, %.1f simulated hours, %d accepted failures, %d with another violation. Relative to MetalLB:",
                histories,
                simulatedTime / (3_600.0 * Scheduler.SECOND),
                accepted,
                violating()));
        BOUNDS.forEach(bound -> text.append(String.format(Locale.ROOT, " %s %.2f.", bound.name, ratio(bound))));
        return text.toString();
    }

    private int violating() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    private double ratio(Bound bound) {
        return (double) bound.total.applyAsLong(ours) / Math.max(1, bound.total.applyAsLong(theirs));
    }
}
