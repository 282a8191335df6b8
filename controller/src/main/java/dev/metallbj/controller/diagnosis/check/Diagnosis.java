package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.model.AggregateRoutes;
import dev.metallbj.controller.diagnosis.model.BgpModel;
import dev.metallbj.controller.diagnosis.model.ElectionModel;
import dev.metallbj.controller.diagnosis.model.NodeHealth;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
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
 * @param notes the facts that are good to know, but are not problems
 * @param problemsByNode the IDs of the problems that concern a node, although they are about another object
 * @param undecided the checks that met a possible fault in its grace period
 * @param observedSince when each condition that may be transient was first observed; an input of the next diagnosis
 */
public record Diagnosis(
        ClusterSnapshot snapshot,
        NodeHealth nodes,
        ElectionModel election,
        BgpModel bgp,
        AggregateRoutes aggregates,
        List<ServiceStatus> services,
        List<Problem> problems,
        List<Problem> notes,
        Map<String, Set<String>> problemsByNode,
        Set<Check> undecided,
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
        List<ServiceStatus> services =
                snapshot.installation().apiUnreachableSince().isPresent()
                        ? InstallationChecks.reportOutdated(context)
                        : check(context);
        Map<Boolean, List<Problem>> byIsNote = context.findings().stream()
                .collect(Collectors.partitioningBy(finding -> finding.level() == Level.NOTE));
        return new Diagnosis(
                snapshot,
                context.nodes,
                context.election,
                context.bgp,
                context.aggregates,
                services,
                byIsNote.getOrDefault(false, List.of()),
                byIsNote.getOrDefault(true, List.of()),
                context.problemsByNode,
                context.undecided,
                context.observedSince);
    }

    private static List<ServiceStatus> check(CheckContext context) {
        context.decide(Check.INSTALLATION, () -> InstallationChecks.run(context));
        if (!context.snapshot.hasLoaded(Topic.SERVICES)) {
            return List.of();
        }
        MigrationChecks.run(context);
        context.decide(Check.NODES, () -> NodeChecks.run(context));
        new ReportChecks(context).run();
        IgnoredRequestChecks.run(context);
        ReassignmentChecks.run(context);
        // The Service checks link each Service to the problems that were found above.
        List<ServiceStatus> services = ServiceChecks.run(context);
        context.decide(Check.BGP, () -> BgpChecks.run(context));
        ConfigurationChecks.run(context);
        return services;
    }

    /** As {@link #resultSoFar}, but a check has not passed while a possible fault is in its grace period. */
    public Level result(Check check) {
        return resultSoFar(check).worse(undecided.contains(check) ? Level.UNKNOWN : Level.OK);
    }

    /** Returns the worst severity that a check found. Without a problem, it is unknown if the check lacked data. */
    public Level resultSoFar(Check check) {
        Level level =
                !snapshot.isOutdated() && check.inputs().stream().allMatch(snapshot::knows) ? Level.OK : Level.UNKNOWN;
        for (ServiceStatus status : services) {
            // A Service that is down fails its check, even if the cause belongs to another one.
            Check own = status.state() == ServiceStatus.State.WAITING ? Check.ALLOCATION : Check.ANNOUNCEMENTS;
            if (check == own && status.state() != ServiceStatus.State.ANNOUNCED && !status.isIdle()) {
                level = level.worse(status.level());
            }
        }
        return level.worse(Problem.worst(problems(problem -> problem.code().check() == check)));
    }

    /** Returns whether the state of every Service that has an IP is known. */
    public boolean knowsAllServices() {
        return knowsAnnouncements()
                && services.stream().noneMatch(status -> status.state() == ServiceStatus.State.UNKNOWN);
    }

    /** Returns whether the statuses are known, and also the speakers, without which no status counts. */
    public boolean knowsAnnouncements() {
        return !snapshot.isOutdated()
                && snapshot.knows(Topic.ANNOUNCEMENTS)
                && snapshot.hasLoaded(Topic.NODES)
                && snapshot.hasLoaded(Topic.SPEAKER_PODS);
    }

    public List<Problem> problems(Predicate<Problem> filter) {
        return problems.stream().filter(filter).toList();
    }

    public Optional<ServiceStatus> service(ServiceKey key) {
        return Optional.of(snapshot.indexOf(key)).filter(index -> index >= 0).map(services::get);
    }

    /** Returns whether the result can change soon without a change in the cluster, because a timeout ends. */
    public boolean dependsOnTime() {
        return !observedSince.isEmpty()
                || nodes.isAnyRestarting()
                || nodes.runningReports().keySet().stream().anyMatch(nodes::isIsolated);
    }

    /** Returns whether any possibly transient condition is still within its grace period. */
    public boolean isSettling() {
        return observedSince.values().stream().anyMatch(since -> !snapshot.hasElapsed(since, GRACE_PERIOD));
    }
}
