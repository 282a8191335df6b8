package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.fault.Fault;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Generates the plans that are strictly bounded against MetalLB. A new {@link FaultKind} is included automatically. */
final class Catalog {
    /** Plans that once failed. CI runs them, unlike the generated pairs. */
    private static final List<Plan> REGRESSIONS = plans(
            "nodes=3 services=3 TWO_NETWORKS; 15..17 CABLE n1 eth1; 20..22 CABLE n1 eth1; 25..27 CABLE n1 eth1;"
                    + " 30..32 CABLE n1 eth1",
            "nodes=3; 15..70 KILL_ALL n1",
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS IDLE HALF_VIRTUAL; 15..27 MUTE n1 eth0",
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS IDLE; 15..27 SWITCH_STALL eth0; 23..35 SWITCH_OFF eth1",
            "nodes=3 services=12 FEW_PODS IDLE; 15..110 API_BLOCKED n1; 20..21 ROLLOUT",
            "nodes=3 services=12 FEW_PODS; 15..110 AGENTS_DOWN n1; 20..21 ROLLOUT",
            "nodes=3 services=12 local=4 TWO_NETWORKS FEW_PODS API_ON_NODE; 15..110 PAIR_BLOCKED n1 eth0 2",
            "nodes=3 FEW_PODS API_ON_NODE; 15..110 PAIR_BLOCKED n1 eth0 2",
            "nodes=3; 15..16 LATE_PLUGIN n1 30000; 25..26 MOVE_HOME n1",
            "nodes=3 services=12 TWO_NETWORKS FEW_PODS IDLE; 15..85 CABLE n1 eth0",
            "nodes=3 services=12 TWO_NETWORKS FEW_PODS; 15..85 CABLE n1 eth0",
            "nodes=3 services=12 TWO_NETWORKS FEW_PODS API_ON_NODE; 15..85 CABLE n1 eth0",
            "nodes=2 local=6 TWO_NETWORKS; 15..50 CABLE n1 eth0; 30..50 ENDPOINTS n2",
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS; 15..27 CABLE n1 eth0; 23..35 GOSSIP_BLOCKED n2",
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS; 15..27 CABLE n1 eth0; 23..35 CABLE n2 eth0",
            "nodes=3 local=3 SHARED_IP; 15..27 CABLE n1 eth0; 23..35 ISOLATE n2",
            "nodes=3; 15..160 KILL_ALL n1; 15..160 API_DOWN",
            "nodes=5 services=10 local=7 seed=501399 TWO_NETWORKS; 17.064..24.459 PARTITION n3 eth0 2;"
                    + " 21.938..45.502 REBOOT n4 2675; 44.75..110 DEAD_PORT n3 eth0",
            "nodes=3 services=6 local=3 seed=2 TWO_NETWORKS; 15..65 CABLE n3 eth1; 30..55 CABLE n2 eth0",
            "nodes=4 local=4 TWO_NETWORKS; 15..27 CABLE n1 eth0; 23..35 DEAD_PORT n2 eth1",
            "nodes=4 local=4 TWO_NETWORKS; 15..27 CABLE n1 eth1; 23..35 DEAD_PORT n2 eth0",
            "nodes=4 local=4 TWO_NETWORKS; 15..27 DEAD_PORT n1 eth0; 23..35 CORDON n2",
            "nodes=4 local=4 TWO_NETWORKS; 15..27 FREEZE n1; 23..35 SWITCH_STALL eth0",
            "nodes=4 local=4 TWO_NETWORKS; 15..27 ISOLATE n1; 23..35 SWITCH_OFF eth0",
            "nodes=2 SECOND_NIC IDLE; 15..30 CABLE n1 eth0; 20..120 REBOOT n2 5000",
            "nodes=2 local=2 SECOND_NIC IDLE; 15..25 DEAD_PORT n1 eth0; 20..50 KILL n2",
            "nodes=3 local=3 SECOND_NIC SECOND_PORT_ROUTES IDLE; 15..85 CABLE n1 eth0",
            "nodes=2 local=2 SECOND_NIC SECOND_PORT_ROUTES; 15..27 DEAD_PORT n1 eth0",
            "nodes=5 TWO_NETWORKS NAMED_INTERFACE SLOW_FAILOVER; 15..15.5 SWITCH_OFF eth1",
            "nodes=3 TWO_NETWORKS SLOW_FAILOVER; 15..45 SWITCH_OFF eth1",
            "nodes=3 services=12; 15..73 CABLE n2 eth0",
            "nodes=3 services=12 local=12; 15..73 CABLE n2 eth0; 30..110 ENDPOINTS n2",
            "nodes=3 services=12 IDLE; 15..55 CABLE n2 eth0; 45..110 CORDON n3",
            "nodes=3 services=12 local=6; 15..73 ISOLATE n2; 30..110 ENDPOINTS n2",
            "nodes=3 services=12; 15..110 API_BLOCKED n2");

    private static final List<Plan> SINGLE_LAYOUTS = plans(
            "nodes=2 local=2 SHARED_IP",
            "nodes=3 local=3 IPV6 FLOATING_IP",
            "nodes=3 local=3 ARP_INSPECTION",
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS SHARED_IP",
            "nodes=3 local=3 TWO_NETWORKS NAMED_INTERFACE SHARED_MAC NO_ADDRESS",
            "nodes=3 local=3 IPV6 TWO_NETWORKS NAMED_INTERFACE FEW_PODS API_ON_NODE",
            "nodes=4 local=4 TWO_NETWORKS ISOLATED_PORTS",
            "nodes=3 local=3 TWO_NETWORKS FEW_PODS VPN");

    private static final List<Plan> PAIR_LAYOUTS =
            plans("nodes=3 local=3 SHARED_IP", "nodes=4 local=4 TWO_NETWORKS FEW_PODS");

    /** Layouts in which a node can lose the cluster network and still reach the clients. */
    private static final List<Plan> SPLIT_LAYOUTS = plans(
            "nodes=2 services=8 local=2 TWO_NETWORKS FEW_PODS",
            "nodes=3 services=12 local=4 TWO_NETWORKS FEW_PODS API_ON_NODE",
            "nodes=4 services=16 local=4 TWO_NETWORKS FEW_PODS SHARED_IP");

    /** Layouts in which a second port stays on the clients' switch when eth0 fails. */
    private static final List<Plan> SECOND_PORT_LAYOUTS = plans(
            "nodes=3 local=3 SECOND_NIC",
            "nodes=2 local=2 IPV6 SPARE_PORT",
            "nodes=3 local=3 STORAGE_PORT ONE_SECOND_PORT FEW_PODS API_ON_NODE");

    /** Layouts in which n1 is a virtual machine, so its default failover time is 3 s. */
    private static final List<Plan> VIRTUAL_LAYOUTS = plans(
            "nodes=2 local=2 HALF_VIRTUAL",
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS HALF_VIRTUAL",
            "nodes=3 local=3 IPV6 SHARED_IP VIRTUAL");

    /** The node n1 pauses, also while its speaker is down, and while a node of the other kind fails. */
    private static final List<String> VIRTUAL_MACHINE_PAUSES = List.of(
            "15..16 FREEZE n1",
            "15..17.5 FREEZE n1",
            "15..30 REPLACE n1; 20..21 FREEZE n1",
            "15..30 REPLACE n1; 20..22.5 FREEZE n1",
            "15..30 KILL n1; 20..22.5 FREEZE n1",
            "15..19 PAUSE n1; 16.4..18.9 FREEZE n1",
            "15..40 REPLACE n1; 20..35 FREEZE n1",
            "15..30 REPLACE n2; 20..22.5 FREEZE n1",
            "15..17.5 FREEZE n1; 16..28 REBOOT n2 4000");

    private static final List<Fault> GOSSIP_DELAYS = Plan.parse(
                    "nodes=1; always LATE_BROADCASTS 100; always LATE_MESSAGES 100")
            .faults();

    /** These faults leave nodes with different views of which nodes are reachable. All others are clean. */
    private static final Set<FaultKind> PARTIAL = Set.of(
            FaultKind.DEAF,
            FaultKind.MUTE,
            FaultKind.PAIR_BLOCKED,
            FaultKind.PARTITION,
            FaultKind.UDP_DEAF,
            FaultKind.UDP_MUTE);

    private static final Set<FaultKind> STOP_AGENTS = Set.of(FaultKind.KILL_ALL, FaultKind.AGENTS_DOWN);

    private static final long START = 15 * Scheduler.SECOND;

    /** Shorter than our failover time. */
    private static final long SHORT = 200 * Scheduler.MILLISECOND;

    /** Between our failover time and MetalLB's. */
    private static final long MEDIUM = 1_500 * Scheduler.MILLISECOND;

    /** Also shorter than MetalLB's failover time, as when a VPN daemon restarts. */
    private static final long STALL = 3_500 * Scheduler.MILLISECOND;

    /** Longer than MetalLB's failover time. */
    private static final long LONG = 12 * Scheduler.SECOND;

    /** Long enough for a Node to become NotReady, and for the clients' caches to expire after that. */
    private static final long LASTING = 95 * Scheduler.SECOND;

    /** The second fault of a pair begins when MetalLB too has reacted to the first, and outlasts it. */
    private static final long PAIR_OFFSET = 8 * Scheduler.SECOND;

    private Catalog() {}

    static List<Plan> all() {
        return Stream.of(
                        REGRESSIONS,
                        halfIdle(singleFaults(SHORT)),
                        halfIdle(singleFaults(MEDIUM)),
                        halfIdle(stalls()),
                        halfIdle(singleFaults(LONG)),
                        lastingFaults(),
                        lastingFaults().stream().map(Catalog::idle).toList(),
                        halfIdle(cleanPairs()),
                        halfIdle(reordered()),
                        halfIdle(singleFaults(SECOND_PORT_LAYOUTS, MEDIUM)),
                        halfIdle(singleFaults(SECOND_PORT_LAYOUTS, LONG)),
                        halfIdle(singleFaults(VIRTUAL_LAYOUTS, MEDIUM)),
                        halfIdle(singleFaults(VIRTUAL_LAYOUTS, LONG)),
                        halfIdle(virtualMachinePauses()))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** The plans that CI runs, in about a minute. */
    static List<Plan> sample() {
        return Stream.of(REGRESSIONS, halfIdle(singleFaults(LONG)), halfIdle(virtualMachinePauses()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Plan> virtualMachinePauses() {
        return VIRTUAL_LAYOUTS.stream()
                .flatMap(base -> VIRTUAL_MACHINE_PAUSES.stream().map(faults -> Plan.parse(base + "; " + faults)))
                .toList();
    }

    /** Every fault of n1, in every layout. */
    private static List<Plan> singleFaults(long duration) {
        return singleFaults(SINGLE_LAYOUTS, duration);
    }

    private static List<Plan> singleFaults(List<Plan> layouts, long duration) {
        List<Plan> plans = new ArrayList<>();
        for (Plan base : layouts) {
            faults(base.layout(), 1, START, duration).forEach(fault -> plans.add(with(base, fault)));
        }
        return plans;
    }

    /** Every fault of n1 that interrupts gossip, but leaves the clients' network alone. */
    private static List<Plan> stalls() {
        return Stream.of(SINGLE_LAYOUTS, VIRTUAL_LAYOUTS)
                .flatMap(layouts -> singleFaults(layouts, STALL).stream())
                .filter(MoveLimit::isStall)
                .toList();
    }

    /** Every fault of n1 that stops its kubelet's heartbeats, or those of the other nodes. */
    private static List<Plan> lastingFaults() {
        List<Plan> plans = new ArrayList<>();
        for (Plan base : SPLIT_LAYOUTS) {
            faults(base.layout(), 1, START, LASTING).stream()
                    .filter(fault ->
                            fault.impairs(Network.ETH0) || fault.blocksApi() || STOP_AGENTS.contains(fault.kind()))
                    .forEach(fault -> plans.add(with(base, fault)));
        }
        return plans;
    }

    /** Every unordered pair of clean faults, one of n1 and one of n2. */
    private static List<Plan> cleanPairs() {
        List<Plan> plans = new ArrayList<>();
        for (Plan base : PAIR_LAYOUTS) {
            List<Fault> first = clean(faults(base.layout(), 1, START, LONG));
            List<Fault> second = clean(faults(base.layout(), 2, START + PAIR_OFFSET, LONG));
            for (int i = 0; i < first.size(); i++) {
                for (int j = i; j < second.size(); j++) {
                    plans.add(with(base, first.get(i), second.get(j)));
                }
            }
        }
        return plans;
    }

    /** Every clean fault of n1, while either the broadcasts or the direct messages of all nodes are late. */
    private static List<Plan> reordered() {
        List<Plan> plans = new ArrayList<>();
        for (Plan base : PAIR_LAYOUTS) {
            for (Fault delay : GOSSIP_DELAYS) {
                clean(faults(base.layout(), 1, START, LONG)).forEach(fault -> plans.add(with(base, delay, fault)));
            }
        }
        return plans;
    }

    private static List<Fault> faults(Layout layout, int node, long start, long duration) {
        return Stream.of(FaultKind.values())
                .filter(kind -> !kind.isNetworkProperty())
                .flatMap(kind -> Stream.of(Network.ETH0, layout.serviceNetwork())
                        .map(network -> new Fault(
                                start, start + duration, kind, node, network, value(kind, layout, node), Set.of())))
                .distinct()
                .toList();
    }

    private static int value(FaultKind kind, Layout layout, int node) {
        return switch (kind) {
            case REBOOT, CONTROL_PLANE_OUTAGE -> 4_000;
            case LATE_PLUGIN -> 30_000;
            // Which node boots first is luck, so the boot times differ by less than the tolerance.
            case POWER_CUT -> 2_000;
            case API_LAG, LATE_WRITES -> 2_000;
            case DELAY -> 20;
            case SLOW -> 100;
            case PARTITION -> layout.nodes() / 2;
            case PAIR_BLOCKED -> node % layout.nodes() + 1;
            default -> 0;
        };
    }

    static boolean isClean(Fault fault) {
        return !PARTIAL.contains(fault.kind());
    }

    private static List<Fault> clean(List<Fault> faults) {
        return faults.stream().filter(Catalog::isClean).toList();
    }

    /** The choice depends only on the plan itself, so that a new kind of fault changes no other plan. */
    private static List<Plan> halfIdle(List<Plan> plans) {
        return plans.stream()
                .map(plan -> new SplittableRandom(plan.toString().hashCode()).nextBoolean() && !isPairWithFirewall(plan)
                        ? idle(plan)
                        : plan)
                .toList();
    }

    /** A firewall alone is an accepted failure in an idle cluster, which would hide the effect of the other fault. */
    private static boolean isPairWithFirewall(Plan plan) {
        return plan.faults().size() > 1 && plan.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.FIREWALL);
    }

    private static Plan idle(Plan plan) {
        Layout layout = plan.layout();
        Set<Layout.Option> options = EnumSet.of(Layout.Option.IDLE);
        options.addAll(layout.options());
        return new Plan(plan.seed(), layout.with(layout.families(), options), plan.faults());
    }

    private static Plan with(Plan base, Fault... faults) {
        return new Plan(base.seed(), base.layout(), List.of(faults));
    }

    private static List<Plan> plans(String... texts) {
        return Stream.of(texts).map(Plan::parse).toList();
    }
}
