package dev.metallbj.lab.simulation;

import dev.metallbj.config.IpFamily;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Derives a layout and up to five overlapping faults from a seed. */
final class RandomHistory {
    /** Every seed that is a multiple of this number has 100 nodes. */
    static final int LARGE_CLUSTER_PERIOD = 500;

    private static final boolean ALWAYS_MIXED = Boolean.getBoolean("simulation.older");

    private RandomHistory() {}

    /** @param kinds the faults to choose from; the same seed gives another history with another list */
    static Outcome run(long seed, List<FaultKind> kinds) {
        SplittableRandom random = new SplittableRandom(seed);
        Layout layout = layout(seed % LARGE_CLUSTER_PERIOD == 0, random);
        return History.run(seed, layout, Limits.DEFAULT, history -> inject(history, kinds, random));
    }

    private static Layout layout(boolean isLarge, SplittableRandom random) {
        int nodes = isLarge ? 100 : random.nextInt(2, 6);
        int services = isLarge ? 100 : random.nextInt(1, 2 * nodes + 1);
        Set<Layout.Option> options = EnumSet.noneOf(Layout.Option.class);
        addWithChance(options, Layout.Option.TWO_NETWORKS, 0.5, random);
        addWithChance(options, Layout.Option.NAMED_INTERFACE, 0.5, random);
        addWithChance(
                options, Layout.Option.ISOLATED_PORTS, options.contains(Layout.Option.TWO_NETWORKS) ? 0.15 : 0, random);
        addWithChance(options, Layout.Option.ARP_INSPECTION, 0.15, random);
        addWithChance(options, Layout.Option.NO_STAND_IN, 0.1, random);
        List<IpFamily> families = switch (random.nextInt(5)) {
            case 0, 1 -> List.of(IpFamily.IPV4);
            case 2, 3 -> List.of(IpFamily.IPV6);
            default -> List.of(IpFamily.IPV4, IpFamily.IPV6);
        };
        int local = random.nextBoolean() ? random.nextInt(services + 1) : 0;
        int older = random.nextInt(10) == 0 || ALWAYS_MIXED ? random.nextInt(1, nodes) : 0;
        return new Layout(
                nodes,
                services,
                local,
                families,
                options,
                older,
                1 + (int) (random.nextDouble() * (RuleNegotiation.NEWEST - 1)));
    }

    private static void addWithChance(
            Set<Layout.Option> options, Layout.Option option, double chance, SplittableRandom random) {
        if (random.nextDouble() < chance) {
            options.add(option);
        }
    }

    private static void inject(History history, List<FaultKind> kinds, SplittableRandom random) {
        Cluster cluster = history.cluster();
        Scheduler scheduler = cluster.scheduler();
        boolean isSmall = cluster.nodes().size() <= 5;
        // Some behavior depends on the speakers' age.
        history.runSeconds(random.nextInt(20) == 0 && isSmall ? 120 : random.nextDouble());
        long start = 0;
        long end = 0;
        for (int count = random.nextInt(1, 6); count > 0; count--) {
            FaultKind kind = kinds.get(random.nextInt(kinds.size()));
            Node node = cluster.node(random.nextInt(1, cluster.nodes().size() + 1));
            Segment segment =
                    cluster.segments().get(random.nextInt(cluster.segments().size()));
            long duration = duration(random);
            scheduler.after(start, () -> scheduler.after(duration, history.begin(kind, node, segment)));
            end = Math.max(end, start + duration);
            // The next fault begins at almost the same time, during this one, or soon after it.
            start += switch (random.nextInt(4)) {
                case 0 -> random.nextLong(Scheduler.SECOND / 2);
                case 1 -> duration + random.nextLong(2 * Scheduler.SECOND);
                default -> random.nextLong(duration);
            };
        }
        scheduler.runFor(end);
    }

    private static long duration(SplittableRandom random) {
        int percentile = random.nextInt(100);
        double seconds = percentile < 15
                ? random.nextDouble(0.05, 1)
                : percentile < 40
                        ? random.nextDouble(1, 6)
                        : percentile < 95 ? random.nextDouble(6, 25) : random.nextDouble(42, 55);
        return (long) (seconds * Scheduler.SECOND);
    }
}
