package dev.metallbj.controller.status.check;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.model.BgpModel;
import dev.metallbj.controller.status.model.ElectionModel;
import dev.metallbj.controller.status.model.NodeHealth;
import dev.metallbj.controller.status.problem.Check;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.DataGap.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of all checks.
 *
 * @param services in the order of the snapshot
 * @param problems errors first
 * @param observedSince when each condition that may be transient was first observed; an input of the next diagnosis
 */
public record Diagnosis(
        ClusterSnapshot snapshot,
        NodeHealth nodes,
        ElectionModel election,
        BgpModel bgp,
        List<ServiceStatus> services,
        List<Problem> problems,
        Map<Object, Instant> observedSince) {

    /** How long a condition that is normal during a move or a rollout must last to become a problem. */
    public static final Duration GRACE_PERIOD = Duration.ofSeconds(8);

    /**
     * Runs all checks.
     *
     * @param previous {@link #observedSince} of the previous diagnosis, or an empty map
     */
    public static Diagnosis of(ClusterSnapshot snapshot, Map<Object, Instant> previous) {
        CheckContext context = new CheckContext(snapshot, previous);
        InstallationChecks.run(context);
        NodeChecks.run(context);
        new ReportChecks(context).run();
        // The Service checks link each Service to the problems that were found above.
        List<ServiceStatus> services = ServiceChecks.run(context);
        BgpChecks.run(context);
        ConfigurationChecks.run(context);
        return new Diagnosis(
                snapshot,
                context.nodes,
                context.election,
                context.bgp,
                services,
                context.problems(),
                context.observedSince);
    }

    /** Returns the worst severity that a check found. Without a problem, it is unknown if the check lacked data. */
    public Level result(Check check) {
        boolean lacksData = !check.inputs().stream().allMatch(snapshot.onDemand()::knows)
                || (check == Check.ANNOUNCEMENTS
                        && services.stream().anyMatch(status -> status.state() == ServiceStatus.State.UNKNOWN));
        return problems.stream()
                .filter(problem -> problem.code().check() == check)
                .map(Problem::level)
                .reduce(lacksData ? Level.UNKNOWN : Level.OK, Level::worse);
    }

    public boolean knowsAnnouncements() {
        return snapshot.onDemand().knows(Topic.ANNOUNCEMENTS);
    }

    public List<Problem> problems(Predicate<Problem> filter) {
        return problems.stream().filter(filter).toList();
    }

    public Optional<ServiceStatus> service(ServiceKey key) {
        return Optional.of(snapshot.indexOf(key)).filter(index -> index >= 0).map(services::get);
    }

    /** Returns the Services that have an IP but no announcement. Their endpoints are needed to explain why. */
    public Set<ServiceKey> unannounced() {
        return !knowsAnnouncements()
                ? Set.of()
                : services.stream()
                        .filter(status -> status.state() == ServiceStatus.State.SILENT
                                || status.state() == ServiceStatus.State.UNKNOWN)
                        .map(status -> status.service().key())
                        .collect(Collectors.toSet());
    }

    /** Returns whether any possibly transient condition is still within its grace period. */
    public boolean isSettling() {
        return observedSince.values().stream().anyMatch(since -> !snapshot.hasElapsed(since, GRACE_PERIOD));
    }
}
