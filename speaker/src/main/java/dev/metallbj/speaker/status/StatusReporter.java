package dev.metallbj.speaker.status;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.IpAddress;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ConfigurationReport;
import dev.metallbj.runtime.report.ConfigurationReport.Component;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.runtime.report.WritePermission;
import dev.metallbj.runtime.thread.WorkThreads;
import dev.metallbj.speaker.datapath.analysis.Finding;
import dev.metallbj.speaker.datapath.analysis.Risk;
import dev.metallbj.speaker.layer2.telemetry.AnnouncedServices;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.netlink.Link;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Writes this speaker's status to the API: a ServiceL2Status for each announced Service, and the node's
 * ConfigurationState. It makes no request until all Services have been evaluated once, or until a timeout. The methods
 * are thread-safe and return immediately.
 */
public final class StatusReporter implements AnnouncedServices {
    /** A speaker that is still starting after this time may be blocked, so it reports its state anyway. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final String namespace;
    private final String node;
    private final String pod;
    private final Supplier<Optional<String>> cachedPodUid;
    private final Supplier<Optional<String>> nodeUid;
    private final BatchedWrites.Scheduling machine;
    private final StatusSynchronizer.Context context;
    private final Layer2Statuses statuses;
    private final ConfigurationReport configuration;
    private final Set<String> awayFromHome = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean awayReportScheduled = new AtomicBoolean();
    private final NodeReportAggregator nodeReports;
    private final ClientMetrics metrics;
    private volatile Optional<GossipReporter> gossip = Optional.empty();
    private volatile Optional<BgpStatuses> bgp = Optional.empty();

    /** Sends the writes, so that one which hangs does not keep the reporting thread from noticing an outage. */
    private ExecutorService requests = newRequestThreads();

    private Optional<ParsedConfig> layer2 = Optional.empty();
    private List<ConfigProblem> bgpProblems = List.of();
    private List<String> bgpWarnings = List.of();
    private boolean configurationStarted;
    private Optional<String> podUid = Optional.empty();

    /**
     * Creates the reporter.
     *
     * @param namespace the operator's namespace
     * @param pod the name of this speaker's Pod, which owns the statuses; if empty, they have no owner
     * @param cachedPodUid the Pod's UID if it is cached; otherwise the Pod is read once
     * @param nodeUid the Node's UID if it is cached
     * @param metrics counts failed writes
     */
    public StatusReporter(
            KubernetesClient client,
            String namespace,
            String node,
            String pod,
            Supplier<Optional<String>> cachedPodUid,
            Supplier<Optional<String>> nodeUid,
            String version,
            ClientMetrics metrics) {
        this.client = client;
        this.namespace = namespace;
        this.node = node;
        this.pod = pod;
        this.metrics = metrics;
        this.cachedPodUid = cachedPodUid;
        this.nodeUid = nodeUid;
        this.machine = BatchedWrites.Scheduling.onNewThread("speaker-reports", this::send);
        this.context = new StatusSynchronizer.Context(client, namespace, node, machine);
        this.statuses = new Layer2Statuses(context, this::owners, metrics::updateFailed);
        this.configuration = new ConfigurationReport(
                client, namespace, Component.speaker(node), this::nodeAsOwner, machine, InstantSource.system());
        this.nodeReports = new NodeReportAggregator(
                version,
                machine,
                new OutdatedReportFilter(
                        this::isApiReachable, machine.timer(), this::restartWriters, configuration::node));
        machine.timer().after(STARTUP_TIMEOUT, this::startConfigurationReport);
    }

    /**
     * Starts to report the election inputs, given the values of the speaker's flags. Call it once.
     *
     * @param speakerCount returns the number of speakers that gossip should reach, including this one
     */
    public GossipReporter reportElection(boolean ignoreExcludeLabel, int gossipPort, IntSupplier speakerCount) {
        GossipReporter reporter =
                new GossipReporter(node, ignoreExcludeLabel, gossipPort, speakerCount, machine, nodeReports);
        gossip = Optional.of(reporter);
        return reporter;
    }

    /** Returns the gossip members on which the report is based. */
    public GroupSnapshot group() {
        return gossip.map(GossipReporter::group).orElse(GroupSnapshot.OFF);
    }

    @Override
    public void deadPeerProbed(String peer, boolean replied) {
        gossip.ifPresent(reporter -> reporter.probed(peer, replied));
    }

    @Override
    public void standInChanged(String peer, boolean isActive) {
        gossip.ifPresent(reporter -> reporter.standInChanged(peer, isActive));
    }

    /** Returns whether this speaker stands in for another one. */
    public boolean isStandingIn() {
        return gossip.filter(GossipReporter::isStandingIn).isPresent();
    }

    /** Reports the result of parsing the pools and L2Advertisements. */
    public void configParsed(ParsedConfig parsed) {
        machine.owner().execute(() -> {
            layer2 = Optional.of(parsed);
            reportConfiguration();
        });
    }

    /** Reports the errors and warnings from parsing the BGP objects. */
    public void bgpConfigParsed(List<ConfigProblem> problems, List<String> warnings) {
        metrics.bgpRejected(!problems.isEmpty());
        machine.owner().execute(() -> {
            bgpProblems = problems;
            bgpWarnings = warnings;
            reportConfiguration();
        });
    }

    private void reportConfiguration() {
        layer2.ifPresent(parsed -> configuration.read(parsed.with(bgpProblems, bgpWarnings)));
    }

    /** Creates the writer of this node's BGP status objects. Call it once. */
    public BgpStatuses bgpStatuses() {
        BgpStatuses writer = new BgpStatuses(context, this::owners);
        bgp = Optional.of(writer);
        return writer;
    }

    @Override
    public void announced(String service, Interfaces interfaces, boolean tookOver) {
        statuses.announced(service, interfaces, tookOver);
    }

    /** Returns a live view of the namespace/name of each Service that this node announces in layer 2 mode. */
    public Set<String> announcedServices() {
        return statuses.services();
    }

    @Override
    public void withdrawn(String service) {
        statuses.withdrawn(service);
    }

    @Override
    public void awayFromHome(String service, boolean isAway) {
        boolean changed = isAway ? awayFromHome.add(service) : awayFromHome.remove(service);
        if (changed && awayReportScheduled.compareAndSet(false, true)) {
            machine.owner().execute(() -> {
                awayReportScheduled.set(false); // Clear this first, so that a concurrent change is reported again.
                configuration.awayFromHome(awayFromHome);
            });
        }
    }

    @Override
    public void links(List<Link> links) {
        List<NodeReport.Link> shown = links.stream()
                .filter(Link::isAnnounceable)
                .map(link -> new NodeReport.Link(link.name(), link.mac().toString(), link.isUp()))
                .toList();
        Map<String, Set<Cidr>> subnets = new HashMap<>();
        links.forEach(link -> subnets.put(link.name(), link.networks()));
        machine.owner().execute(() -> nodeReports.links(shown, subnets));
    }

    /** Reports the next hops of the node's default routes, which the controller does not assign. Any thread. */
    public void reportGateways(Set<IpAddress> gateways) {
        machine.owner().execute(() -> nodeReports.gateways(gateways));
    }

    @Override
    public void problems(List<Problem> present) {
        problems(ProblemSource.ANNOUNCER, present);
    }

    /** Reports all current data path problems. */
    public void reportDataPath(List<Finding> present) {
        problems(
                ProblemSource.DATA_PATH,
                present.stream()
                        .map(one -> new Problem(
                                severity(one.risk()), one.risk().kind(), one.subject(), one.text(), one.remedy()))
                        .toList());
    }

    private static Severity severity(Risk risk) {
        return switch (risk) {
            case KERNEL_ANSWERS, IPVS_WITHOUT_STRICT_ARP -> Severity.ERROR;
            case REVERSE_PATH_FILTER, OUTSIDE_SUBNET -> Severity.WARNING;
            case REVERSE_PATH_RISK, FORWARDING_DISABLED, NO_ADDRESS, OTHER_NETWORK -> Severity.HINT;
        };
    }

    /** Reports all current problems of one component. */
    public void problems(ProblemSource source, List<Problem> present) {
        machine.owner().execute(() -> {
            nodeReports.problems(source, present);
            // Without its gossip port the speaker never finishes starting, so the report must not wait for that.
            if (present.stream().anyMatch(problem -> problem.kind().equals("GossipBindFailed"))) {
                startConfigurationReport();
            }
        });
    }

    @Override
    public void allDecided() {
        statuses.start();
        machine.owner().execute(this::startConfigurationReport);
    }

    private void startConfigurationReport() {
        if (!configurationStarted) {
            configurationStarted = true;
            // A report from before the speaker found itself isolated would erase the previous speaker's heartbeat.
            gossip.ifPresent(GossipReporter::report);
            nodeReports.publish();
            configuration.begin(WritePermission.always(client));
        }
    }

    /**
     * The node's report must not wait for a batch of the Services' statuses. Each kind of object has at most one batch
     * in flight, which limits the number of threads.
     */
    private static ExecutorService newRequestThreads() {
        return WorkThreads.cached("speaker-writes");
    }

    private void send(Runnable batch) {
        requests.execute(batch);
    }

    /**
     * Replaces all watches and writes after an outage. TCP doubles its retransmission delay, so a connection with
     * unacknowledged data can stay stalled for as long again as the outage lasted. The pending writes are also outdated.
     */
    private void restartWriters() {
        requests.shutdownNow();
        requests = newRequestThreads();
        statuses.restart();
        bgp.ifPresent(BgpStatuses::restart);
        if (configurationStarted) {
            configuration.end();
            configuration.begin(WritePermission.always(client));
        }
        // The rate limit must not hide from the filter that an interface has come up during its request.
        machine.owner().execute(nodeReports::publish);
    }

    /**
     * Reads an object, because an API server on this node also responds while it cannot reach etcd. A list could wait
     * 3 s for the watch cache. The Pod need not exist, since a 404 also comes from etcd.
     */
    private boolean isApiReachable(Duration timeout) {
        try {
            var _ = new BoundedRequests(client, timeout).send(reader -> getPod(reader, pod.isEmpty() ? node : pod));
            return true;
        } catch (KubernetesClientException e) {
            return Failure.of(e) != Failure.SERVER || Failure.isThrottled(e);
        }
    }

    private Optional<Pod> getPod(KubernetesClient reader, String name) {
        return Optional.ofNullable(reader.resources(Pod.class)
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    /** Runs on the reporting thread. */
    private Owners owners() {
        String uid = pod.isEmpty() ? "" : podUid().orElse("");
        return new Owners(pod, uid, node, nodeUid.get().orElse(""));
    }

    /** The garbage collector deletes the ConfigurationState with the Node. A replaced Pod must not remove it. */
    private List<OwnerReference> nodeAsOwner() {
        return nodeUid.get().or(this::readNodeUid).stream()
                .map(uid -> new OwnerReference("v1", null, null, "Node", node, uid))
                .toList();
    }

    /** A speaker whose startup is blocked reports before it has cached its Node, and cannot add the owner later. */
    private Optional<String> readNodeUid() {
        try {
            // The speaker's role allows listing Nodes, but not getting one.
            return client.resources(Node.class).withField("metadata.name", node).list().getItems().stream()
                    .findFirst()
                    .map(found -> found.getMetadata().getUid());
        } catch (KubernetesClientException e) {
            if (Failure.of(e) == Failure.SERVER) {
                throw e; // The write is retried.
            }
            return Optional.empty();
        }
    }

    private Optional<String> podUid() {
        if (podUid.isEmpty()) {
            podUid = cachedPodUid.get().or(this::readUid);
        }
        return podUid;
    }

    /** If the Pod is missing or may not be read, the statuses have no owner but are still useful. */
    private Optional<String> readUid() {
        try {
            return getPod(client, pod).map(found -> found.getMetadata().getUid());
        } catch (KubernetesClientException e) {
            if (Failure.of(e) == Failure.SERVER) {
                return Optional.empty(); // The next batch retries.
            }
            return Optional.of("");
        }
    }
}
