package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.fault.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The histories that are known to break the property, from {@code accepted-failures.txt}, which gives the reasons. */
final class AcceptedFailures {
    private static final Map<Plan, List<Invariant>> ACCEPTED = read();

    private AcceptedFailures() {}

    /** Whether the history violates an invariant that is not accepted for its plan. */
    static boolean hasNewViolation(Outcome outcome) {
        return !ACCEPTED.getOrDefault(outcome.plan(), List.of()).containsAll(outcome.invariants());
    }

    /** Whether the history no longer violates an invariant that is accepted for its plan. */
    static boolean isOutdated(Outcome outcome) {
        return !outcome.invariants().containsAll(ACCEPTED.getOrDefault(outcome.plan(), List.of()));
    }

    static List<Plan> plans() {
        return List.copyOf(ACCEPTED.keySet());
    }

    private static Map<Plan, List<Invariant>> read() {
        Map<Plan, List<Invariant>> accepted = new LinkedHashMap<>();
        try (InputStream in =
                Objects.requireNonNull(AcceptedFailures.class.getResourceAsStream("accepted-failures.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(": ", 2))
                    .forEach(parts -> accepted.put(
                            Plan.parse(parts[1]),
                            Stream.of(parts[0].split(", ", -1))
                                    .map(Invariant::valueOf)
                                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return accepted;
    }
}
