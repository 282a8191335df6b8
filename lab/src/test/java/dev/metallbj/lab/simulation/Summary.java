package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts histories, and keeps the shortest failures of each invariant. */
final class Summary {
    private static final int LISTED_FAILURES = Integer.getInteger("simulation.list", 8);
    private static final Comparator<Outcome> SHORTEST_FIRST = Comparator.<Outcome>comparingInt(
                    outcome -> outcome.faults().size())
            .thenComparingInt(outcome -> outcome.layout().nodes())
            .thenComparingLong(Outcome::duration);

    private final Map<Invariant, Integer> counts = new EnumMap<>(Invariant.class);
    private final Map<Invariant, List<Outcome>> shortest = new EnumMap<>(Invariant.class);
    private int histories;
    private int largeHistories;
    private long simulatedTime;

    void add(Outcome outcome) {
        histories++;
        largeHistories += outcome.layout().nodes() >= 100 ? 1 : 0;
        simulatedTime += outcome.duration();
        outcome.violation().ifPresent(violation -> {
            counts.merge(violation.invariant(), 1, Integer::sum);
            List<Outcome> failures = shortest.computeIfAbsent(violation.invariant(), _ -> new ArrayList<>());
            failures.add(outcome);
            failures.sort(SHORTEST_FIRST);
            if (failures.size() > LISTED_FAILURES) {
                failures.removeLast();
            }
        });
    }

    int failures() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The counts, the shortest failing seeds, and the timeline of the shortest one. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        shortest.values().stream()
                .flatMap(List::stream)
                .min(SHORTEST_FIRST)
                .ifPresent(outcome -> text.append(outcome).append("\n\n"));
        shortest.forEach((invariant, failures) -> {
            text.append(invariant).append(": ").append(counts.get(invariant)).append(" failed; the shortest:\n");
            failures.forEach(
                    outcome -> text.append("  ").append(outcome.headline()).append('\n'));
        });
        return text + totals();
    }

    String totals() {
        return String.format(
                Locale.ROOT,
                "%d histories (%d with 100 nodes), %.1f simulated hours, %d failed",
                histories,
                largeHistories,
                simulatedTime / (3_600.0 * Scheduler.SECOND),
                failures());
    }
}
