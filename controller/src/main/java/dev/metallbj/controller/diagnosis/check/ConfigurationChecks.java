package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.config.PoolSelection;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.ShellCommand;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.text.AddressAdvice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks pools and advertisements. A fault that affects no Service yet is a warning. */
final class ConfigurationChecks {
    private ConfigurationChecks() {}

    static void run(CheckContext context) {
        ClusterSnapshot snapshot = context.snapshot;
        checkValidity(context, snapshot.installation().poolError());
        if (!snapshot.knowsElectionInputs()) {
            return;
        }
        Config config = snapshot.config();
        Map<String, Map<String, String>> labels = Config.labels(config.pools());
        for (Layer2Advertisement advertisement : config.advertisements()) {
            Set<String> missing = PoolSelection.of(advertisement, labels).missing();
            if (!missing.isEmpty()) {
                ObjectName about = ObjectName.l2Advertisement(advertisement.name());
                context.add(Cause.danglingReference(ProblemCode.UNKNOWN_POOL, about, "pool", missing)
                        .fix("correct spec.ipAddressPools, or create the pool")
                        .editing(about));
            }
        }
        Layer2Causes layer2 = new Layer2Causes(context);
        // Advice to advertise a pool would be wrong for one that should be deleted. Services have their own checks.
        for (Pool pool : config.hasInvalidPools() ? List.<Pool>of() : config.pools()) {
            checkPool(context, layer2, pool).ifPresent(cause -> context.add(cause.withLevel(Level.WARNING)));
            BgpChecks.noNode(snapshot, snapshot.bgp().advertisementsOf(pool.name()))
                    .ifPresent(cause -> context.add(cause.withLevel(Level.WARNING)));
        }
        checkNodeAddresses(context, config);
    }

    private static void checkValidity(CheckContext context, String poolError) {
        if (!poolError.isEmpty()) {
            String text = "Invalid or overlapping pools can delay new Services: " + poolError;
            context.add(Cause.error(ProblemCode.CONFIGURATION, text).fix(context.invalidPoolFix));
        }
        context.nodes.groupRunningBy(SpeakerReport::configError, poolError).forEach((error, nodes) -> {
            String text = "The configuration is rejected on " + Phrases.and(nodes) + ": " + error;
            context.add(Cause.error(ProblemCode.SPEAKER_CONFIGURATION, ObjectName.node(nodes.getFirst()), text)
                    .fix("correct the named object. A speaker ignores an invalid advertisement or BGP object, unless it"
                            + " has been running since the object was valid"));
        });
    }

    /** Returns the reason why a new Service in this pool would not be announced in layer 2 mode. */
    private static Optional<Cause> checkPool(CheckContext context, Layer2Causes layer2, Pool pool) {
        ClusterSnapshot snapshot = context.snapshot;
        if (snapshot.config().advertisementsOf(pool.name()).isEmpty()) {
            boolean usesBgp = !snapshot.bgp().advertisementsOf(pool.name()).isEmpty();
            return usesBgp ? Optional.empty() : noAdvertisement(snapshot, pool.name(), false);
        }
        return pool.ranges().stream()
                .flatMap(range -> Stream.of(range.last(), range.first()))
                .filter(ip ->
                        pool.contains(ip) && !context.nodes.runningReports().isEmpty())
                .findFirst()
                .flatMap(ip -> layer2.find(ServiceInfo.of(ServiceInfo.HYPOTHETICAL, List.of("" + ip), pool.name())))
                .filter(cause -> Layer2Causes.CONFIGURATION_CODES.contains(cause.code()))
                .filter(cause -> cause.code() != ProblemCode.EXCLUDED || context.election.hasReportedSettings());
    }

    /** Explains a missing L2Advertisement. Returns empty if there may be a BGPAdvertisement that is not known. */
    static Optional<Cause> noAdvertisement(ClusterSnapshot snapshot, String pool, boolean sharesIp) {
        if (!snapshot.onDemand().knows(DataGap.Topic.BGP)) {
            return Optional.empty();
        }
        List<Layer2Advertisement> l2 = snapshot.config().advertisementsOf(pool);
        if (l2.isEmpty()) {
            String kinds = snapshot.bgp().isUsed() ? "L2Advertisement or BGPAdvertisement" : "L2Advertisement";
            String text = "no " + kinds + " selects pool \"" + pool + "\"";
            Optional<Layer2Advertisement> misspelled = findMisspelled(snapshot, pool);
            return Optional.of(Cause.error(ProblemCode.NO_ADVERTISEMENT, ObjectName.pool(pool), text)
                    .editing(misspelled.stream().toList())
                    .fix(misspelled
                                    .map(one -> correctPoolName(snapshot, one, pool))
                                    .orElse("") + "create an " + kinds + " with spec.ipAddressPools: [" + pool + "]"
                            + createCommand(snapshot, pool)));
        }
        String text = "the serviceSelectors of " + Phrases.l2Advertisements(l2) + " do not match the Service's labels";
        Cause cause = Cause.error(ProblemCode.NO_ADVERTISEMENT, ObjectName.pool(pool), text)
                .editing(l2);
        return Optional.of(
                sharesIp
                        ? cause.fix("remove spec.serviceSelectors, which cannot select a Service with the annotation"
                                        + " metallb.io/allow-shared-ip")
                                .groupedBy(pool + "/shared-ip")
                        : cause.fix("label the Service, or add an entry that selects it to spec.serviceSelectors"));
    }

    /** Returns an advertisement that names a missing pool, because that may be a typo for this pool. */
    private static Optional<Layer2Advertisement> findMisspelled(ClusterSnapshot snapshot, String pool) {
        return snapshot.config().advertisements().stream()
                .filter(advertisement ->
                        missingPools(snapshot, advertisement).findAny().isPresent())
                .min(Comparator.comparing(advertisement -> !advertisement.name().equals(pool)));
    }

    private static Stream<String> missingPools(ClusterSnapshot snapshot, Layer2Advertisement advertisement) {
        return advertisement.pools().stream()
                .filter(name -> snapshot.config().pool(name).isEmpty());
    }

    private static String correctPoolName(ClusterSnapshot snapshot, Layer2Advertisement advertisement, String pool) {
        return "L2Advertisement \"" + advertisement.name() + "\" names the missing "
                + Phrases.objects("pool", missingPools(snapshot, advertisement))
                + ". If it is meant for \"" + pool + "\", correct its spec.ipAddressPools. Otherwise, ";
    }

    /** Returns nothing if the cluster uses BGP, because the pool may then be meant for either protocol. */
    private static String createCommand(ClusterSnapshot snapshot, String pool) {
        // The configuration omits an invalid advertisement, which also occupies its name.
        boolean mayExist = snapshot.config().advertisements().stream()
                        .anyMatch(advertisement -> advertisement.name().equals(pool))
                || snapshot.reports().values().stream()
                        .anyMatch(report -> !report.configError().isEmpty());
        String name =
                mayExist ? "\"generateName\":" + ShellCommand.json(pool + "-") : "\"name\":" + ShellCommand.json(pool);
        String namespace = snapshot.installation().namespace();
        return snapshot.bgp().isUsed() || pool.isEmpty()
                ? ""
                : ": " + SuggestedCommand.CREATE_ADVERTISEMENT.format(namespace, name, ShellCommand.json(pool));
    }

    private static void checkNodeAddresses(CheckContext context, Config config) {
        Map<String, List<String>> byPool = new TreeMap<>();
        for (NodeInfo node : context.snapshot.nodes().values()) {
            for (IpAddress ip : node.addresses()) {
                config.poolOf(ip)
                        .ifPresent(pool -> byPool.computeIfAbsent(pool.name(), _ -> new ArrayList<>())
                                .add(ip + " (" + node.name() + ")"));
            }
        }
        byPool.forEach((pool, addresses) -> {
            String text = "Pool \"" + pool + "\" contains node addresses: " + Phrases.list(addresses);
            context.add(Cause.warning(ProblemCode.NODES_IN_POOL, ObjectName.pool(pool), text)
                    .fix("remove them from spec.addresses. " + AddressAdvice.REASSIGNMENT));
        });
    }
}
