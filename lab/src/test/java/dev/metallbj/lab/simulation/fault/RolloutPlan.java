package dev.metallbj.lab.simulation.fault;

import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Derives from a seed a history in which a node loses its IPs and returns, and a rolling update then replaces every
 * speaker. Broadcasts and direct messages are delayed independently throughout.
 */
public final class RolloutPlan {
    /** After each of these, IPs stay on a node that does not rank first until their home nodes follow. */
    private static final List<FaultKind> CAUSES = List.of(FaultKind.REBOOT, FaultKind.CABLE, FaultKind.ENDPOINTS);

    private static final List<String> LAYOUTS = List.of(
            "IPV4", "IPV6 IDLE", "IPV4 IPV6 FEW_PODS", "SHARED_IP", "TWO_NETWORKS", "TWO_NETWORKS NAMED_INTERFACE VPN");

    /** In milliseconds. The shortest one only changes the order, and the longest occurs under a CPU limit. */
    private static final List<Integer> DELAYS = List.of(2, 20, 150);

    private static final int BOOT_MILLIS = 3_000;

    private RolloutPlan() {}

    public static Plan of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = random.nextInt(2, 6);
        Layout layout = Plan.parse("nodes=" + nodes + " local=" + nodes + " " + pick(LAYOUTS, random))
                .layout();
        List<Fault> faults = new ArrayList<>(gossipDelays(random));
        FaultKind kind = pick(CAUSES, random);
        long start = Cluster.WARM_UP_TIME + millis(random, 1, 1_000);
        Fault cause = new Fault(
                start,
                start + millis(random, 3_000, 8_000),
                kind,
                random.nextInt(1, nodes + 1),
                layout.serviceNetwork(),
                kind == FaultKind.REBOOT ? BOOT_MILLIS : 0,
                Set.of());
        faults.add(cause);

        List<Integer> order = IntStream.rangeClosed(1, nodes).boxed().collect(Collectors.toList());
        Collections.shuffle(order, random);
        // The boot delay of a node may end before, during or after a stand-in.
        start = cause.recovery() + millis(random, 4_000, kind == FaultKind.REBOOT ? 65_000 : 8_000);
        for (int node : order) {
            long end = start + millis(random, 1_000, 10_000);
            faults.add(new Fault(start, end, FaultKind.REPLACE, node, cause.network(), 0, Set.of()));
            start = end + millis(random, 2_000, 4_000);
        }
        if (random.nextBoolean()) {
            // An upgrade also restarts the controller, which keeps the home nodes from following the IPs.
            faults.add(new Fault(cause.start(), start, FaultKind.CONTROLLER_DOWN, 0, cause.network(), 0, Set.of()));
        }
        return new Plan(seed, layout, List.copyOf(faults));
    }

    /** Returns when the rolling update begins, if the plan has this shape. */
    public static OptionalLong rolloutStart(Plan plan) {
        List<Fault> faults = plan.faults().stream()
                .filter(fault -> !fault.kind().reordersGossip() && fault.kind() != FaultKind.CONTROLLER_DOWN)
                .toList();
        boolean isRollout = faults.size() > 1
                && CAUSES.contains(faults.getFirst().kind())
                && IntStream.range(1, faults.size())
                        .allMatch(i -> faults.get(i).kind() == FaultKind.REPLACE
                                && faults.get(i).start() > faults.get(i - 1).recovery());
        return isRollout ? OptionalLong.of(faults.get(1).start()) : OptionalLong.empty();
    }

    /** Draws lasting delays of the broadcasts, the direct messages or both, for all nodes. */
    static List<Fault> gossipDelays(SplittableRandom random) {
        List<FaultKind> both = List.of(FaultKind.LATE_BROADCASTS, FaultKind.LATE_MESSAGES);
        return pick(List.of(both.subList(0, 1), both.subList(1, 2), both), random).stream()
                .map(kind -> Fault.parse("always " + kind + " " + pick(DELAYS, random)))
                .toList();
    }

    private static long millis(SplittableRandom random, long from, long until) {
        return random.nextLong(from, until) * Scheduler.MILLISECOND;
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
