package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.check.Limits;
import dev.metallbj.lab.simulation.fault.Plan;
import java.util.function.Consumer;

/** Networks and combinations of faults that once lost traffic, moved IPs or caused false warnings. */
@SuppressWarnings("ImmutableEnumChecker") // Plans and limits are never modified, and the expectations have no state.
enum Scenario {
    /** With this many Services, some IP of n2 ranks n1 next. */
    CORDON_WITH_FROZEN_VIEW("nodes=4 services=40; 15..32 API_BLOCKED n1; 17..32 CORDON n2"),
    DEAD_DATA_PATH("nodes=4; 15..32 KILL_ALL n1; 17..32 NOT_READY n1"),
    CABLE_LOST_DURING_STAND_IN("nodes=4 TWO_NETWORKS NAMED_INTERFACE; 15..32 KILL n1; 17..32 CABLE n1 eth1"),
    SWITCH_STALL("nodes=4; 135..137 SWITCH_STALL eth0", Limits.DEFAULT, noMovesUntil(160)),
    NODE_DIES_WITHOUT_GOSSIP("nodes=4 TWO_NETWORKS NAMED_INTERFACE; 15..30 SWITCH_OFF eth0; 20..30 REBOOT n1 4000"),
    DEAD_UPLINK("nodes=4 TWO_NETWORKS NAMED_INTERFACE; 15..45 DEAD_PORT n1 eth1", Limits.THREE_SECONDS, _ -> {}),
    TWO_OWNERS_WITHOUT_GOSSIP("nodes=4; 15..48 GOSSIP_BLOCKED n1; 20..27 ISOLATE n1", Limits.THREE_SECONDS, _ -> {}),
    ISOLATED_NODE_RETURNS("nodes=4; 135..151 ISOLATE n2"),
    COLD_START(
            "nodes=4; 15..19 KILL_ALL n1; 15..23 KILL_ALL n2; 15..27 KILL_ALL n3; 15..31 KILL_ALL n4; 15..35 API_DOWN",
            Limits.DEFAULT,
            noMovesUntil(55)),

    PORT_SECURITY("ARP_INSPECTION; always DROP eth0 from_none; always DROP eth0 from_other; 30..50 REBOOT n1 4000"),
    PROXY_ARP_ROUTER("nodes=3; always PROXY_ROUTER; 15..60 REBOOT n1 4000"),
    PROXY_ARP_ACCESS_POINT("nodes=3; always PROXY eth0 request; 15..60 FREEZE n1"),
    NODE_WITH_PROXY_ARP("local=9; always KERNEL_REPLIES n1; 15..45 ENDPOINTS n2"),
    EVPN_ARP_SUPPRESSION("services=15; always HIDE eth0 broadcast from_pool; always HIDE eth0 broadcast from_none;"
            + " always PROXY eth0 request broadcast from_own; 20..40 CORDON n1"),
    CALICO_VXLAN("services=15 OVERLAY; 15..50 CORDON n1"),
    NODES_CANNOT_HEAR_EACH_OTHER("nodes=3; 15..55 PAIR_BLOCKED n1 eth0 2"),
    BALANCE_ALB_BOND("nodes=3; 15.. REWRITE n1 eth0 reply"),
    ARP_INSPECTION_DURING_UPGRADE("services=3; 15..19 REPLACE n1; 21..25 REPLACE n2; 27..31 REPLACE n3"),
    STORAGE_NETWORK_FAILS("STORAGE_NETWORK; 15..45 DEAD_PORT n1 eth2"),

    UPLINK_RETURNS_BESIDE_LOCAL_BRIDGE("LOCAL_BRIDGE; 15..25 CABLE n1 eth0"),
    SWITCH_OFF("nodes=4; 15..45 SWITCH_OFF eth0", Limits.DEFAULT, noMovesUntil(70)),
    SWITCH_RESTARTS_BESIDE_LOCAL_BRIDGE(
            "nodes=4 LOCAL_BRIDGE; 15..15.7 SWITCH_OFF eth0", Limits.DEFAULT, noMovesUntil(40)),
    SWITCH_RESTARTS("nodes=5 local=6; 15..15.6 SWITCH_OFF eth0; 20..20.1 SWITCH_OFF eth0"),
    CLIENT_SWITCH_OFF("nodes=4 TWO_NETWORKS NAMED_INTERFACE; 15..25 SWITCH_OFF eth1"),
    LONG_SWITCH_STALL("nodes=4; 15..30 SWITCH_STALL eth0", Limits.DEFAULT, noMovesUntil(70)),
    DEAF_NODE("nodes=4; 15..25 DEAF n1 eth0"),
    LATENCY_SPIKES("nodes=3; 15..16 SLOW n1 eth0 50; 20..21 SLOW n1 eth0 100; 25..26 SLOW n1 eth0 150"),
    SECOND_NIC_TAKES_OVER("nodes=4 TWO_NETWORKS SECOND_NIC; 15..25 DEAF n1 eth1; 30..40 CABLE n2 eth1"),
    LOSS_WITHOUT_UNICAST_REQUESTS("nodes=5 TWO_NETWORKS; always DROP eth1 request unicast; 15..45 LOSS eth1"),
    CLAIMS_ARRIVE_BEFORE_REPORTS("nodes=4 STORAGE_NETWORK; 14.032..15.197 PARTITION n3 eth0 2"),
    ONE_OF_TWO_NODES_RETURNS("nodes=2; 15..32 ISOLATE n2; 45..55 MUTE n2 eth0"),
    GATEWAY_DOWN_ON_ISOLATED_PORTS("nodes=4 TWO_NETWORKS ISOLATED_PORTS; 15..45 GATEWAY_DOWN"),
    RELEASE_TO_FROZEN_VIEW("nodes=5 services=15 TWO_NETWORKS; 14.586..24.233 CABLE n1 eth0; 16.264..40 LABEL n3"),
    GOSSIP_FAILS_AFTER_FAILOVER(
            "nodes=4 TWO_NETWORKS; 14.159..16.5 PARTITION n2 eth1 1; 19.698..28.813 SWITCH_OFF eth0"),
    PROOFS_FOR_SEVERAL_SPEAKERS("nodes=5; 15.755..26.617 GOSSIP_BLOCKED n4; 15.811..33.864 ISOLATE n5"),
    PARTITION_HEALS_DURING_DETECTION("nodes=3; 14.498..14.797 PARTITION n2 eth0 1"),
    ISOLATED_NODE_RETURNS_WITH_ALL_IPS("nodes=3; 14.79..32.11 PARTITION n3 eth0 1"),
    OTHER_NODE_CLAIMS_AND_FAILS("nodes=2; 14.935..15.761 PAIR_BLOCKED n1 eth0 2; 15.454..31.475 CABLE n1 eth0"),
    GOSSIP_CARRIER_LOST_ON_ISOLATED_PORTS(
            "nodes=2 TWO_NETWORKS ISOLATED_PORTS; 15..19 SWITCH_OFF eth0", Limits.DEFAULT, noMovesUntil(44)),
    GOSSIP_BLOCKED_ON_ISOLATED_PORTS("nodes=5 TWO_NETWORKS ISOLATED_PORTS; 15..32 GOSSIP_BLOCKED n2"),
    DEAF_GOSSIP_INTERFACE_BESIDE_SECOND_NIC("nodes=4 SECOND_NIC; 15..35 DEAF n1 eth0"),
    DEAF_NODE_WITH_REWRITTEN_CLAIMS("nodes=3; 15..38 DEAF n1 eth0; always REWRITE eth0 from_pool"),
    SWITCH_STALL_BESIDE_STORAGE_NETWORK(
            "nodes=5 STORAGE_NETWORK; 15..18 SWITCH_STALL eth0", Limits.DEFAULT, noMovesUntil(40)),
    SWITCH_STALL_WITH_MIXED_FAILOVER_TIMES(
            "nodes=5 TWO_NETWORKS SLOW_FAILOVER; 15..18.3 SWITCH_STALL eth1", Limits.DEFAULT, noMovesUntil(40)),

    PLANNED_MOVE_WITH_REWRITTEN_CLAIMS("nodes=4; 15..17.3 CORDON n1; always REWRITE eth0 announcement"),
    NODE_RETURNS_AFTER_ITS_SUCCESSOR_FAILED("nodes=2; 15..21 ISOLATE n1; 19.4..45 FREEZE n2"),
    PAUSE_OUTLASTS_BLOCKED_GOSSIP("nodes=2 NO_GATEWAY; 15..25 GOSSIP_BLOCKED n2; 15.45..40 PAUSE n2"),
    PAUSES_WITHIN_FAILOVER_TIME(
            "nodes=4 SLOW_FAILOVER; 15..18 FREEZE n1; 25..28 ISOLATE n3", Limits.DEFAULT, noMovesUntil(50)),
    REPEATED_FREEZES(
            "nodes=4; 15..16 FREEZE n1; 25..26 FREEZE n1; 30..31 FREEZE n1; 35..36 FREEZE n1; 45..60 CABLE n2 eth0",
            Limits.DEFAULT,
            onlyFirstFaultMoves(20, 44).andThen(failsOverWithin(0.5, 45))),
    RISING_LATENCY_RAISES_THE_FAILOVER_TIME(
            "nodes=4; 15..16 SLOW n1 eth0 85; 18..19 SLOW n1 eth0 130; 21..22 SLOW n1 eth0 190; 24..25 SLOW n1 eth0 280;"
                    + " 30..45 CABLE n2 eth0",
            Limits.DEFAULT,
            noMovesUntil(29).andThen(failsOverWithin(0.5, 30))),
    FAST_FAILOVER_BESIDE_THE_DEFAULT(
            "nodes=5 services=10 FAST_FAILOVER; 15..15.2 ISOLATE n1; 20..35 CABLE n4 eth0",
            Limits.DEFAULT,
            noMovesUntil(19).andThen(failsOverWithin(0.15, 20))),
    FAST_FAILOVER_WITH_BLOCKED_GOSSIP(
            "nodes=4 FAST_FAILOVER; 15..25 GOSSIP_BLOCKED n3; 30..32 PAUSE n2", Limits.DEFAULT, noMovesUntil(40)),
    HUNG_SPEAKER(
            "nodes=3; 15..17.5 PAUSE n1", Limits.DEFAULT, isReplyingAt(16.1).andThen(noMovesUntil(30))),
    CLIENT_SWITCH_RETURNS_WITHOUT_GOSSIP("nodes=4 TWO_NETWORKS; 15..25 SWITCH_OFF eth1; 20..40 GOSSIP_BLOCKED n1"),
    TAKEOVER_DURING_SWITCH_STALL(
            "nodes=3 TWO_NETWORKS NO_GATEWAY; 14.3..24.4 SWITCH_STALL eth1; 17.7..39 REBOOT n3 2500"),
    HUNG_SPEAKER_OF_TWO(
            "nodes=2; 15..25 PAUSE n1", Limits.DEFAULT, isReplyingAt(17.5).andThen(noMovesUntil(30))),
    DEAF_NODE_HEARS_PROOFS_ONE_BY_ONE("nodes=4 NO_STAND_IN STORAGE_NETWORK; 15..23.1 DEAF n4 eth0"),
    HUNG_SPEAKER_WITHOUT_STAND_IN("nodes=3 ARP_INSPECTION; 15..17.5 PAUSE n1", Limits.DEFAULT, noMovesUntil(30)),
    ROUND_TRIP_LONGER_THAN_THE_SUSPICION("nodes=2; 15..39 SLOW n2 eth0 119"),
    DEAF_GOSSIP_INTERFACE(
            "nodes=3 TWO_NETWORKS; 14.818..32 DEAF n3 eth0", Limits.DEFAULT, losesTheClusterNetworkAt(15)),
    DEAD_GOSSIP_INTERFACE_BESIDE_SECOND_NIC("nodes=3 SECOND_NIC; 15..32 DEAD_PORT n3 eth0"),
    GOSSIP_CARRIER_RETURNS_BEFORE_ITS_PORT_FORWARDS(
            "nodes=2 TWO_NETWORKS; 15..20 CABLE n2 eth0; 16..45 DEAD_PORT n2 eth0", Limits.DEFAULT, noMovesUntil(60)),
    CABLE_RETURNS_TO_DEAD_PORT("nodes=2 TWO_NETWORKS NAMED_INTERFACE; 19..23 CABLE n2 eth1; 20..45 DEAD_PORT n2 eth1"),
    SUCCESSOR_FREEZES("nodes=3 TWO_NETWORKS; 15..26 DEAD_PORT n3 eth1; 28..44 FREEZE n1"),
    SPEAKER_STARTS_DURING_SWITCH_STALL(
            "nodes=3 TWO_NETWORKS NAMED_INTERFACE; 15..16 REBOOT n1 2000; 17..22 SWITCH_STALL eth1",
            Limits.DEFAULT,
            onlyFirstFaultMoves(17, 40)),
    TWO_NODES_WITHOUT_UNICAST_REQUESTS(
            "nodes=2; always DROP eth0 request unicast from_own; 15..30 ISOLATE n2",
            Limits.DEFAULT,
            failsOverWithin(1.2, 15)),
    NEW_ENDPOINT_BESIDE_DEAD_NODE(
            "nodes=2 local=6; 15..45 FREEZE n1; 15..23 ENDPOINTS n2", Limits.DEFAULT, failsOverWithin(1, 23)),
    SWITCH_RETURNS_WHILE_HOME_IS_EXCLUDED(
            "nodes=3 services=3; 15..30 LABEL n1; 16..19 SWITCH_OFF eth0", Limits.DEFAULT, isAnnouncingAt(20)),
    PROXY_ARP_ROUTER_FAILS_ON_ISOLATED_PORTS(
            "nodes=3 TWO_NETWORKS ISOLATED_PORTS; always PROXY_ROUTER; always PROXY n3 eth1 request broadcast; 15..21 GATEWAY_DOWN"),
    SWITCH_STALL_THAT_ONLY_ONE_NODE_NOTICES(
            "nodes=3 TWO_NETWORKS ISOLATED_PORTS; always PROXY n1 eth1 request unicast; 15..25 SWITCH_STALL eth1; 30..40.6 SWITCH_STALL eth1; 45..55.2 SWITCH_STALL eth1",
            Limits.DEFAULT,
            noMovesUntil(60)),
    ISOLATED_NODE_RETURNS_AFTER_ANOTHER_FAILOVER("nodes=3 NO_STAND_IN; 15..17.5 KILL n3; 15.8..33 DEAD_PORT n1 eth0"),
    SPEAKER_EXITS_WHILE_ANOTHER_IS_MUTE(
            "nodes=4 TWO_NETWORKS ISOLATED_PORTS NO_STAND_IN; 15..22 MUTE n2 eth0; 20..30 REPLACE n1"),
    ISOLATION_ENDS_DURING_PAUSE("nodes=4 NO_STAND_IN; 15..27 DEAD_PORT n2 eth0; 23..46 PAUSE n2"),
    RELEASE_TO_PROVEN_SPEAKER_WITH_FROZEN_VIEW("nodes=2 SECOND_NIC; 15..35 DEAD_PORT n1 eth0; 17..38 LABEL n2"),
    LAST_NETWORK_STALLS_WITHOUT_GOSSIP(
            "nodes=5 TWO_NETWORKS; 15..22 KILL_ALL n4; 18..33 CABLE n5 eth0; 29.3..34 SWITCH_STALL eth1"),
    DEAF_NODE_REJOINS_THE_SEGMENT("nodes=3; 15..68 DEAF n1 eth0; 25..31 PARTITION n1 eth0 1"),
    REWRITTEN_CLAIMS_WAIT_DURING_PAUSE("nodes=4; 15..35 PAUSE n3; always REWRITE eth0 from_pool"),
    FREEZE_DURING_CLAIMS("nodes=5 services=12; 15..19 PARTITION n3 eth0 2; 15.9..27.3 FREEZE n3"),
    DEAF_NODE_WHOSE_WITNESS_IS_ONLY_PROVEN("nodes=3 NO_GATEWAY; 15..28 GOSSIP_BLOCKED n2; 18.2..23.5 DEAF n3 eth0"),
    SLOW_GOSSIP_WITH_FAST_FAILOVER("nodes=5 TWO_NETWORKS FAST_FAILOVER; 14.482..23 SLOW n4 eth0 79"),
    FAILURE_SOON_AFTER_SWITCH_STALL(
            "nodes=4; 15..15.8 SWITCH_STALL eth0; 17..30 CABLE n1 eth0", Limits.DEFAULT, failsOverWithin(1, 17)),
    WHOLE_NETWORK_IS_SLOW("nodes=4 services=20; 15..60 DELAY eth0 140", Limits.DEFAULT, noMovesUntil(65)),
    ONLY_WITNESS_IS_SLOW("nodes=4 services=20; 17.132..30 SLOW n3 eth0 90; 17.329..30 PARTITION n3 eth0 2"),
    FAILURE_SOON_AFTER_A_HANG(
            "nodes=2; 15..17.5 PAUSE n2; 17.7..30 CABLE n2 eth0", Limits.DEFAULT, failsOverWithin(0.5, 17.7)),
    ISOLATED_NODE_RETURNS_WITH_THE_IPS_OF_A_FAILED_ONE("nodes=3 services=12; 15..30 ISOLATE n2; 27..45 ISOLATE n3"),
    ISOLATED_NODE_RETURNS_AFTER_A_HANDOVER(
            "nodes=4 services=20 TWO_NETWORKS; 14.5..25.1 ISOLATE n1; 19..35 CABLE n4 eth1"),
    DEAF_NODE_DURING_ROLLING_UPDATE("nodes=4; 15..21.5 REPLACE n3; 16.5..27 DEAF n2 eth0"),
    STAND_IN_CANNOT_REACH_THE_CLIENTS(
            "nodes=3 TWO_NETWORKS; 15..40 CABLE n1 eth1; 16..22 KILL n2; 18..40 KILL n3",
            Limits.DEFAULT,
            isAnnouncingAt(24)),
    SUCCESSOR_WITH_REWRITTEN_CLAIMS("nodes=2 TWO_NETWORKS; 15..25 LABEL n2; always REWRITE n1 eth1 broadcast"),
    CONFLICT_PROBE_IS_OVERDUE_AFTER_PAUSE(
            "nodes=4 services=12 TWO_NETWORKS; 14.9..40 KILL n3; 15.4..28 PAUSE n4; always REWRITE eth1 from_pool"),
    REPEATED_LATENCY_SPIKES(
            "nodes=3; 15..16 SLOW n1 eth0 150; 20..21 SLOW n1 eth0 150; 25..26 SLOW n1 eth0 100; 30..45 SLOW n1 eth0 150",
            Limits.DEFAULT,
            onlyFirstFaultMoves(19, 60)),
    FLAPPING_CLIENT_CABLE(
            "nodes=3 TWO_NETWORKS; 15..17 CABLE n1 eth1; 20..22 CABLE n1 eth1; 25..27 CABLE n1 eth1; 30..32 CABLE n1 eth1",
            Limits.DEFAULT,
            failsOverWithin(0.5, 15).andThen(onlyFirstFaultMoves(16, 55))),
    FLAPPING_NAMED_INTERFACE(
            "nodes=3 TWO_NETWORKS NAMED_INTERFACE; 15..16 CABLE n1 eth1; 17..18 CABLE n1 eth1; 22..23 CABLE n1 eth1",
            Limits.DEFAULT,
            failsOverWithin(0.5, 15).andThen(onlyFirstFaultMoves(16, 45))),
    CORDON_WHILE_GOSSIP_IS_BLOCKED(
            "nodes=3; 15..35 GOSSIP_BLOCKED n1; 20..35 CORDON n1",
            Limits.DEFAULT,
            failsOverWithin(0.5, 20).andThen(isAnnouncingAt(21))),
    NODE_WITHOUT_CLIENT_INTERFACE_HEARS_NO_PROOFS(
            "nodes=4 services=12 TWO_NETWORKS; 15..55 CABLE n4 eth1; 18..45 PARTITION n2 eth0 2",
            Limits.DEFAULT,
            isAnnouncingAt(40)),
    NODE_LOSES_THE_CLUSTER_NETWORK(
            "nodes=3 TWO_NETWORKS NAMED_INTERFACE; 15..45 CABLE n1 eth0", Limits.DEFAULT, losesTheClusterNetworkAt(15)),
    /** Both sides have a Pod of every Service, and neither can tell whose port has failed. */
    ONE_OF_TWO_NODES_LOSES_THE_CLUSTER_NETWORK(
            "nodes=2 TWO_NETWORKS; 15..45 DEAD_PORT n1 eth0", Limits.DEFAULT, noMovesUntil(60)),
    NODE_LOSES_THE_VPN(
            "nodes=3 TWO_NETWORKS VPN IDLE; 15..45 DEAD_PORT n1 eth0", Limits.DEFAULT, losesTheClusterNetworkAt(15)),
    VPN_STALLS("nodes=3 local=3 TWO_NETWORKS VPN; 15..19 DEAD_PORT n1 eth0", Limits.DEFAULT, noMovesUntil(40)),
    CLUSTER_NETWORK_STALLS(
            "nodes=4 local=4 TWO_NETWORKS FEW_PODS API_ON_NODE; 15..19 SWITCH_STALL eth0",
            Limits.DEFAULT,
            noMovesUntil(40)),
    FIREWALL_ON_THE_ONLY_CONTROL_PLANE_NODE(
            "nodes=3 services=12 FEW_PODS API_ON_NODE; 15..110 FIREWALL n1", Limits.DEFAULT, isAnnouncingAt(100)),
    FIREWALL_ON_A_WORKER("nodes=3 services=12 FEW_PODS; 15..110 FIREWALL n1", Limits.DEFAULT, isAnnouncingAt(100)),
    ONLY_CONTROL_PLANE_NODE_LOSES_THE_VPN(
            "nodes=3 TWO_NETWORKS API_ON_NODE VPN; 15..110 DEAD_PORT n1 eth0",
            Limits.DEFAULT,
            endsOnTheControlPlaneNode()),
    ONLY_CONTROL_PLANE_NODE_OF_AN_IDLE_CLUSTER_LOSES_ITS_CABLE(
            "nodes=3 TWO_NETWORKS API_ON_NODE IDLE; 15..110 CABLE n1 eth0",
            Limits.DEFAULT,
            endsOnTheControlPlaneNode()),
    ONE_OF_TWO_SPEAKERS_LOSES_THE_NODE_WITH_THE_PODS(
            "nodes=3 TWO_NETWORKS NODE_WITHOUT_SPEAKER; 15..45 CABLE n1 eth0",
            Limits.DEFAULT,
            losesTheClusterNetworkAt(15)),
    CONTROL_PLANE_NODE_OF_TWO_SPEAKERS_LOSES_THE_NODE_WITH_THE_PODS(
            "nodes=3 TWO_NETWORKS API_ON_NODE NODE_WITHOUT_SPEAKER; 15..110 CABLE n1 eth0",
            Limits.DEFAULT,
            losesTheClusterNetworkAt(15)),
    CLUSTER_SWITCH_RESTARTS(
            "nodes=3 local=3 TWO_NETWORKS API_ON_NODE; 15..35 SWITCH_STALL eth0", Limits.DEFAULT, noMovesUntil(60)),
    WATCH_RECONNECTS_WHILE_GOSSIP_IS_BLOCKED_ON_A_VPN(
            "nodes=2 TWO_NETWORKS VPN; 15..60 GOSSIP_BLOCKED n1; 40..43.5 API_BLOCKED n2",
            Limits.DEFAULT,
            noMovesUntil(60)),
    GOSSIP_BLOCKED_ON_AN_UNADVERTISED_INTERFACE(
            "nodes=3 TWO_NETWORKS NAMED_INTERFACE FEW_PODS; 15..45 GOSSIP_BLOCKED n1",
            Limits.DEFAULT,
            noMovesUntil(60)),
    WATCH_RECONNECTS_WHILE_GOSSIP_IS_BLOCKED(
            "nodes=3 FEW_PODS; 15..45 GOSSIP_BLOCKED n1; 25..29 API_BLOCKED n1", Limits.DEFAULT, history -> {
                // With a backoff, the watch could lag for 5 s, which counts as a split.
                history.cluster().node(1).skipWatchBackoff();
                noMovesUntil(60).accept(history);
            }),
    API_OUTAGE_WHILE_GOSSIP_IS_BLOCKED(
            "nodes=3; 15..55 GOSSIP_BLOCKED n1; 18..24 NOT_READY n2; 25..45 API_DOWN",
            Limits.DEFAULT,
            noMovesUntil(55)),
    OUTAGES_THAT_TEACH_NOTHING(
            "nodes=3 NO_STAND_IN; 15..17 SWITCH_STALL eth0; 22..23 CABLE n2 eth0; 28..29 KILL n2; 45..60 ISOLATE n2",
            Limits.DEFAULT,
            noFalseFailoverUntil(70));

    private final Plan plan;
    private final Limits limits;
    private final Consumer<History> expectations;

    Scenario(String plan) {
        this(plan, Limits.DEFAULT, _ -> {});
    }

    Scenario(String plan, Limits limits, Consumer<History> expectations) {
        this.plan = Plan.parse(plan);
        this.limits = limits;
        this.expectations = expectations;
    }

    /** Runs the history that showed the fault: with the plan's own seed, because some depend on random timing. */
    Outcome run(IpFamily family) {
        return run(family, plan.seed());
    }

    Outcome run(IpFamily family, long seed) {
        return History.run(plan.with(seed, family), limits, expectations);
    }

    static Consumer<History> noMovesUntil(int seconds) {
        return history -> {
            history.runUntil(seconds);
            history.expect(history.monitor().moves() == 0, "no client was directed to another node");
        };
    }

    /** The first fault, which has ended by {@code from}, may move IPs, and none of the others does. */
    private static Consumer<History> onlyFirstFaultMoves(int from, int until) {
        return history -> {
            history.runUntil(from);
            int moves = history.monitor().moves();
            history.runUntil(until);
            history.expect(history.monitor().moves() == moves, "no client was directed to another node again");
        };
    }

    private static Consumer<History> failsOverWithin(double seconds, double faultAt) {
        return history -> {
            history.runUntil(faultAt);
            int moves = history.monitor().moves();
            history.runUntil(faultAt + seconds);
            history.expect(history.monitor().moves() > moves, "the failover took at most " + seconds + " s");
        };
    }

    /** The node keeps its IPs until its proofs have lasted for five seconds, and they then move once. */
    private static Consumer<History> losesTheClusterNetworkAt(int seconds) {
        return noMovesUntil(seconds + 4)
                .andThen(failsOverWithin(3, seconds + 4))
                .andThen(isAnnouncingAt(seconds + 7))
                .andThen(onlyFirstFaultMoves(seconds + 7, seconds + 16));
    }

    /**
     * The other Nodes become NotReady at 65 s. From then on, only the forwarding rules of n1 omit the unreachable Pods, so
     * it gets all IPs. Nothing moves while the Nodes are Ready, apart from the reaction to the split.
     */
    private static Consumer<History> endsOnTheControlPlaneNode() {
        return onlyFirstFaultMoves(22, 64)
                .andThen(history -> {
                    history.runUntil(69);
                    history.expect(
                            history.monitor().isEveryIpOn(history.cluster().node(1)), "n1 announced every IP");
                })
                .andThen(onlyFirstFaultMoves(69, 109));
    }

    private static Consumer<History> isReplyingAt(double seconds) {
        return history -> {
            history.runUntil(seconds);
            history.expect(history.monitor().movedIps().isEmpty(), "every IP had replies that led to its node");
        };
    }

    static Consumer<History> isAnnouncingAt(double seconds) {
        return history -> {
            history.runUntil(seconds);
            history.expect(history.monitor().isEveryIpAnnounced(), "every IP had replies that led to one node");
        };
    }

    private static Consumer<History> noFalseFailoverUntil(int seconds) {
        return history -> {
            history.runUntil(seconds);
            history.expect(
                    history.cluster().timeline().lines().stream().noneMatch(line -> line.contains("FalseFailover")),
                    "no node reported a false failover");
        };
    }
}
