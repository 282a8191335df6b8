package dev.metallbj.lab.simulation.fault;

import static dev.metallbj.lab.simulation.network.FrameRule.Trait.ANNOUNCEMENT;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.BROADCAST;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.FROM_NONE;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.FROM_OTHER;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.FROM_OWN;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.FROM_POOL;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.REPLY;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.REQUEST;
import static dev.metallbj.lab.simulation.network.FrameRule.Trait.UNICAST;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.cluster.Layout.Option;
import dev.metallbj.lab.simulation.network.FrameRule.Trait;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Derives a layout, a network and up to five overlapping faults from a seed. */
public final class RandomPlan {
    /** The kinds that the seeds draw from. A longer list would change the plan of every seed, and with it the totals. */
    public static final List<FaultKind> DEFAULT_KINDS =
            Stream.of(FaultKind.values()).filter(kind -> !kind.blocksOnlyUdp()).toList();

    /** Every seed that is a multiple of this number has 100 nodes. */
    private static final int LARGE_CLUSTER_PERIOD = 500;

    /** One in this many seeds has the shortest failover time, which triples the simulated traffic. */
    private static final int FAST_FAILOVER_PERIOD = 10;

    private static final double GENERATED_NETWORK_SHARE = 0.6;
    private static final boolean ALWAYS_REORDERED = Boolean.getBoolean("simulation.reordered");

    private static final List<List<Trait>> DIMENSIONS = List.of(
            List.of(REQUEST, REPLY, ANNOUNCEMENT),
            List.of(UNICAST, BROADCAST),
            List.of(FROM_OWN, FROM_POOL, FROM_NONE, FROM_OTHER));

    /** Without these frames, hosts cannot exchange IP packets. */
    private static final List<Set<Trait>> NEEDED_BY_HOSTS =
            List.of(Set.of(REQUEST, BROADCAST, FROM_OWN), Set.of(REPLY, UNICAST, FROM_OWN));

    /** Unless these frames reach the clients, no layer 2 load balancer works. */
    private static final List<Set<Trait>> NEEDED_BY_CLIENTS =
            List.of(Set.of(REPLY, UNICAST, FROM_POOL), Set.of(ANNOUNCEMENT, BROADCAST, FROM_POOL));

    private final SplittableRandom random;

    /** A second sequence, so that a seed has the same faults whatever the addresses and the locations of Pods are. */
    private final SplittableRandom details;

    private final Layout layout;
    private final List<Fault> faults = new ArrayList<>();

    private RandomPlan(long seed) {
        random = new SplittableRandom(seed);
        details = new SplittableRandom(~seed);
        layout = layout(seed % LARGE_CLUSTER_PERIOD == 0, seed % FAST_FAILOVER_PERIOD == 1, seed % 2 == 0);
    }

    /** Draws a plan with these kinds of faults. The same seed gives another plan with another list. */
    public static Plan of(long seed, List<FaultKind> kinds) {
        RandomPlan plan = new RandomPlan(seed);
        long end = plan.addFaults(
                kinds.stream().filter(kind -> !kind.isNetworkProperty()).toList());
        List<FaultKind> properties = kinds.stream()
                .filter(kind -> kind.isNetworkProperty() && !kind.reordersGossip())
                .toList();
        if (plan.chance(GENERATED_NETWORK_SHARE) && !properties.isEmpty()) {
            plan.addNetwork(properties, end);
        }
        if (ALWAYS_REORDERED) {
            plan.faults.addAll(RolloutPlan.gossipDelays(plan.details));
        }
        return new Plan(seed, plan.layout, List.copyOf(plan.faults));
    }

    private Layout layout(boolean isLarge, boolean isFast, boolean prefersSecondPort) {
        int nodes = isLarge ? 100 : random.nextInt(2, 6);
        int services = isLarge ? 100 : random.nextInt(1, 2 * nodes + 1);
        Set<Option> options = EnumSet.noneOf(Option.class);
        // The catalog covers the later options. A draw for them would change the plan of every seed.
        for (Option option : EnumSet.range(Option.TWO_NETWORKS, Option.NODE_WITHOUT_SPEAKER)) {
            double share = switch (option) {
                case TWO_NETWORKS, NAMED_INTERFACE -> 0.5;
                case ISOLATED_PORTS -> options.contains(Option.TWO_NETWORKS) ? 0.15 : 0;
                case ARP_INSPECTION, NO_GATEWAY -> 0.15;
                case NO_STAND_IN, SLOW_FAILOVER -> 0.1;
                case FAST_FAILOVER,
                        NODE_WITHOUT_SPEAKER,
                        SPARE_PORT,
                        STORAGE_PORT,
                        ONE_SECOND_PORT,
                        SECOND_PORT_ROUTES,
                        VIRTUAL,
                        HALF_VIRTUAL -> 0;
                case STORAGE_NETWORK, OVERLAY, LOCAL_BRIDGE, SECOND_NIC -> isLarge ? 0 : 0.1;
                case SHARED_MAC -> 0.5;
                case NO_ADDRESS -> options.contains(Option.TWO_NETWORKS) ? 0.2 : 0;
                case FLOATING_IP, API_ON_NODE, SHARED_IP -> 0.2;
                case FEW_PODS, IDLE -> 0.5;
                case VPN -> options.contains(Option.TWO_NETWORKS) ? 0.15 : 0;
            };
            SplittableRandom source = option.compareTo(Option.SHARED_MAC) < 0 ? random : details;
            if (option == Option.FAST_FAILOVER ? isFast : source.nextDouble() < share) {
                options.add(option);
            }
        }
        if (prefersSecondPort && options.contains(Option.SECOND_NIC) && !options.contains(Option.TWO_NETWORKS)) {
            options.add(Option.SECOND_PORT_ROUTES);
        }
        List<IpFamily> families = switch (random.nextInt(5)) {
            case 0, 1 -> List.of(IpFamily.IPV4);
            case 2, 3 -> List.of(IpFamily.IPV6);
            default -> List.of(IpFamily.IPV4, IpFamily.IPV6);
        };
        int local = random.nextBoolean() ? random.nextInt(services + 1) : 0;
        return new Layout(nodes, services, local, families, options);
    }

    /** Returns when the last fault ends. */
    private long addFaults(List<FaultKind> kinds) {
        // Some behavior depends on the speakers' age.
        long start = Cluster.WARM_UP_TIME
                + (chance(0.05) && layout.nodes() <= 5 ? millis(120_000, 121_000) : millis(1, 1_000));
        long end = start;
        for (int count = kinds.isEmpty() ? 0 : random.nextInt(1, 6); count > 0; count--) {
            FaultKind kind = pick(kinds);
            int node = random.nextInt(1, layout.nodes() + 1);
            long duration = duration();
            faults.add(new Fault(start, start + duration, kind, node, network(), value(kind, node), Set.of()));
            end = Math.max(end, start + duration);
            // The next fault begins at almost the same time, during this one, or soon after it.
            start += switch (random.nextInt(4)) {
                case 0 -> millis(0, 500);
                case 1 -> duration + millis(0, 2_000);
                default -> millis(0, duration / Scheduler.MILLISECOND);
            };
        }
        return end;
    }

    private Network network() {
        return pick(layout.networks().stream()
                .filter(network -> network != Network.VXLAN0 && network != Network.BR0)
                .toList());
    }

    private int value(FaultKind kind, int node) {
        return switch (kind) {
            case LATE_PLUGIN -> random.nextInt(1_000, 30_000);
            case REBOOT, POWER_CUT, CONTROL_PLANE_OUTAGE -> random.nextInt(1_000, 8_000);
            case API_LAG, LATE_WRITES -> random.nextInt(200, 5_000);
            case DELAY -> random.nextInt(1, 21);
            case SLOW -> random.nextInt(50, 151);
            case MOVE_HOME -> random.nextInt(layout.services());
            case PARTITION -> random.nextInt(1, layout.nodes() / 2 + 1);
            case PAIR_BLOCKED -> (node + random.nextInt(layout.nodes() - 1)) % layout.nodes() + 1;
            default -> 0;
        };
    }

    private long duration() {
        int percentile = random.nextInt(100);
        return percentile < 15
                ? millis(50, 1_000)
                : percentile < 40
                        ? millis(1_000, 6_000)
                        : percentile < 95 ? millis(6_000, 25_000) : millis(52_000, 65_000);
    }

    /** Adds properties of one port or of all ports. Most are permanent; some begin or end before {@code end}. */
    private void addNetwork(List<FaultKind> kinds, long end) {
        for (int count = random.nextInt(1, 7); count > 0; count--) {
            FaultKind kind = pick(kinds);
            int node = random.nextBoolean() ? Fault.ALL_NODES : random.nextInt(1, layout.nodes() + 1);
            long change = Cluster.WARM_UP_TIME + millis(0, (end - Cluster.WARM_UP_TIME) / Scheduler.MILLISECOND + 1);
            long from = chance(0.2) ? change : 0;
            long until = chance(0.2) ? change + duration() : Fault.FOREVER;
            Network network = chance(0.8) ? layout.serviceNetwork() : network();
            faults.add(new Fault(from, until, kind, node, network, 0, kind.needsNetwork() ? traits(kind) : Set.of()));
        }
    }

    private Set<Trait> traits(FaultKind kind) {
        while (true) {
            Set<Trait> traits = EnumSet.noneOf(Trait.class);
            DIMENSIONS.stream().filter(_ -> chance(0.5)).forEach(dimension -> traits.add(pick(dimension)));
            boolean isValid = switch (kind) {
                case DROP -> spares(traits, NEEDED_BY_HOSTS) && spares(traits, NEEDED_BY_CLIENTS);
                case HIDE -> spares(traits, NEEDED_BY_HOSTS);
                case PROXY -> traits.contains(REQUEST);
                default -> true;
            };
            if (isValid) {
                return traits;
            }
        }
    }

    private static boolean spares(Set<Trait> rule, List<Set<Trait>> frames) {
        return frames.stream().noneMatch(frame -> frame.containsAll(rule));
    }

    private long millis(long from, long until) {
        return random.nextLong(from, until) * Scheduler.MILLISECOND;
    }

    private boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
