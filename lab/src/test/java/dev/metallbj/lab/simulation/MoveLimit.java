package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.IpRecord;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.fault.Fault;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How often an IP may move in a history, whatever justifies each single move.
 *
 * @param extraMoves how many moves the faults may add to MetalLB's
 * @param reasonToStay why nothing may move at all; empty if IPs may move
 */
record MoveLimit(int extraMoves, Optional<String> reasonToStay) {
    /** A partial fault can leave two announcers, between which the clients alternate, as with MetalLB. */
    private static final MoveLimit NONE = new MoveLimit(Integer.MAX_VALUE, Optional.empty());

    private static final long MAX_STALL = 4 * Scheduler.SECOND;

    /** The part of the failover time that a node needs to be heard again after a pause. */
    private static final long PAUSE_MARGIN = 300 * Scheduler.MILLISECOND;

    /** Away and back. */
    private static final int MOVES_PER_FAULT = 2;

    private static final Set<FaultKind> SPEAKER_FAULTS = Set.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.REPLACE);

    /** A fault that recurs, such as a flapping cable, counts once. A user's API changes count each time. */
    static MoveLimit of(Plan plan) {
        List<Fault> faults = plan.faults().stream()
                .filter(fault -> !fault.kind().reordersGossip())
                .toList();
        if (isStall(plan)) {
            return new MoveLimit(0, Optional.of("the cluster network only stalled"));
        }
        List<Fault> besidesPauses = faults.stream()
                .filter(fault -> !isToleratedPause(fault, plan.layout()))
                .toList();
        if (faults.size() == 1 && besidesPauses.isEmpty()) {
            return new MoveLimit(0, Optional.of("the pause was shorter than the node's failover time"));
        }
        if (besidesPauses.size() == 1
                && faults.size() <= 2
                && SPEAKER_FAULTS.contains(besidesPauses.getFirst().kind())
                && faults.getFirst().node() == faults.getLast().node()
                && hasStandIns(plan.layout())) {
            return new MoveLimit(0, Optional.of("a stand-in should have replied"));
        }
        if (!faults.stream().allMatch(Catalog::isClean)) {
            return NONE;
        }
        long count = faults.stream()
                .filter(fault -> !fault.kind().isNetworkProperty())
                .map(fault -> fault.kind().isApiChange() ? fault.toString() : fault.describe())
                .distinct()
                .count();
        return new MoveLimit(MOVES_PER_FAULT * (int) count, Optional.empty());
    }

    /**
     * Whether the only fault interrupts gossip briefly, while clients and proof frames reach every node. Without an address
     * on the clients' network or a named interface, speakers have to assume that the clients use the cluster network too.
     */
    static boolean isStall(Plan plan) {
        Layout layout = plan.layout();
        return plan.faults().size() == 1
                && !layout.has(Layout.Option.ISOLATED_PORTS)
                && (!layout.has(Layout.Option.NO_ADDRESS) || layout.has(Layout.Option.NAMED_INTERFACE))
                && plan.faults().stream()
                        .allMatch(fault -> fault.impairsGossip()
                                && !fault.impairs(layout.serviceNetwork())
                                && fault.end() - fault.start() <= MAX_STALL);
    }

    private static boolean isToleratedPause(Fault fault, Layout layout) {
        return fault.kind() == FaultKind.FREEZE
                && fault.end() - fault.start()
                        <= layout.failoverTime(fault.node()).toNanos() - PAUSE_MARGIN;
    }

    static boolean hasStandIns(Layout layout) {
        return !layout.has(Layout.Option.NO_STAND_IN)
                && !layout.has(Layout.Option.ARP_INSPECTION)
                && !layout.has(Layout.Option.ISOLATED_PORTS);
    }

    Optional<Violation> check(IpRecord ours, IpRecord theirs) {
        if (reasonToStay.isPresent() ? ours.moves() == 0 : ours.moves() - theirs.moves() <= extraMoves) {
            return Optional.empty();
        }
        String expected = reasonToStay.orElse("with MetalLB, " + theirs.moves());
        return Optional.of(
                new Violation(Invariant.MOVES, ours.ip() + " moved " + ours.moves() + " times; " + expected));
    }
}
