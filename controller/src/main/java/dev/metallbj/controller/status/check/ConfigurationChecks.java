package dev.metallbj.controller.status.check;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.config.PoolReach;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.BgpState;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.status.snapshot.DataGap;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks pools and advertisements. A fault that affects no Service yet is a warning. */
final class ConfigurationChecks {
    private ConfigurationChecks() {}

    static void run(CheckContext context) {
        checkValidity(context);
        ClusterSnapshot snapshot = context.snapshot;
        if (!snapshot.knowsElectionInputs()) {
            return;
        }
        Map<String, Map<String, String>> labels =
                Config.labels(snapshot.config().pools());
        for (L2Advertisement advertisement : snapshot.config().advertisements()) {
            Set<String> missing = PoolReach.of(advertisement, labels).missing();
            // While the pools are invalid, a pool may exist without being in effect.
            if (!missing.isEmpty() && snapshot.installation().poolError().isEmpty()) {
                context.add(Cause.warning(
                                ProblemCode.UNKNOWN_POOL,
                                new ObjectName("L2Advertisement", advertisement.name()),
                                "L2Advertisement \"" + advertisement.name() + "\" names "
                                        + Phrases.objects("pool", missing) + ", which "
                                        + (missing.size() == 1 ? "does" : "do") + " not exist",
                                "correct spec.ipAddressPools, or create the pool")
                        .withValue(String.join(",", new TreeSet<>(missing))));
            }
        }
        Layer2Causes layer2 = new Layer2Causes(context);
        for (Pool pool : snapshot.config().pools()) {
            checkPool(context, layer2, pool).ifPresent(cause -> context.add(cause.withLevel(Level.WARNING)));
        }
        checkNodeAddresses(context);
    }

    private static void checkValidity(CheckContext context) {
        String poolError = context.snapshot.installation().poolError();
        if (!poolError.isEmpty()) {
            context.add(Cause.error(
                    ProblemCode.CONFIGURATION,
                    ObjectName.CLUSTER,
                    "The pools are invalid, so the last valid configuration stays in effect: " + poolError,
                    "correct the named object: " + context.kubectl("get ipaddresspools")));
        }
        Map<String, List<String>> byError = new TreeMap<>();
        context.nodes.runningReports().forEach((node, report) -> {
            if (!report.configError().isEmpty() && !report.configError().equals(poolError)) {
                byError.computeIfAbsent(report.configError(), _ -> new ArrayList<>())
                        .add(node);
            }
        });
        byError.forEach((error, nodes) -> context.add(Cause.error(
                ProblemCode.SPEAKER_CONFIGURATION,
                ObjectName.node(nodes.getFirst()),
                "The configuration is rejected on " + Phrases.and(nodes) + ": " + error,
                "correct the named object. Until then, its last valid version stays in effect")));
    }

    /** Returns the reason why a new Service in this pool would not be announced. */
    private static Optional<Cause> checkPool(CheckContext context, Layer2Causes layer2, Pool pool) {
        ClusterSnapshot snapshot = context.snapshot;
        List<L2Advertisement> l2 = snapshot.config().advertisementsOf(pool.name());
        List<Advertisement> bgp = snapshot.onDemand().bgp().advertisementsOf(pool.name());
        if (l2.isEmpty() && bgp.isEmpty()) {
            return snapshot.onDemand().knows(DataGap.Topic.BGP)
                    ? Optional.of(noAdvertisement(snapshot, pool.name()))
                    : Optional.empty();
        }
        if (l2.isEmpty()) {
            return BgpChecks.noNode(snapshot, pool.name(), bgp);
        }
        // Runs the election for an imaginary Service with an IP from the pool.
        Optional<IpAddress> ip = pool.ranges().stream()
                .flatMap(range -> Stream.of(range.last(), range.first()))
                .filter(pool::contains)
                .findFirst();
        if (ip.isEmpty() || context.nodes.runningReports().isEmpty()) {
            return Optional.empty();
        }
        ServiceInfo probe = new ServiceInfo(
                new ServiceKey("", ""),
                snapshot.time(),
                Map.of(),
                List.of(ip.get().toString()),
                pool.name(),
                List.of(),
                Optional.empty(),
                false,
                false,
                List.of(),
                Optional.empty());
        return layer2.find(probe)
                .filter(cause -> cause.code() == ProblemCode.NO_NODE
                        || cause.code() == ProblemCode.NO_INTERFACE
                        || (cause.code() == ProblemCode.EXCLUDED && context.election.hasReportedSettings()));
    }

    static Cause noAdvertisement(ClusterSnapshot snapshot, String pool) {
        List<L2Advertisement> l2 = snapshot.config().advertisementsOf(pool);
        if (!l2.isEmpty()) {
            return Cause.error(
                    ProblemCode.NO_ADVERTISEMENT,
                    ObjectName.pool(pool),
                    "the serviceSelectors of "
                            + Phrases.objects(
                                    "L2Advertisement",
                                    l2.stream().map(L2Advertisement::name).toList())
                            + " do not match the Service's labels",
                    "change spec.serviceSelectors, or label the Service");
        }
        BgpState bgp = snapshot.onDemand().bgp();
        String kinds = bgp.peers().isEmpty() && bgp.advertisements().isEmpty()
                ? "L2Advertisement"
                : "L2Advertisement or BGPAdvertisement";
        return Cause.error(
                ProblemCode.NO_ADVERTISEMENT,
                ObjectName.pool(pool),
                "no " + kinds + " selects pool \"" + pool + "\"",
                "create an " + kinds + " with spec.ipAddressPools: [" + pool + "]");
    }

    private static void checkNodeAddresses(CheckContext context) {
        Map<String, List<String>> byPool = new TreeMap<>();
        for (NodeInfo node : context.snapshot.nodes().values()) {
            for (IpAddress address : node.addresses()) {
                context.snapshot
                        .config()
                        .poolOf(address)
                        .ifPresent(pool -> byPool.computeIfAbsent(pool.name(), _ -> new ArrayList<>())
                                .add(address + " (" + node.name() + ")"));
            }
        }
        byPool.forEach((pool, addresses) -> context.add(Cause.warning(
                ProblemCode.NODES_IN_POOL,
                ObjectName.pool(pool),
                "Pool \"" + pool + "\" contains node addresses: " + Phrases.list(addresses),
                "remove them from spec.addresses")));
    }
}
