package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An IPAddressPool, as the views show it.
 *
 * @param ipv4 empty if the pool has no IPv4 addresses, or if they have not been counted yet
 * @param text a note about exhaustion, or the pool's first problem
 * @param advertisements those that select the pool, as {@code Kind/name}
 * @param problems the IDs of the problems that concern the pool or its advertisements
 */
public record PoolRow(
        String name,
        Level level,
        List<String> ranges,
        Optional<Usage> ipv4,
        Optional<Usage> ipv6,
        String text,
        boolean autoAssign,
        List<String> advertisements,
        List<String> problems) {

    /** Address counts. {@link Long#MAX_VALUE} means that many or more. */
    public record Usage(long used, long free) {}

    /** Returns all pools, sorted by name. */
    public static List<PoolRow> all(Diagnosis diagnosis) {
        return diagnosis.snapshot().config().pools().stream()
                .map(pool -> of(diagnosis, pool))
                .toList();
    }

    private static PoolRow of(Diagnosis diagnosis, Pool pool) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<ObjectName> advertisements = Stream.concat(
                        snapshot.config().advertisementsOf(pool.name()).stream()
                                .map(one -> ObjectName.l2Advertisement(one.name())),
                        snapshot.bgp().advertisementsOf(pool.name()).stream()
                                .map(one -> new ObjectName("BGPAdvertisement", one.name())))
                .toList();
        ObjectName about = ObjectName.pool(pool.name());
        // All invalid pools are one problem, whose ID is its code.
        boolean isInvalid = snapshot.installation().invalidPools().contains(pool.name());
        List<Problem> problems = diagnosis.problems(one -> one.about().equals(about)
                || advertisements.contains(one.about())
                || (isInvalid && one.id().equals(ProblemCode.CONFIGURATION.toString())));
        // A Service that keeps its IP while its new request cannot be met has the problem too.
        long pending = problems.stream()
                .filter(problem -> problem.code() == ProblemCode.POOL_EXHAUSTED)
                .flatMap(problem -> diagnosis.services().stream().filter(status -> status.has(problem)))
                .filter(status -> status.state() == ServiceStatus.State.WAITING)
                .count();
        String text = pending > 0
                ? "Pool exhausted; " + Phrases.count(pending, "Service is", "Services are") + " pending"
                : problems.stream()
                        .map(Problem::title)
                        .findFirst()
                        .orElse(snapshot.isExhausted(pool) ? "Pool exhausted" : "");
        Optional<ClusterSnapshot.PoolUsage> usage =
                Optional.ofNullable(snapshot.pools().get(pool.name()));
        return new PoolRow(
                pool.name(),
                snapshot.isOutdated() ? Level.UNKNOWN : Problem.worst(problems),
                pool.ranges().stream().map(IpRange::toString).toList(),
                usage.filter(_ -> pool.size(IpFamily.IPV4) > 0)
                        .map(counts -> new Usage(counts.usedIpv4(), counts.freeIpv4())),
                usage.filter(_ -> pool.size(IpFamily.IPV6) > 0)
                        .map(counts -> new Usage(counts.usedIpv6(), counts.freeIpv6())),
                text,
                pool.autoAssign(),
                advertisements.stream()
                        .map(one -> one.kind() + "/" + one.name())
                        .toList(),
                Problem.ids(problems));
    }
}
