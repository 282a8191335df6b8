package dev.metallbj.speaker.datapath;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.datapath.analysis.AdvertisedPool;
import dev.metallbj.speaker.datapath.analysis.DataPathAnalyzer;
import dev.metallbj.speaker.datapath.analysis.Finding;
import dev.metallbj.speaker.datapath.analysis.KernelRoutes;
import dev.metallbj.speaker.datapath.analysis.KernelSettings;
import dev.metallbj.speaker.datapath.analysis.NetworkSnapshot;
import dev.metallbj.speaker.datapath.analysis.Risk;
import dev.metallbj.speaker.datapath.analysis.SubnetCheck;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.LocalAddress;
import dev.metallbj.speaker.netlink.NodeNetwork;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the node's data path within seconds after its inputs change, and every minute because kernel parameters change
 * without a notification. It reports each finding when it appears and logs when it is resolved.
 *
 * <p>The check runs on its own thread.
 */
public final class DataPathCheck {
    /**
     * The inputs of the check. Each must be thread-safe and must not block.
     *
     * @param network the node's interfaces and addresses
     * @param routes the node's routes
     * @param config the pools and advertisements in effect
     * @param nodes all nodes of the cluster, including this one
     * @param group the other speakers, which gossip their subnets
     * @param announced the namespace/name of each Service that this node announces
     * @param serviceIps returns the IPs of a Service
     */
    public record Sources(
            Supplier<NodeNetwork> network,
            Supplier<KernelRoutes> routes,
            Supplier<Config> config,
            Supplier<Collection<NodeView>> nodes,
            Supplier<GroupSnapshot> group,
            Supplier<Set<String>> announced,
            Function<String, List<IpAddress>> serviceIps) {}

    /** Emits a Warning Event on this Node. Must not block. */
    @FunctionalInterface
    public interface NodeWarnings {
        void warn(EventReason reason, String message);
    }

    /** Emits a Warning Event on a Service, given by namespace/name. Must not block. */
    @FunctionalInterface
    public interface ServiceWarnings {
        void warn(String service, EventReason reason, String message);
    }

    private static final Logger LOG = LoggerFactory.getLogger(DataPathCheck.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(60);
    /** How often the inputs are polled for changes. A burst of changes within this time causes one check. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    /** Limits the findings that are remembered to avoid repeated Events. A node normally has only a few. */
    private static final int MAX_REPORTED_FINDINGS = 256;

    private static final int STACK_BYTES = 192 * 1024;

    private final String node;
    private final Sources sources;
    private final NodeWarnings warnings;
    private final ServiceWarnings serviceWarnings;
    private final Consumer<List<Finding>> listener;
    private final GaugeFamily gauge;
    private final ProcReader files = new ProcReader(ProcReader.PROC);
    private final Thread thread;

    private final Set<String> reportedOnNode = new HashSet<>();
    private Map<String, Finding> activeFindings = Map.of();
    private NodeNetwork lastNetwork = NodeNetwork.NONE;
    private KernelRoutes lastRoutes = KernelRoutes.NONE;
    private Config lastConfig = Config.EMPTY;
    private Map<NetworkDigest, String> lastOtherSubnets = Map.of();
    private Set<String> lastAnnounced = Set.of();
    private Set<IpAddress> lastExclusiveIps = Set.of();
    private long checkedAt;

    /**
     * Registers {@code metallb_speaker_data_path_risk}. The check does not run before {@link #start}.
     *
     * @param node the name of this node
     * @param listener receives all current findings whenever they change
     */
    public DataPathCheck(
            String node,
            Sources sources,
            NodeWarnings warnings,
            ServiceWarnings serviceWarnings,
            Consumer<List<Finding>> listener,
            Metrics metrics) {
        this.node = node;
        this.sources = sources;
        this.warnings = warnings;
        this.serviceWarnings = serviceWarnings;
        this.listener = listener;
        this.gauge = metrics.gauge(
                "metallb_speaker_data_path_risk",
                "1 while a setting on this node may prevent packets from reaching announced IPs, by kind",
                "kind");
        for (Risk risk : Risk.values()) {
            gauge.set(0, risk.label());
        }
        thread = new Thread(null, this::run, "data-path", STACK_BYTES);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    private void run() {
        checkedAt = System.nanoTime() - CHECK_INTERVAL.toNanos();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(this, POLL_INTERVAL.toNanos());
            try {
                checkIfDue(System.nanoTime());
            } catch (RuntimeException e) {
                LOG.atError().setCause(e).log("the data path could not be checked");
            }
        }
    }

    private void checkIfDue(long now) {
        NodeNetwork network = sources.network().get();
        KernelRoutes routes = sources.routes().get();
        Config config = sources.config().get();
        Map<NetworkDigest, String> otherSubnets = otherSubnets(network);
        // In the usual case, all nodes are in the same subnets and the announced Services do not matter.
        Set<String> announced =
                otherSubnets.isEmpty() ? Set.of() : sources.announced().get();
        Set<IpAddress> exclusiveIps = exclusiveIps(
                ownNode().map(NodeView::addresses).orElse(List.of()),
                sources.nodes().get().size(),
                sources.group().get());
        boolean changed = !network.equals(lastNetwork)
                || !exclusiveIps.equals(lastExclusiveIps)
                || !routes.equals(lastRoutes)
                || !config.equals(lastConfig)
                || !otherSubnets.equals(lastOtherSubnets)
                || !announced.equals(lastAnnounced);
        if (changed || now - checkedAt >= CHECK_INTERVAL.toNanos()) {
            checkedAt = now;
            lastNetwork = network;
            lastExclusiveIps = exclusiveIps;
            lastRoutes = routes;
            lastConfig = config;
            lastOtherSubnets = otherSubnets;
            lastAnnounced = Set.copyOf(announced);
            NetworkSnapshot snapshot = snapshot(network, config);
            List<Finding> findings = new ArrayList<>(DataPathAnalyzer.analyze(snapshot));
            findings.addAll(SubnetCheck.check(
                    node,
                    lastAnnounced.stream().collect(Collectors.toMap(service -> service, sources.serviceIps())),
                    otherSubnets,
                    snapshot.routes()));
            report(findings);
        }
    }

    /** Returns the subnets that only other nodes have an address in, each with the first of those nodes by name. */
    private Map<NetworkDigest, String> otherSubnets(NodeNetwork network) {
        Map<NetworkDigest, String> subnets = new HashMap<>();
        sources.group().get().peers().forEach((name, peer) -> {
            if (peer.isLive() && peer.meta().isPresent()) {
                for (MemberMeta.Interface link : peer.meta().get().interfaces()) {
                    for (NetworkDigest subnet :
                            link.reach().map(MemberMeta.Reach::networks).orElse(List.of())) {
                        subnets.merge(subnet, name, BinaryOperator.minBy(String::compareTo));
                    }
                }
            }
        });
        for (LocalAddress address : network.addresses()) {
            if (!subnets.isEmpty()) {
                subnets.remove(NetworkDigest.containing(address.ip(), address.prefixLength()));
            }
        }
        return subnets;
    }

    private NetworkSnapshot snapshot(NodeNetwork network, Config config) {
        List<Link> links = new ArrayList<>();
        Map<String, KernelSettings> settings = new HashMap<>();
        for (Link link : network.links().all()) {
            if (link.carriesArp() || link.carriesNdp()) {
                links.add(link);
                settings.put(link.name(), files.settings(link.name()));
            }
        }
        Map<String, String> labels = ownNode().map(NodeView::labels).orElse(Map.of());
        List<AdvertisedPool> pools = new ArrayList<>();
        for (Pool pool : config.pools()) {
            pools.add(new AdvertisedPool(pool, interfaces(config.advertisementsOf(pool.name()), labels)));
        }
        return new NetworkSnapshot(links, network.addresses(), lastExclusiveIps, settings, lastRoutes, pools);
    }

    private Optional<NodeView> ownNode() {
        return sources.nodes().get().stream()
                .filter(one -> one.name().equals(node))
                .findFirst();
    }

    /**
     * Returns those of the Node's addresses that no peer would announce. The election ties them to this node, unless a
     * Service had the address first, or the speakers use the classic rules, as they do beside MetalLB and without gossip.
     */
    static Set<IpAddress> exclusiveIps(List<IpAddress> own, int nodes, GroupSnapshot group) {
        if (group.phase() == GroupSnapshot.Phase.OFF && nodes > 1) {
            return Set.of();
        }
        Set<IpAddress> ips = new HashSet<>(own);
        for (GroupSnapshot.Peer peer : group.peers().values()) {
            if (peer.isLive()) {
                ips.removeIf(ip -> peer.meta()
                        .filter(meta -> !meta.servicesFirst()
                                .contains(NetworkDigest.of(ip).digest()))
                        .isEmpty());
            }
        }
        return ips;
    }

    private static Optional<Interfaces> interfaces(
            List<Layer2Advertisement> advertisements, Map<String, String> labels) {
        Optional<Interfaces> union = Optional.empty();
        for (Layer2Advertisement one : advertisements) {
            if (one.selectsNode(labels)) {
                Interfaces on =
                        one.interfaces().isEmpty() ? Interfaces.ALL : Interfaces.named(Set.copyOf(one.interfaces()));
                union = Optional.of(union.map(on::union).orElse(on));
            }
        }
        return union;
    }

    private void report(List<Finding> findings) {
        Map<String, Finding> now = new LinkedHashMap<>();
        Set<Risk> risks = new HashSet<>();
        for (Finding finding : findings) {
            now.put(finding.key(), finding);
            risks.add(finding.risk());
            if (!activeFindings.containsKey(finding.key())) {
                reportNew(finding);
            }
        }
        for (Finding before : activeFindings.values()) {
            if (!now.containsKey(before.key())) {
                LOG.atInfo()
                        .addKeyValue("event", LogEvent.DATA_PATH_RISK_GONE)
                        .addKeyValue("kind", before.risk().label())
                        .addKeyValue("subject", before.subject())
                        .log("a data path problem is resolved");
            }
        }
        for (Risk risk : Risk.values()) {
            gauge.set(risks.contains(risk) ? 1 : 0, risk.label());
        }
        if (!now.equals(activeFindings)) {
            listener.accept(findings);
        }
        activeFindings = now;
    }

    private void reportNew(Finding finding) {
        (finding.risk().isWarning() ? LOG.atWarn() : LOG.atInfo())
                .addKeyValue("event", LogEvent.DATA_PATH_RISK)
                .addKeyValue("kind", finding.risk().label())
                .addKeyValue("subject", finding.subject())
                .log(finding.message());
        if (reportedOnNode.size() >= MAX_REPORTED_FINDINGS) {
            reportedOnNode.clear();
        }
        if (finding.risk() == Risk.OUTSIDE_SUBNET) {
            serviceWarnings.warn(finding.subject(), EventReason.ANNOUNCED_OUTSIDE_SUBNET, finding.message());
        } else if (finding.risk().isWarning() && reportedOnNode.add(finding.key())) {
            warnings.warn(EventReason.DATA_PATH_RISK, finding.message());
        }
    }
}
