package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.Measure;
import dev.metallbj.lab.simulation.fault.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The histories that are known to break the property, from {@code accepted-failures.txt}, which gives the reasons. */
final class AcceptedFailures {
    /** The violated invariants, and the downtime and duplicate time beyond MetalLB's, in seconds. */
    private record Failure(List<Invariant> invariants, long downtime, long duplicateTime) {
        static Failure of(Outcome outcome) {
            return new Failure(
                    outcome.invariants(),
                    outcome.comparison().excessSeconds(Measure.DOWNTIME),
                    outcome.comparison().excessSeconds(Measure.DUPLICATES));
        }

        boolean covers(Failure other) {
            return invariants.containsAll(other.invariants)
                    && downtime >= other.downtime
                    && duplicateTime >= other.duplicateTime;
        }
    }

    private static final Map<Plan, Failure> ACCEPTED = read();

    private AcceptedFailures() {}

    /** Whether the history violates an invariant that is not accepted for its plan, or has a greater excess. */
    static boolean hasNewViolation(Outcome outcome) {
        Failure accepted = ACCEPTED.get(outcome.plan());
        return outcome.violation().isPresent() && (accepted == null || !accepted.covers(Failure.of(outcome)));
    }

    /** Whether the history is better than what is accepted for its plan. */
    static boolean isOutdated(Outcome outcome) {
        Failure accepted = ACCEPTED.get(outcome.plan());
        return accepted != null && !Failure.of(outcome).covers(accepted);
    }

    /** Returns the line that would accept this outcome. */
    static String format(Outcome outcome) {
        Failure failure = Failure.of(outcome);
        return failure.invariants.stream().map(Invariant::name).collect(Collectors.joining(", ")) + " | "
                + failure.downtime + " | " + failure.duplicateTime + " | " + outcome.plan();
    }

    static List<Plan> plans() {
        return List.copyOf(ACCEPTED.keySet());
    }

    private static Map<Plan, Failure> read() {
        Map<Plan, Failure> accepted = new LinkedHashMap<>();
        try (InputStream in =
                Objects.requireNonNull(AcceptedFailures.class.getResourceAsStream("accepted-failures.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" \\| ", 4))
                    .forEach(parts -> accepted.put(
                            Plan.parse(parts[3]),
                            new Failure(
                                    Stream.of(parts[0].split(", ", -1))
                                            .map(Invariant::valueOf)
                                            .toList(),
                                    Long.parseLong(parts[1]),
                                    Long.parseLong(parts[2]))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return accepted;
    }
}
