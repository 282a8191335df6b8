package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts histories, and keeps the simplest failures of each invariant. */
final class Summary {
    private static final int LISTED_FAILURES = Integer.getInteger("simulation.list", 3);
    private static final Comparator<Outcome> SIMPLEST_FIRST = Comparator.<Outcome>comparingInt(
                    outcome -> outcome.plan().faults().size())
            .thenComparingInt(outcome -> outcome.plan().layout().nodes())
            .thenComparingLong(Outcome::duration);

    private final Map<Invariant, Integer> counts = new EnumMap<>(Invariant.class);
    private final Map<Invariant, List<Outcome>> simplest = new EnumMap<>(Invariant.class);
    private int histories;
    private int generatedNetworks;
    private int largeHistories;
    private int referenceRuns;
    private long simulatedTime;

    void add(Outcome outcome) {
        histories++;
        generatedNetworks += outcome.plan().hasGeneratedNetwork() ? 1 : 0;
        largeHistories += isLarge(outcome) ? 1 : 0;
        referenceRuns += outcome.references().size();
        simulatedTime += outcome.duration();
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

    int failures() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Minimizes the listed failures, and returns them with the timeline of the simplest one and the totals. */
    String report() {
        StringBuilder text = new StringBuilder();
        List<Outcome> listed = new ArrayList<>();
        simplest.forEach((invariant, failures) -> {
            text.append(invariant)
                    .append(" failed in ")
                    .append(counts.get(invariant))
                    .append(" histories:\n");
            for (Outcome failure : failures) {
                listed.add(isLarge(failure) ? failure : failure.minimize());
                text.append("  ").append(listed.getLast().headline()).append('\n');
            }
        });
        return listed.stream()
                        .min(SIMPLEST_FIRST)
                        .map(outcome -> outcome + "\n\n")
                        .orElse("")
                + text
                + totals();
    }

    String totals() {
        return String.format(
                Locale.ROOT,
                "%d histories (%d on generated networks, %d with 100 nodes), %.1f simulated hours, %d runs of MetalLB,"
                        + " %d failed",
                histories,
                generatedNetworks,
                largeHistories,
                simulatedTime / (3_600.0 * Scheduler.SECOND),
                referenceRuns,
                failures());
    }
}
