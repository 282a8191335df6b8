package dev.metallbj.speaker.report;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.election.Interfaces;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ConfigurationReport;
import dev.metallbj.runtime.report.ConfigurationReport.Component;
import dev.metallbj.runtime.report.Licence;
import dev.metallbj.runtime.report.NodeReport;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.datapath.judgement.Finding;
import dev.metallbj.speaker.datapath.judgement.Risk;
import dev.metallbj.speaker.layer2.telemetry.AnnouncedServices;
import dev.metallbj.speaker.link.Link;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * What this speaker says in the API about itself: a ServiceL2Status for each Service that it announces, and the ConfigurationState of its node. Nothing
 * is read or written for it before all Services have been decided once, or that takes too long; then one thread does, while there is something to do. Methods are for any
 * thread and return at once.
 */
public final class SpeakerReports implements AnnouncedServices {
    /** Who has not decided by then may be kept from it, as by the port of gossip, and says so. */
    private static final Duration LONG_START = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final String namespace;
    private final String node;
    private final String pod;
    private final Supplier<Optional<String>> seenUid;
    private final Supplier<Optional<String>> nodeUid;
    private final BatchedWrites.Machine machine;
    private final ServiceStatuses statuses;
    private final ConfigurationReport configuration;
    private final Set<String> awayFromHome = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean awayTold = new AtomicBoolean();
    private final NodeReports nodeReports;
    private final ClientMetrics metrics;
    private volatile Optional<GossipReporter> gossip = Optional.empty();
    private boolean begun;
    private Optional<ParsedConfig> layer2 = Optional.empty();
    private List<ConfigProblem> bgpProblems = List.of();
    private List<String> bgpWarnings = List.of();
    private boolean configurationBegun;
    private Optional<String> podUid = Optional.empty();

    /**
     * Wires it up.
     *
     * @param namespace the operator's
     * @param node name of this node
     * @param pod name of the Pod that this speaker runs in, the owner of the statuses; empty = not known, and they have none
     * @param seenUid the uid of that Pod, if a cache has it; otherwise the Pod is read once
     * @param nodeUid of the Node, if a cache has it
     * @param version of this speaker
     * @param metrics counts what fails
     */
    public SpeakerReports(
            KubernetesClient client,
            String namespace,
            String node,
            String pod,
            Supplier<Optional<String>> seenUid,
            Supplier<Optional<String>> nodeUid,
            String version,
            ClientMetrics metrics) {
        this.client = client;
        this.namespace = namespace;
        this.node = node;
        this.pod = pod;
        this.metrics = metrics;
        this.seenUid = seenUid;
        this.nodeUid = nodeUid;
        this.machine = BatchedWrites.Machine.onOneThread("speaker-reports");
        this.statuses = new ServiceStatuses(
                client, new ServiceStatuses.Scope(namespace, node), this::owners, machine, metrics::updateFailed);
        this.configuration =
                new ConfigurationReport(client, namespace, Component.speaker(node), machine, InstantSource.system());
        this.nodeReports = new NodeReports(version, machine, configuration::node);
        machine.timer().after(LONG_START, this::beginConfiguration);
    }

    /** Starts to report the election inputs, given the values of the speaker's flags. Call it once. */
    public GossipReporter reportElection(boolean ignoreExcludeLabel, int gossipPort) {
        GossipReporter reporter = new GossipReporter(node, ignoreExcludeLabel, gossipPort, machine, nodeReports);
        gossip = Optional.of(reporter);
        return reporter;
    }

    @Override
    public void deadPeerProbed(String peer, boolean replied) {
        gossip.ifPresent(reporter -> reporter.probed(peer, replied));
    }

    /** The pools and advertisements have been read, and mean this. */
    public void read(ParsedConfig meaning) {
        machine.owner().execute(() -> {
            layer2 = Optional.of(meaning);
            sayConfiguration();
        });
    }

    /** BGP's objects have been read, and this is wrong with them, or hardly meant. */
    public void readBgp(List<ConfigProblem> problems, List<String> warnings) {
        metrics.bgpRefused(!problems.isEmpty());
        machine.owner().execute(() -> {
            bgpProblems = problems;
            bgpWarnings = warnings;
            sayConfiguration();
        });
    }

    private void sayConfiguration() {
        layer2.ifPresent(meaning -> configuration.read(meaning.with(bgpProblems, bgpWarnings)));
    }

    /** Makes what keeps this node's objects about BGP. Once. */
    public BgpStatuses bgpStatuses() {
        return new BgpStatuses(client, new ServiceStatuses.Scope(namespace, node), this::owners, machine);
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
        if (changed && awayTold.compareAndSet(false, true)) {
            machine.owner().execute(() -> {
                awayTold.set(false); // before looking: what comes meanwhile is looked at again
                configuration.awayFromHome(awayFromHome);
            });
        }
    }

    @Override
    public void links(List<Link> links) {
        List<NodeReport.Link> shown = links.stream()
                .filter(Link::isForAddresses)
                .map(link -> new NodeReport.Link(link.name(), link.mac().toString(), link.isUp()))
                .toList();
        machine.owner().execute(() -> nodeReports.links(shown));
    }

    @Override
    public void problems(List<Problem> present) {
        problems(Source.ANNOUNCER, present);
    }

    /** What keeps packets from announced addresses at present. */
    public void dataPath(List<Finding> present) {
        problems(
                Source.DATA_PATH,
                present.stream()
                        .map(one -> new Problem(
                                severity(one.risk()), one.risk().kind(), one.subject(), one.text(), one.remedy()))
                        .toList());
    }

    private static Severity severity(Risk risk) {
        return switch (risk) {
            case KERNEL_ANSWERS, IPVS_WITHOUT_STRICT_ARP -> Severity.ERROR;
            case REVERSE_PATH_FILTER, OUTSIDE_SUBNET -> Severity.WARNING;
            case NO_ADDRESS, OTHER_NETWORK -> Severity.HINT;
        };
    }

    /** All that a part of this speaker knows to be wrong at present. */
    public void problems(Source source, List<Problem> present) {
        machine.owner().execute(() -> {
            nodeReports.problems(source, present);
            // Without its gossip port the speaker never finishes starting, so the report must not wait for that.
            if (present.stream().anyMatch(problem -> problem.kind().equals("GossipBindFailed"))) {
                beginConfiguration();
            }
        });
    }

    @Override
    public void allDecided() {
        machine.owner().execute(() -> {
            if (!begun) {
                begun = true;
                statuses.begin();
                beginConfiguration();
            }
        });
    }

    private void beginConfiguration() {
        if (!configurationBegun) {
            configurationBegun = true;
            configuration.begin(Licence.always(client));
        }
    }

    /** On the machine's thread. */
    private Owners owners() {
        String uid = pod.isEmpty() ? "" : podUid().orElse("");
        return new Owners(pod, uid, node, nodeUid.get().orElse(""));
    }

    private Optional<String> podUid() {
        if (podUid.isEmpty()) {
            podUid = seenUid.get().or(this::readUid);
        }
        return podUid;
    }

    /** Without the Pod, or the right to read it, the statuses have no owner: they are still of use. */
    private Optional<String> readUid() {
        try {
            Pod read = client.resources(Pod.class)
                    .inNamespace(namespace)
                    .withName(pod)
                    .get();
            return Optional.ofNullable(read).map(found -> found.getMetadata().getUid());
        } catch (KubernetesClientException failed) {
            if (Failure.of(failed) == Failure.SERVER) {
                return Optional.empty(); // asked again with the next round
            }
            return Optional.of("");
        }
    }
}
