package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.IpRecord;
import dev.metallbj.lab.simulation.check.Measure;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Compares what the clients experienced in one history with runs of MetalLB's model, which it starts as needed. */
final class Comparison {
    /** What a plan of the {@link Catalog} may add to each measure. */
    private static final long STRICT_TOLERANCE = 3 * Scheduler.SECOND;

    /** What each handover may add to each measure of MetalLB's worst case. */
    private static final long HANDOVER_TOLERANCE = Scheduler.SECOND;

    /** Downtime that exceeds even that tolerance by this much is never accepted. */
    private static final long LONG_OUTAGE = 5 * Scheduler.SECOND;

    /** MetalLB's result depends on its random timing, so one lucky run does not show that ours is worse. */
    private static final int REFERENCE_VARIANTS = 6;

    private final Plan plan;
    private final List<IpRecord> records;
    private final Map<Cluster.Reference, History> references = new LinkedHashMap<>();

    Comparison(Plan plan, List<IpRecord> records) {
        this.plan = plan;
        this.records = records;
    }

    /** Bounds each IP by one run of MetalLB that begins with the same placement. */
    List<Violation> withSamePlacement() {
        List<Violation> violations = new ArrayList<>();
        for (IpRecord ours : records) {
            IpRecord theirs = reference(0, 0).monitor().record(ours.ip());
            for (Measure measure : Measure.values()) {
                // One of MetalLB's two announcers may reach no Pod. The other's reply is useless if clients ignore it.
                long misled = measure == Measure.NO_REPLY ? theirs.misledTime() : 0;
                ours.compare(measure, theirs, STRICT_TOLERANCE + misled).ifPresent(violations::add);
            }
        }
        return violations;
    }

    /**
     * Bounds each IP by the worst that MetalLB does to it.
     *
     * @param extraMoves how many more times an IP may leave a healthy node
     */
    List<Violation> withWorstCase(int extraMoves) {
        List<Violation> violations = new ArrayList<>();
        MoveLimit limit = MoveLimit.of(plan);
        for (IpRecord ours : records) {
            long tolerance = ours.handovers() * HANDOVER_TOLERANCE;
            List<Function<IpRecord, Optional<Violation>>> checks = new ArrayList<>();
            for (Measure measure : List.of(Measure.DOWNTIME, Measure.NO_REPLY)) {
                checks.add(theirs -> ours.compare(measure, theirs, tolerance + LONG_OUTAGE)
                        .map(violation -> new Violation(Invariant.LONG_OUTAGE, violation.message())));
            }
            for (Measure measure : Measure.values()) {
                checks.add(theirs -> ours.compare(measure, theirs, tolerance));
            }
            checks.add(theirs -> limit.check(ours, theirs));
            checks.add(theirs -> compareMovesFromHealthyNodes(ours, theirs, extraMoves));
            checks.forEach(check -> checkWorstCase(ours, check).ifPresent(violations::add));
        }
        return violations;
    }

    /** By how much the worst IP exceeds MetalLB's time with the same first placement, rounded up. */
    long excessSeconds(Measure measure) {
        long excess = records.stream()
                .mapToLong(ours -> ours.time(measure)
                        - reference(0, 0).monitor().record(ours.ip()).time(measure))
                .reduce(0, Math::max);
        return Math.ceilDiv(excess, Scheduler.SECOND);
    }

    /** The sums over all IPs, for our speakers. */
    Totals ours() {
        return Totals.of(records);
    }

    /** The sums over all IPs, for MetalLB with the same first placement. */
    Totals theirs() {
        return Totals.of(reference(0, 0).monitor().records());
    }

    /** The timeline of the first run of MetalLB, if there was one. */
    Optional<Timeline> referenceTimeline() {
        return references.values().stream()
                .findFirst()
                .map(history -> history.cluster().timeline());
    }

    /**
     * Our IPs stay where they failed over to, and MetalLB's return, so a later fault can hit an IP in only one of the
     * two. MetalLB therefore runs with the IP on each node that it was on. Runs that cannot change the result are
     * skipped.
     */
    private Optional<Violation> checkWorstCase(IpRecord ours, Function<IpRecord, Optional<Violation>> check) {
        IpRecord theirs = ours.perfect();
        int nodes = ours.nodes().size();
        for (int run = 0;
                run < REFERENCE_VARIANTS * nodes && check.apply(theirs).isPresent();
                run++) {
            theirs.include(reference(run % nodes, run / nodes).monitor().record(ours.ip()), ours.placedAt(run % nodes));
        }
        return check.apply(theirs);
    }

    private static Optional<Violation> compareMovesFromHealthyNodes(IpRecord ours, IpRecord theirs, int extraMoves) {
        return ours.movesFromHealthyNodes() <= theirs.movesFromHealthyNodes() + extraMoves
                ? Optional.empty()
                : Optional.of(new Violation(
                        Invariant.MOVES,
                        ours.ip() + " left a healthy node " + ours.movesFromHealthyNodes() + " times; with MetalLB, "
                                + theirs.movesFromHealthyNodes() + " times"));
    }

    /** @param placement the index into each IP's {@link IpRecord#nodes} */
    private History reference(int placement, int variant) {
        Map<String, String> nodes = new HashMap<>();
        for (IpRecord ip : records) {
            if (placement < ip.nodes().size()) {
                nodes.putIfAbsent(ip.service(), ip.nodes().get(placement));
            }
        }
        return references.computeIfAbsent(
                new Cluster.Reference(nodes, variant), key -> History.runReference(plan, key));
    }
}
