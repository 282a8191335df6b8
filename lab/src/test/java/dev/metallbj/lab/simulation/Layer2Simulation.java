package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Runs random histories or a scripted scenario for consecutive seeds, and exits with 1 if any fails. The system
 * properties are listed in docs/development/testing.md.
 */
public final class Layer2Simulation {
    private static final int SCENARIO_SEEDS = 5;
    private static final int PROGRESS_INTERVAL = 1_000;

    private Layer2Simulation() {}

    public static void main(String[] args) {
        Optional<List<String>> scenarios = property("scenario").map(names -> List.of(names.split(",", -1)));
        int failures = scenarios.isEmpty() ? runSeeds("random", Layer2Simulation::random, Long.MAX_VALUE) : 0;
        for (Scenario scenario : Scenario.values()) {
            if (scenarios
                    .filter(names -> names.contains(scenario.name()) || names.contains("ALL"))
                    .isPresent()) {
                for (IpFamily family :
                        property("family").map(IpFamily::valueOf).map(List::of).orElse(List.of(IpFamily.values()))) {
                    failures += runSeeds(
                            scenario + " " + family.name(), seed -> scenario.run(family, seed), SCENARIO_SEEDS);
                }
            }
        }
        System.exit(failures == 0 ? 0 : 1);
    }

    /** Prints the results and returns the number of failures. */
    private static int runSeeds(String title, LongFunction<Outcome> history, long defaultCount) {
        Summary summary = new Summary();
        Optional<String> seeds = property("seed");
        if (seeds.isPresent()) {
            for (String seed : seeds.get().split(",", -1)) {
                Outcome outcome = history.apply(Long.parseLong(seed));
                System.out.println(title + " " + outcome + "\n");
                summary.add(outcome);
            }
            return summary.failures();
        }
        long end = System.nanoTime()
                + Duration.ofSeconds(number("seconds", 60 * number("minutes", 30)))
                        .toNanos();
        long first = number("first", 1);
        long count = number("count", defaultCount);
        for (long seed = first; seed - first < count && System.nanoTime() - end < 0; seed++) {
            summary.add(history.apply(seed));
            if ((seed - first + 1) % PROGRESS_INTERVAL == 0) {
                System.out.println(summary.totals() + " so far");
            }
        }
        System.out.println(summary + " (" + title + ")");
        return summary.failures();
    }

    private static Outcome random(long seed) {
        List<FaultKind> kinds =
                new ArrayList<>(property("faults").map(Layer2Simulation::kinds).orElse(List.of(FaultKind.values())));
        property("without").map(Layer2Simulation::kinds).ifPresent(kinds::removeAll);
        return RandomHistory.run(seed, kinds);
    }

    private static List<FaultKind> kinds(String names) {
        return Stream.of(names.split(",", -1)).map(FaultKind::valueOf).toList();
    }

    private static long number(String name, long fallback) {
        return property(name).map(Long::parseLong).orElse(fallback);
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty("simulation." + name))
                .filter(value -> !value.isEmpty())
                .map(value -> value.toUpperCase(Locale.ROOT));
    }
}
