package dev.metallbj.speaker.bgp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.crd.bgp.BgpObjects;
import dev.metallbj.crd.bgp.BgpParser;
import dev.metallbj.crd.bgp.ParsedBgp;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ReadinessTracker;
import dev.metallbj.election.ServiceView;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.speaker.bgp.peering.PeerMetrics;
import dev.metallbj.speaker.bgp.peering.SessionLoop;
import dev.metallbj.speaker.bgp.routes.AdvertisingNodes;
import dev.metallbj.speaker.bgp.routes.LocalDelay;
import dev.metallbj.speaker.bgp.routes.PathAttributes;
import dev.metallbj.speaker.bgp.routes.PlacementCache;
import dev.metallbj.speaker.bgp.routes.Route;
import dev.metallbj.speaker.bgp.routes.RouteDecision;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Withhold;
import dev.metallbj.speaker.bgp.routes.RouteRules;
import dev.metallbj.speaker.bgp.routes.RouteTable;
import dev.metallbj.speaker.bgp.routes.SharedIpTable;
import dev.metallbj.speaker.bgp.socket.AddressSelector;
import dev.metallbj.speaker.bgp.successor.SuccessorCheck;
import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.cluster.ClusterListener;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.NodeNetwork;
import dev.metallbj.speaker.status.BgpStatuses;
import dev.metallbj.speaker.status.OtherNodesRoutes;
import dev.metallbj.speaker.status.StatusReporter;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the routes of changed Services and passes them to the sessions. It connects to routers only after it has
 * processed all Services, because an incomplete set of routes would move traffic twice. The public methods are
 * thread-safe.
 */
public final class BgpAnnouncer implements ClusterListener {
    private static final Logger LOG = LoggerFactory.getLogger(BgpAnnouncer.class);
    private static final int REPORT_BATCH_SIZE = 50;

    /** The longest time that a rolling update waits for a new speaker's sessions. */
    private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(60);

    /** The time allowed after the drain for the withdrawals and the NOTIFICATION. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(1_200);

    /** The parts of the speaker that BGP shares with layer 2. */
    public record Shared(
            KubernetesClient client,
            ClusterCaches cluster,
            Supplier<NodeNetwork> network,
            Supplier<Gateways> gateways,
            StatusReporter reports,
            EventRecorder events,
            Metrics metrics,
            AnnounceMetrics announced,
            Health health) {}

    private final BgpSettings settings;
    private final ClusterCaches cluster;
    private final Supplier<NodeNetwork> network;

    private final ScheduledExecutorService thread = WorkThreads.scheduledOnDemand("bgp-routes");
    private final BgpCaches caches;
    private final BgpStatuses statuses;
    private final PeerMetrics metrics;
    private final ServiceReporter serviceReporter;
    private final SessionReporter sessionReporter;
    private final ConfigurationReporter configurationReporter;
    private final UncarriedFamilyReporter uncarriedFamilies;
    private final RouteLossReporter routeLosses;
    private final SuccessorCheck successorCheck;
    private final LocalDelay localDelay;
    private final ReadinessTracker readiness;
    private final Optional<Health.Condition> starting;
    private final SharedIpTable sharedIps;
    private final GatewayFilter gateways;
    private final RouteTable table = new RouteTable();
    private final PlacementCache placements = new PlacementCache();
    private final Set<String> changedServices = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean configChanged = new AtomicBoolean(true);
    private final AtomicBoolean reconcileScheduled = new AtomicBoolean();

    private Optional<RouteRules> rules = Optional.empty();

    private boolean retryDue;
    private long readinessDue = ReadinessTracker.NEVER;
    private OptionalLong sharedIpsDue = OptionalLong.empty();
    private volatile Optional<Set<String>> advertisedPools = Optional.empty();
    private volatile Optional<SessionLoop> sessions = Optional.empty();
    private volatile List<IpAddress> nodeAddresses = List.of();
    private volatile boolean usesGracefulRestart;
    private volatile boolean leaving;
    private volatile long shutdownDeadline;

    /** Creates the announcer, which reads nothing before {@link #start}. */
    public BgpAnnouncer(BgpSettings settings, Shared shared) {
        this.settings = settings;
        cluster = shared.cluster();
        network = shared.network();
        StatusReporter reports = shared.reports();
        caches = new BgpCaches(shared.client(), settings.namespace(), this::clusterChanged);
        statuses = reports.bgpStatuses();
        metrics = new PeerMetrics(shared.metrics());
        serviceReporter = new ServiceReporter(settings.node(), cluster, shared.announced(), statuses, table);
        sessionReporter = new SessionReporter(
                settings.node(), thread, caches, shared.events(), statuses, reports, this::sessionChanged);
        configurationReporter = new ConfigurationReporter(caches, shared.events(), reports);
        uncarriedFamilies = new UncarriedFamilyReporter(settings.node(), cluster, reports);
        OtherNodesRoutes others =
                new OtherNodesRoutes(shared.client(), settings.namespace(), settings.node(), cluster::isNodeUp);
        routeLosses = new RouteLossReporter(
                settings.node(), thread, table, others, cluster, reports::group, shared.metrics());
        successorCheck = new SuccessorCheck(shared.client(), settings.namespace(), settings.pod(), settings.node());
        localDelay = new LocalDelay(settings.localDelay());
        readiness = new ReadinessTracker(settings.bootDelay());
        sharedIps = new SharedIpTable(settings.node());
        gateways = new GatewayFilter(settings.node(), shared.gateways(), cluster);
        // A speaker that is already ready stays ready when the first peer is created.
        starting = shared.health().readinessFailures().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        shared.health().condition("bgp", "no connection to the BGP peers has been attempted yet"));
    }

    public void start() {
        cluster.setListener(this);
        caches.start();
        starting.ifPresent(ready -> schedule(READINESS_TIMEOUT, ready::holds));
    }

    @Override
    public void serviceChanged(String service) {
        changedServices.add(service);
        scheduleReconcile();
    }

    @Override
    public void clusterChanged() {
        configChanged.set(true);
        scheduleReconcile();
    }

    @Override
    public boolean mayAnnounce(String pool) {
        return advertisedPools.map(pools -> pools.contains(pool)).orElse(true);
    }

    /** Notifies the sessions that an interface or address of the node has changed. */
    public void linksChanged() {
        sessions.ifPresent(SessionLoop::linksChanged);
    }

    /** See {@link SessionLoop#runPausing}. */
    public void runPausing(Runnable action) {
        sessions.ifPresentOrElse(loop -> loop.runPausing(action), action);
    }

    /**
     * Starts to close all sessions without losing traffic.
     *
     * @param isReplaced whether the Pod is being deleted from a node that stays in service
     */
    public void leave(boolean isReplaced) {
        leaving = true;
        boolean needsCheck = isReplaced && usesGracefulRestart;
        shutdownDeadline = System.nanoTime()
                + settings.drainTime()
                        .plus(CLOSE_TIMEOUT)
                        .plus(needsCheck ? SuccessorCheck.TIMEOUT : Duration.ZERO)
                        .toNanos();
        CompletableFuture<Boolean> keepRoutes =
                needsCheck ? successorCheck.start() : CompletableFuture.completedFuture(false);
        var _ = keepRoutes.thenAccept(keep -> sessions.ifPresent(loop -> loop.leave(keep, settings.drainTime())));
    }

    /** Waits until the sessions are closed or the shutdown deadline passes, and returns whether they are closed. */
    public boolean awaitLeft() throws InterruptedException {
        Optional<SessionLoop> loop = sessions;
        return loop.isEmpty() || loop.get().awaitEnd(Duration.ofNanos(shutdownDeadline - System.nanoTime()));
    }

    private void scheduleReconcile() {
        if (reconcileScheduled.compareAndSet(false, true)) {
            thread.execute(() -> {
                reconcileScheduled.set(false); // Clear this first, so that a concurrent change schedules another run.
                try {
                    reconcile();
                } catch (IOException | RuntimeException e) {
                    LOG.atError().setCause(e).log("unexpected failure while computing BGP routes");
                    retryLater();
                }
            });
        }
    }

    private void reconcile() throws IOException {
        if (leaving || !cluster.isConfigRead()) {
            return;
        }
        boolean isFirst = rules.isEmpty();
        boolean reconfigured = configChanged.getAndSet(false);
        if (reconfigured) {
            caches.objects().ifPresentOrElse(this::configure, this::retryLater);
            routeLosses.nodesChanged();
            if (gateways.follow(cluster.nodes())) {
                cluster.forEachService(changedServices::add);
            }
            followReadiness();
        }
        if (rules.isEmpty()) {
            changedServices.clear();
            return;
        }
        Set<String> due = new HashSet<>(changedServices);
        changedServices.removeAll(due);
        updateSharedIps(due);
        due.forEach(service -> decide(rules.get(), service, isFirst));
        Map<Cidr, Route> changes = table.takeChanges();
        if (reconfigured || !changes.isEmpty()) {
            send(rules.get(), changes);
        }
        updateReadiness();
        if (serviceReporter.flush(REPORT_BATCH_SIZE)) {
            statuses.start();
        } else {
            scheduleReconcile();
        }
    }

    private void followReadiness() {
        long now = System.nanoTime();
        readiness.follow(cluster.notReadyNodes(), cluster.readySince(), cluster.hasBeenReady(), now);
        long next = readiness.nextDue(now);
        if (next != ReadinessTracker.NEVER && next != readinessDue) {
            schedule(Duration.ofNanos(next - now), this::clusterChanged);
        }
        readinessDue = next;
    }

    private void configure(BgpObjects objects) {
        Config pools = cluster.configInUse();
        Optional<NodeView> own = cluster.ownNode();
        NodeView node = own.orElseGet(() -> new NodeView(settings.node(), Map.of(), false, false));
        if (!node.addresses().equals(nodeAddresses)) {
            nodeAddresses = node.addresses();
            linksChanged();
        }
        ParsedBgp parsed = BgpParser.parse(
                objects,
                pools.pools(),
                node.labels(),
                rules.map(RouteRules::config).orElse(BgpConfig.EMPTY));
        configurationReporter.report(parsed);
        AdvertisingNodes eligible = advertisingNodes(objects, pools);
        sharedIps.configure(eligible);
        Optional<Set<String>> advertised =
                Optional.of(objects.peers().isEmpty() ? Set.of() : advertisedPools(eligible));
        if (!advertised.equals(advertisedPools)) {
            advertisedPools = advertised;
            cluster.listenerPoolsChanged();
        }
        // With a higher preference than MetalLB's speakers, the first migrated node would receive all traffic.
        table.setDefaultLocalPref(
                cluster.hasNativeMetalLbSpeaker()
                        ? PathAttributes.NATIVE_METALLB_LOCAL_PREF
                        : PathAttributes.DEFAULT_LOCAL_PREF);
        RouteRules next = new RouteRules(
                pools, own.isPresent() ? parsed.config() : BgpConfig.EMPTY, node, settings.ignoreExcludeLabel());
        if (!rules.equals(Optional.of(next))) {
            rules = Optional.of(next);
            table.configure(next.config());
            usesGracefulRestart = next.config().peers().stream().anyMatch(Peer::gracefulRestart);
            updateWorkingPeers();
            changedServices.addAll(table.services());
            cluster.forEachService(changedServices::add);
        } else if (node.networkUnavailable()) {
            // Its routes also depend on the other nodes.
            cluster.forEachService(changedServices::add);
        }
    }

    /** Returns the pools that any advertisement selects, on any node. */
    private static Set<String> advertisedPools(AdvertisingNodes eligible) {
        return eligible.advertisements().stream()
                .flatMap(advertisement -> advertisement.pools().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private AdvertisingNodes advertisingNodes(BgpObjects objects, Config pools) {
        return new AdvertisingNodes(
                pools,
                objects.advertisements().stream()
                        .map(advertisement -> BgpParser.readLeniently(advertisement, pools.pools()))
                        .toList(),
                objects.peers().stream()
                        .collect(Collectors.toMap(peer -> peer.getMetadata().getName(), BgpParser::readNodeSelectors)),
                cluster.nodes().stream()
                        .filter(node -> cluster.isNodeUp(node.name()))
                        .collect(Collectors.toSet()),
                cluster.speakerNodes(),
                settings.ignoreExcludeLabel());
    }

    /** @param due the changed Services, to which this adds those whose shared IP is affected */
    private void updateSharedIps(Set<String> due) {
        for (String service : due) {
            if (cluster.service(service) instanceof Lookup.Present(ServiceView view) && view.sharesIp()) {
                sharedIps.put(view, cluster.created(service));
            } else {
                sharedIps.remove(service);
            }
        }
        long now = System.nanoTime();
        sharedIps.evaluate(
                now, due::add, (service, message) -> cluster.warning(service, EventReason.ANNOUNCE_FAILED, message));
        OptionalLong next = sharedIps.nextDue();
        if (next.isPresent() && !next.equals(sharedIpsDue)) {
            schedule(Duration.ofNanos(next.getAsLong() - now), this::scheduleReconcile);
        }
        sharedIpsDue = next;
    }

    private void decide(RouteRules currentRules, String service, boolean isFirst) {
        Optional<Announce> before = table.get(service);
        Lookup lookup = cluster.service(service);
        RouteDecision decision = switch (lookup) {
            case Lookup.Present(ServiceView view) ->
                sharedIps.restrict(currentRules.decide(
                        view, placements.update(service, view, currentRules), sharedIps::hasAvailableNode));
            case Lookup.Absent(String reason) -> {
                placements.remove(service);
                yield new Withhold(reason);
            }
        };
        decision = gateways.restrict(service, decision);
        if (decision instanceof Announce announce) {
            currentRules
                    .uncarriedIp(announce)
                    .ifPresentOrElse(
                            ip -> uncarriedFamilies.add(service, announce.pool(), ip),
                            () -> uncarriedFamilies.remove(service));
            if (announce.peers().isEmpty()) {
                decision = new Withhold("noPeers");
            }
        } else {
            uncarriedFamilies.remove(service);
        }
        boolean isLocal = lookup instanceof Lookup.Present(ServiceView view) && sharedIps.needsLocalEndpoint(view);
        if (localDelay.shouldDelay(
                service, isLocal && !isFirst && before.isEmpty() && decision instanceof Announce, System.nanoTime())) {
            schedule(settings.localDelay(), () -> serviceChanged(service));
            return;
        }
        table.put(service, decision);
        serviceReporter.decided(service, before, decision);
        // A Service that is left out of a shared IP gets a more specific Warning.
        boolean reportsLoss = lookup instanceof Lookup.Present && !decision.equals(SharedIpTable.WITHHELD);
        routeLosses.decided(service, before, decision, reportsLoss);
    }

    private void send(RouteRules currentRules, Map<Cidr, Route> changes) throws IOException {
        List<Peer> peers = currentRules.config().peers();
        if (sessions.isEmpty() && !peers.isEmpty()) {
            sessions = Optional.of(new SessionLoop(
                    () -> new AddressSelector(network.get(), nodeAddresses),
                    metrics,
                    sessionReporter,
                    BgpAnnouncer::haltAfterLoopFailure));
        }
        boolean depreferred = settings.depreferCordoned() && currentRules.node().unschedulable() || mayNotForward();
        sessions.ifPresent(loop ->
                loop.apply(new SessionLoop.Plan(peers, changes, depreferred, defaultRouterId(currentRules.node()))));
        if (peers.isEmpty()) {
            sessions = Optional.empty();
        }
    }

    /** Routers move traffic at every change of the preference, so a mere doubt does not count (behaviour 5.12). */
    private boolean mayNotForward() {
        return !cluster.hasBeenReady()
                || readiness.isBooting(System.nanoTime())
                || readiness.updateOutranked(settings.node(), cluster.speakerNodes(), System.nanoTime());
    }

    /** Exits, so that routers drop the routes that are no longer maintained. The kubelet restarts the speaker. */
    private static void haltAfterLoopFailure(Throwable e) {
        LOG.atError().setCause(e).log("unexpected failure in the BGP session loop, stopping");
        Runtime.getRuntime().halt(1);
    }

    /** Returns the node's IPv4 address or, as MetalLB does, a checksum of its name. */
    private static int defaultRouterId(NodeView node) {
        return node.addresses().stream()
                .filter(IpAddress::isV4)
                .findFirst()
                .map(IpAddress::v4Bits)
                .orElseGet(() -> {
                    CRC32 checksum = new CRC32();
                    checksum.update(node.name().getBytes(UTF_8));
                    return Integer.reverseBytes((int) Math.max(1, checksum.getValue()));
                });
    }

    private void sessionChanged() {
        updateReadiness();
        updateWorkingPeers();
    }

    private void updateWorkingPeers() {
        // A speaker that leaves closes its sessions on purpose.
        if (!leaving && rules.isPresent()) {
            routeLosses.setWorkingPeers(rules.get().config().peers().stream()
                    .filter(peer -> !sessionReporter.hasFailed(peer))
                    .toList());
        }
    }

    private void updateReadiness() {
        if (rules.isPresent() && rules.get().config().peers().stream().allMatch(sessionReporter::wasAttempted)) {
            starting.ifPresent(Health.Condition::holds);
        }
    }

    private void retryLater() {
        if (!retryDue) {
            retryDue = true;
            schedule(BgpCaches.SECRET_SYNC_TIMEOUT, () -> {
                retryDue = false;
                clusterChanged();
            });
        }
    }

    private void schedule(Duration delay, Runnable task) {
        var _ = thread.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
}
