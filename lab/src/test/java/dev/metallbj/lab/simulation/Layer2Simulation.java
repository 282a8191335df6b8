package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.fault.RandomPlan;
import dev.metallbj.lab.simulation.fault.RolloutPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Checks the whole property, or runs named scenarios or one plan, and exits with 1 on a failure. The system properties
 * are listed in docs/development/simulation.md.
 */
public final class Layer2Simulation {
    private static final List<String> PARTS = List.of("CATALOG", "ROLLOUTS", "RANDOM");
    private static final int SCENARIO_SEEDS = 5;
    private static final int ROLLOUT_SEEDS = 200;
    private static final int PROGRESS_INTERVAL = 250;

    private Layer2Simulation() {}

    public static void main(String[] args) {
        long failures;
        if (property("plan").isPresent()) {
            failures = replay(Stream.of(Plan.parse(property("plan").get())));
        } else if (property("scenario").isPresent()) {
            failures = runScenarios(list("scenario"));
        } else if (property("seed").isPresent()) {
            failures = replay(list("seed").stream().map(seed -> RandomPlan.of(Long.parseLong(seed), kinds())));
        } else {
            List<String> parts = parts();
            failures = (parts.contains("CATALOG") ? runCatalog() : 0)
                    + (parts.contains("ROLLOUTS") ? runRollouts() : 0)
                    + (parts.contains("RANDOM") ? runRandomHistories() : 0);
        }
        System.exit(failures == 0 ? 0 : 1);
    }

    private static long replay(Stream<Plan> plans) {
        List<Outcome> outcomes = plans.map(History::replay).toList();
        outcomes.forEach(outcome -> System.out.println(outcome + "\n"));
        return outcomes.stream()
                .filter(outcome -> outcome.violation().isPresent())
                .count();
    }

    private static long runScenarios(List<String> prefixes) {
        List<Scenario> scenarios = Stream.of(Scenario.values())
                .filter(scenario ->
                        prefixes.contains("ALL") || prefixes.stream().anyMatch(scenario.name()::startsWith))
                .toList();
        if (scenarios.isEmpty()) {
            throw new IllegalArgumentException(
                    "simulation.scenario: " + prefixes + " matches none of " + List.of(Scenario.values()));
        }
        long failures = 0;
        for (Scenario scenario : scenarios) {
            for (IpFamily family : IpFamily.values()) {
                long first = number("first", 1);
                long count = number("count", SCENARIO_SEEDS);
                List<Outcome> failed = LongStream.range(first, first + count)
                        .mapToObj(seed -> scenario.run(family, seed))
                        .filter(outcome -> outcome.violation().isPresent())
                        .toList();
                System.out.println(scenario + " " + family.name() + ": " + failed.size() + " of " + count + " failed");
                failed.stream().limit(1).forEach(outcome -> System.out.println("  " + outcome.headline()));
                failures += failed.size();
            }
        }
        return failures;
    }

    /** A time limit or a choice of faults asks for random histories only. */
    private static List<String> parts() {
        List<String> parts = list("parts");
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("simulation.parts: " + parts + " must be some of " + PARTS);
        }
        boolean isExploring = Stream.of("minutes", "seconds", "faults", "without", "reordered")
                .anyMatch(name -> property(name).isPresent());
        return !parts.isEmpty() ? parts : isExploring ? List.of("RANDOM") : PARTS;
    }

    private static long runCatalog() {
        Pattern filter = Pattern.compile(property("match").orElse(""));
        List<Plan> plans = Catalog.all().stream()
                .filter(plan -> filter.matcher(plan.toString()).find())
                .toList();
        long failures = 0;
        long violating = 0;
        for (Plan plan : plans) {
            Outcome outcome = History.runStrict(plan);
            printIfUnexpected(outcome);
            violating += outcome.violation().isPresent() ? 1 : 0;
            failures += AcceptedFailures.hasNewViolation(outcome) ? 1 : 0;
        }
        System.out.println(plans.size() + " plans in the catalog, " + (violating - failures) + " accepted failures, "
                + failures + " new ones");
        return failures;
    }

    private static long runRollouts() {
        long first = number("first", 1);
        long count = number("count", ROLLOUT_SEEDS);
        long failures = 0;
        for (long seed = first; seed - first < count; seed++) {
            Outcome outcome = History.runRollout(RolloutPlan.of(seed));
            if (outcome.violation().isPresent()) {
                System.out.println("  " + outcome.headline());
                failures++;
            }
        }
        System.out.println(count + " rolling updates after a failover, " + failures + " failures");
        return failures;
    }

    private static long runRandomHistories() {
        Summary summary = new Summary();
        long start = System.nanoTime();
        long seconds = number("seconds", 60 * number("minutes", 0));
        long timeLimit = seconds > 0 ? Duration.ofSeconds(seconds).toNanos() : Long.MAX_VALUE;
        long first = number("first", 1);
        long count = number("count", seconds > 0 ? Long.MAX_VALUE : Summary.FULL_SAMPLE);
        List<FaultKind> kinds = kinds();
        for (long seed = first; seed - first < count && System.nanoTime() - start < timeLimit; seed++) {
            Outcome outcome = History.runRandom(RandomPlan.of(seed, kinds));
            printIfUnexpected(outcome);
            summary.add(outcome);
            if ((seed - first + 1) % PROGRESS_INTERVAL == 0) {
                System.out.println(summary.totals() + " so far");
            }
        }
        System.out.println(summary.report());
        return summary.failures().size();
    }

    private static void printIfUnexpected(Outcome outcome) {
        if (AcceptedFailures.hasNewViolation(outcome)) {
            System.out.println("  " + outcome.violation().orElseThrow() + "\n    " + AcceptedFailures.format(outcome));
        } else if (AcceptedFailures.isOutdated(outcome)) {
            System.out.println("  Better than in accepted-failures.txt: " + AcceptedFailures.format(outcome));
        }
    }

    private static List<FaultKind> kinds() {
        List<FaultKind> kinds = new ArrayList<>(
                property("faults").isPresent()
                        ? list("faults").stream().map(FaultKind::valueOf).toList()
                        : RandomPlan.DEFAULT_KINDS);
        list("without").forEach(name -> kinds.remove(FaultKind.valueOf(name)));
        return kinds;
    }

    private static List<String> list(String name) {
        return property(name)
                .map(value -> List.of(value.toUpperCase(Locale.ROOT).split(",", -1)))
                .orElse(List.of());
    }

    private static long number(String name, long fallback) {
        return property(name).map(Long::parseLong).orElse(fallback);
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty("simulation." + name)).filter(value -> !value.isEmpty());
    }
}
