package dev.metallbj.speaker;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.access.ClusterAccess;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.http.Health;
import dev.metallbj.runtime.http.HealthHttp;
import dev.metallbj.runtime.http.MetricsHttp;
import dev.metallbj.runtime.jvm.HeapTrimmer;
import dev.metallbj.runtime.jvm.JvmSetup;
import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.log.JsonLogging;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.speaker.SpeakerFlags.OnConflict;
import dev.metallbj.speaker.address.AddressChangeDetector;
import dev.metallbj.speaker.address.MetricsAddresses;
import dev.metallbj.speaker.address.NodeAddressReader;
import dev.metallbj.speaker.bgp.BgpAnnouncer;
import dev.metallbj.speaker.cluster.ClusterCaches;
import dev.metallbj.speaker.cluster.PodMembers;
import dev.metallbj.speaker.datapath.DataPathCheck;
import dev.metallbj.speaker.datapath.ProcReader;
import dev.metallbj.speaker.datapath.RouteCache;
import dev.metallbj.speaker.layer2.Announcer;
import dev.metallbj.speaker.layer2.AnnouncerDependencies;
import dev.metallbj.speaker.layer2.AnnouncerLoop;
import dev.metallbj.speaker.layer2.AnnouncerSettings;
import dev.metallbj.speaker.layer2.Inbox;
import dev.metallbj.speaker.layer2.capture.CaptureDependencies;
import dev.metallbj.speaker.layer2.capture.CaptureMetrics;
import dev.metallbj.speaker.layer2.capture.Captures;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.probe.ProofPreloader;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.layer2.telemetry.AnnounceMetrics;
import dev.metallbj.speaker.layer2.telemetry.OwnershipMetrics;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.agent.MemberlistGossip;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.CarrierPoller;
import dev.metallbj.speaker.netlink.ExcludeFile;
import dev.metallbj.speaker.netlink.LinkMonitor;
import dev.metallbj.speaker.netlink.NeighborTableReader;
import dev.metallbj.speaker.status.GossipReporter;
import dev.metallbj.speaker.status.StatusReporter;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The speaker's entry point. It parses the flags, connects the components and runs them until SIGTERM. */
public final class Speaker {
    /** Chooses the announcer's dependencies, given the real ones. Called once, on the main thread. */
    @FunctionalInterface
    public interface DependencyAdapter {
        AnnouncerDependencies adapt(AnnouncerSettings settings, AnnouncerDependencies real);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Speaker.class);

    /** A ready speaker still grows by a few MiB, just when a rollout needs it as a stand-in, which must not pause. */
    private static final long WARM_UP_BYTES = 6 << 20;

    private static final String COMPONENT = "metallb-speaker";

    /**
     * How long to wait for other speakers to take over. They need milliseconds without a CPU limit, but a first
     * takeover with a 100m limit has taken 1.3 s.
     */
    private static final long HANDOVER_TIMEOUT_MILLIS = 2_500;

    /**
     * How long to wait for the API server to report this Pod's deletion. Otherwise the speaker is being stopped for
     * another reason. CPU throttling can make the wait six times as long.
     */
    private static final long REPLACEMENT_TIMEOUT_MILLIS = 300;

    /**
     * How long to wait until the members have been notified that this speaker leaves. That takes milliseconds without a
     * CPU limit, and they would otherwise declare it dead.
     */
    private static final long LEAVE_TIMEOUT_MILLIS = 1_000;

    /** The shutdown timeout. Together with the other steps, it fits the chart's termination grace period of 5 s. */
    private static final long STOP_TIMEOUT_MILLIS = 3_000;

    private final Arguments flags;
    private final String node;
    private final String namespace;
    private final Optional<IpAddress> gossipAddress;
    private final Duration failoverTime;
    private final Metrics metrics = new Metrics();
    private final Health health = new Health();
    private final Health.Condition ready = health.condition("announcer", "not started");
    private final Inbox inbox = new Inbox();
    private final BgpLauncher bgp = new BgpLauncher();
    private final NeighborTableReader neighbors = new NeighborTableReader();
    private final RouteCache routes = new RouteCache(
            new ProcReader(ProcReader.PROC), WorkThreads.scheduledOnDemand("routes"), this::routesChanged);
    private final KubernetesClient client;
    private final EventRecorder events;
    private final ClusterCaches cluster;
    private final StatusReporter reports;
    private final Optional<MemberlistGossip> agent;
    private final Gossip gossip;
    private final LinkMonitor links;
    private final AnnounceMetrics announced;
    private final AnnouncerLoop loop;
    private final Optional<AddressChangeDetector> addressChanges;
    private volatile boolean isClosing;
    private volatile boolean isRestarting;

    /** Creates the parts and opens the health port. */
    private Speaker(Arguments flags, String node, String namespace, DependencyAdapter adapter)
            throws UsageException, StartupException {
        this.flags = flags;
        this.node = node;
        this.namespace = namespace;
        gossipAddress = SpeakerFlags.gossipAddress(flags);
        metrics.withProcess("speaker", version());
        // Health checks start first. With a low CPU limit, the rest of startup takes longer than the kubelet waits.
        HealthHttp.start(flags, health);
        failoverTime = flags.get(SpeakerFlags.FAILOVER_TIME)
                .or(() -> gossipAddress.map(DefaultFailoverTime::choose))
                .orElse(FailoverTime.DEFAULT);

        client = Clients.connect(COMPONENT);
        Clients.exportMetrics(client, metrics);
        events = new EventRecorder(client, COMPONENT, node, metrics, Clock.systemUTC());
        ClientMetrics clientMetrics = new ClientMetrics(metrics);
        cluster = newCaches(clientMetrics);
        reports = new StatusReporter(
                client,
                namespace,
                node,
                flags.get(CommonFlags.POD_NAME),
                cluster::ownPodUid,
                cluster::ownNodeUid,
                version(),
                clientMetrics);
        cluster.onConfig(parsed -> {
            routes.refresh();
            reports.configParsed(parsed);
        });

        agent = gossipAddress.isEmpty()
                ? Optional.empty()
                : Optional.of(new GossipFactory(flags, failoverTime, client, namespace)
                        .create(flags, gossipAddress.get(), cluster, reports, inbox, metrics, health));
        GossipReporter election = reports.reportElection(
                flags.get(SpeakerFlags.IGNORE_EXCLUDE_LB),
                flags.get(SpeakerFlags.ML_BIND_PORT),
                cluster::countSpeakersOnUpNodes);
        agent.ifPresent(member -> member.observe(election::changed));
        gossip = agent.<Gossip>map(Function.identity()).orElse(Gossip.OFF);

        links = new LinkMonitor(ExcludeFile.read(ExcludeFile.DEFAULT_PATH, LOG::warn), this::linksChanged);
        addressChanges = gossipAddress.map(this::newAddressChangeDetector);
        announced = new AnnounceMetrics(metrics, node);
        loop = new AnnouncerLoop(newAnnouncer(adapter), inbox, health.loop("announcer"), ready);
    }

    /** Exits with 0 after SIGTERM, 1 if the speaker cannot start or needs a restart, and 2 if the command line is invalid. */
    public static void main(String[] args) {
        runAndExit(args, (_, dependencies) -> dependencies);
    }

    /** Like {@link #main}, with other dependencies for the announcer. */
    public static void runAndExit(String[] args, DependencyAdapter adapter) {
        System.exit(SpeakerFlags.commandLine()
                .run(args, System.getenv(), System.out, System.err, flags -> run(flags, adapter)));
    }

    private static int run(Arguments flags, DependencyAdapter adapter) throws UsageException, StartupException {
        String node = nodeName(flags);
        String namespace = CommonFlags.namespace(flags, CommonFlags.SERVICE_ACCOUNT_NAMESPACE);
        JsonLogging.start(flags.get(CommonFlags.LOG_LEVEL));
        logStartup(flags, node, namespace);
        Speaker speaker = new Speaker(flags, node, namespace, adapter);
        DataPathCheck dataPath = speaker.newDataPathCheck();
        speaker.start();
        speaker.closeOnTermination();
        try {
            speaker.loop.awaitReady();
            // The first election does not need the node checks, so they do not compete with it for CPU time.
            dataPath.start();
            // Created only now, so that the growth during startup causes no pause.
            HeapTrimmer heap = new HeapTrimmer(
                    speaker.cluster::countServices, () -> speaker.bgp.runPausing(System::gc), WARM_UP_BYTES);
            while (true) { // Runs until SIGTERM.
                Thread.sleep(HeapTrimmer.CHECK_INTERVAL);
                // A pause would interrupt the replies for a restarting speaker, or use up the time for a handover.
                if (!speaker.reports.isStandingIn() && !speaker.isClosing) {
                    heap.trimIfNeeded();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return CommandLine.OK;
    }

    private void linksChanged() {
        inbox.wake();
        bgp.linksChanged();
        routes.follow(links.links());
        addressChanges.ifPresent(AddressChangeDetector::linksChanged);
    }

    private void routesChanged() {
        inbox.wake();
        bgp.routesChanged();
        reports.reportGateways(routes.gateways().defaults());
    }

    private ClusterCaches newCaches(ClientMetrics clientMetrics) {
        ClusterCaches caches = new ClusterCaches(
                client,
                new ClusterCaches.Scope(
                        namespace,
                        flags.get(CommonFlags.LB_CLASS),
                        gossipAddress.map(_ -> flags.get(SpeakerFlags.ML_LABELS)),
                        node,
                        flags.get(CommonFlags.POD_NAME)),
                inbox,
                clientMetrics,
                events);
        String labels = flags.get(SpeakerFlags.ML_LABELS);
        if (gossipAddress.isEmpty() && !labels.isEmpty()) {
            caches.setMemberSource(new PodMembers(
                    client, namespace, labels, caches::speakersChanged, clientMetrics, System::nanoTime));
        }
        return caches;
    }

    private Announcer newAnnouncer(DependencyAdapter adapter) {
        LongSupplier gossipDueAt = agent.<LongSupplier>map(one -> one::dueAt).orElse(() -> Long.MAX_VALUE);
        AtomicReference<Announcements> published = new AtomicReference<>(Announcements.none(System.nanoTime()));
        Captures captures = new Captures(new CaptureDependencies(
                published::get,
                inbox::offer,
                new CaptureMetrics(metrics),
                () -> {
                    links.requestRelist();
                    inbox.wake();
                },
                System::nanoTime,
                gossip.pauseDetector(),
                gossipDueAt));
        AnnouncerSettings settings = new AnnouncerSettings(
                node,
                gossipAddress,
                flags.get(SpeakerFlags.IGNORE_EXCLUDE_LB),
                SpeakerFlags.garpInterval(flags),
                flags.get(SpeakerFlags.ON_CONFLICT) == OnConflict.REFUSE,
                flags.get(SpeakerFlags.STAND_IN),
                flags.get(SpeakerFlags.LAYER2_PROBES),
                failoverTime,
                SpeakerFlags.bootDelay(flags));
        AnnouncerDependencies dependencies = new AnnouncerDependencies(
                cluster,
                gossip,
                links::links,
                carrier(gossipAddress, links),
                neighbors,
                routes::gateways,
                captures,
                inbox,
                cluster,
                reports,
                System::nanoTime,
                System::currentTimeMillis);
        return new Announcer(
                settings,
                adapter.adapt(settings, dependencies),
                announced,
                new OwnershipMetrics(metrics),
                published,
                System.nanoTime());
    }

    private AddressChangeDetector newAddressChangeDetector(IpAddress address) {
        Flag<?> flag = SpeakerFlags.gossipAddressFlag(flags);
        return new AddressChangeDetector(
                address,
                new AddressChangeDetector.Sources(
                        () -> links.links().local(),
                        () -> isFromKubelet(flag),
                        () -> cluster.speakerPods().stream()
                                .anyMatch(pod -> !pod.node().equals(node)),
                        () -> NodeAddressReader.readFromNode(client, node),
                        () -> NodeAddressReader.readFromPod(client, namespace, flags.get(CommonFlags.POD_NAME))),
                WorkThreads.scheduledOnDemand("node-address"),
                current -> restart(address, current));
    }

    private boolean isFromKubelet(Flag<?> flag) {
        return cluster.ownContainers().stream()
                .anyMatch(container -> container.readsFromStatus(flag.name(), flag.environment()));
    }

    /** Stops in order. The kubelet then starts the container with the new address, and lists that for the peers. */
    private void restart(IpAddress previous, IpAddress current) {
        LOG.atWarn()
                .addKeyValue("event", LogEvent.GOSSIP_ADDRESS_CHANGED)
                .addKeyValue("from", previous.toString())
                .addKeyValue("to", current.toString())
                .log("the node's address has changed from " + previous + " to " + current
                        + "; exiting, so that the kubelet restarts the speaker with the new address");
        isRestarting = true;
        System.exit(CommandLine.FAILED);
    }

    private DataPathCheck newDataPathCheck() {
        return new DataPathCheck(
                node,
                new DataPathCheck.Sources(
                        links::network,
                        routes::routes,
                        cluster::configInUse,
                        cluster::nodes,
                        gossip::group,
                        reports::announcedServices,
                        service -> cluster.service(service) instanceof Lookup.Present found
                                ? found.view().ips()
                                : List.of()),
                cluster::warnNode,
                cluster::warning,
                reports::reportDataPath,
                metrics);
    }

    private void start() throws UsageException, StartupException {
        // Listeners start first, so that a port conflict is reported early. The caches, which trigger all work, start
        // last.
        var addresses = MetricsAddresses.select(
                flags.get(SpeakerFlags.HOST),
                () -> isFromKubelet(SpeakerFlags.HOST),
                () -> cluster.ownNode().map(NodeView::addresses).orElse(List.of()));
        MetricsHttp.start(flags, metrics, () -> new ClusterAccess(client, MetricsHttp.PATH), addresses);
        routes.start();
        links.start();
        neighbors.get(); // The first read loads classes, which must not delay the loop.
        ProofPreloader.run();
        loop.start();
        agent.ifPresent(MemberlistGossip::start);
        if (flags.get(SpeakerFlags.BGP)) {
            bgp.awaitPeer(
                    client,
                    namespace,
                    () -> bgp.start(
                            flags,
                            namespace,
                            new BgpAnnouncer.Shared(
                                    client,
                                    cluster,
                                    links::network,
                                    routes::gateways,
                                    reports,
                                    events,
                                    metrics,
                                    announced,
                                    health)));
        }
        cluster.start();
    }

    private boolean usesStandIns() {
        return agent.isPresent()
                && flags.get(SpeakerFlags.LAYER2_PROBES)
                && !flags.get(SpeakerFlags.STAND_IN).isZero();
    }

    private static String nodeName(Arguments flags) throws UsageException {
        String node = flags.get(SpeakerFlags.NODE_NAME);
        if (node.isEmpty()) {
            throw new UsageException("no node name: set --node-name=NAME or METALLB_NODE_NAME");
        }
        return node;
    }

    private static void logStartup(Arguments flags, String node, String namespace) {
        LOG.atInfo()
                .addKeyValue("version", version())
                .addKeyValue("node", node)
                .addKeyValue("namespace", namespace)
                .addKeyValue("lbClass", flags.get(CommonFlags.LB_CLASS))
                .addKeyValue("port", flags.get(CommonFlags.PORT))
                .log("speaker starting");
        JvmSetup.read().log(LOG);
        flags.reportIgnored(LOG);
        if (flags.get(SpeakerFlags.ML_BIND_ADDRESS).isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.MEMBERS)
                    .log(
                            flags.get(SpeakerFlags.ML_LABELS).isEmpty()
                                    ? "gossip is disabled because --ml-bindaddr is not set, and"
                                            + " speaker Pods are not watched because --ml-labels is not"
                                            + " set: every node counts as a member, and IPs do not fail"
                                            + " over when a node fails"
                                    : "gossip is disabled because --ml-bindaddr is not set: nodes"
                                            + " with a ready speaker Pod count as members, and IPs fail"
                                            + " over only after Kubernetes detects a node failure");
        }
    }

    private static Supplier<Optional<Carrier>> carrier(Optional<IpAddress> gossipAddress, LinkMonitor links) {
        return gossipAddress
                .<Supplier<Optional<Carrier>>>map(address -> new CarrierPoller(links::links, address))
                .orElse(Optional::empty);
    }

    private static String version() {
        return Objects.requireNonNullElse(Speaker.class.getPackage().getImplementationVersion(), "development");
    }

    /** Makes a clean shutdown exit with 0. The JVM would otherwise exit with 143 after SIGTERM. */
    private void closeOnTermination() {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            close();
                            Runtime.getRuntime().halt(isRestarting ? CommandLine.FAILED : CommandLine.OK);
                        },
                        "stop"));
    }

    /** Hands over the IPs and routes, and leaves the group. */
    private void close() {
        isClosing = true;
        boolean isReplaced = isRestarting
                || (usesStandIns() || bgp.isRunning()) && cluster.awaitReplacement(REPLACEMENT_TIMEOUT_MILLIS);
        bgp.leave(isReplaced);
        try {
            boolean done = loop.stop(usesStandIns() && isReplaced, HANDOVER_TIMEOUT_MILLIS, STOP_TIMEOUT_MILLIS);
            if (agent.isPresent()) {
                agent.get().leave();
                done &= agent.get().awaitLeft(LEAVE_TIMEOUT_MILLIS);
            }
            done &= bgp.awaitLeft();
            LOG.info(done ? "speaker stopped" : "speaker stopped before all announcements were withdrawn");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
