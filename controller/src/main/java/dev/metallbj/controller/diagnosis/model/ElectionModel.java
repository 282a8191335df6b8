package dev.metallbj.controller.diagnosis.model;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.Settings;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Election;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Forwarding;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.Placement;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.election.SharedIp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the speakers' election code on a snapshot, with the settings that the speakers report. Not thread-safe. */
public final class ElectionModel {
    /** Stands for endpoints that were not read: some endpoint serves, on an unknown node. */
    private static final Endpoints UNREAD = new Endpoints(true, Set.of());

    private final ClusterSnapshot snapshot;
    private final NodeHealth health;
    private final NodeSnapshot nodes;

    /** The node whose Pods are assumed to be gone, or an empty string. */
    private final String evacuated;

    private final Map<String, List<ServiceInfo>> bySharedIp = new HashMap<>();
    private final Map<ServiceKey, List<ServiceView>> viewsByFirstSharer = new HashMap<>();

    public ElectionModel(ClusterSnapshot snapshot, NodeHealth health) {
        this(snapshot, health, "", false, Set.of());
    }

    private ElectionModel(
            ClusterSnapshot snapshot, NodeHealth health, String evacuated, boolean isDead, Set<String> assumedLive) {
        this.snapshot = snapshot;
        this.health = health;
        this.evacuated = evacuated;
        List<NodeView> views = new ArrayList<>();
        Set<String> members = new HashSet<>();
        Set<String> notReady = new HashSet<>();
        snapshot.nodes().forEach((name, node) -> {
            NodeView view = node.view();
            boolean isCordoned = view.unschedulable() || name.equals(evacuated);
            views.add(new NodeView(name, view.labels(), view.networkUnavailable(), isCordoned, view.addresses()));
            if ((health.hasLiveSpeaker(name) || assumedLive.contains(name)) && !(isDead && name.equals(evacuated))) {
                members.add(name);
            }
            if (!node.isReady()) {
                notReady.add(name);
            }
        });
        Map<String, SpeakerReport> reports = new HashMap<>(health.runningReports());
        assumedLive.forEach(node -> reports.put(node, snapshot.report(node)));
        nodes = withReports(views, Members.of(members), reports, health).withNotReady(notReady);
        for (ServiceInfo service : snapshot.services()) {
            if (service.sharesIp() && !service.addresses().isEmpty()) {
                bySharedIp
                        .computeIfAbsent(service.addresses().getFirst(), _ -> new ArrayList<>())
                        .add(service);
            }
        }
    }

    private NodeSnapshot withReports(
            List<NodeView> views, Members members, Map<String, SpeakerReport> reports, NodeHealth health) {
        Map<String, Interfaces> up = new HashMap<>();
        Map<String, NodeReachability> reach = new HashMap<>();
        reports.forEach((node, report) -> {
            report.settings().ifPresent(settings -> reach.put(node, settings.reach()));
            Optional<NodeReachability> complete =
                    report.settings().map(Settings::reach).filter(NodeReachability::isComplete);
            if (complete.isPresent() || !report.links().isEmpty()) {
                Stream<String> names = complete.isPresent()
                        ? complete.get().interfaces().stream().map(NodeReachability.ReachableInterface::interfaceName)
                        : report.links().stream().filter(SpeakerReport.Link::up).map(SpeakerReport.Link::name);
                up.put(node, Interfaces.named(names.collect(Collectors.toSet())));
            }
        });
        // Without any report, the speakers are MetalLB's or have only just started.
        int ruleSet = health.settings()
                .mapToInt(Settings::ruleSet)
                .min()
                .orElse(snapshot.metalLbNodes().isEmpty() ? RuleNegotiation.NEWEST : 0);
        return new NodeSnapshot(views, members, health.ignoresExcludeLabel(), RuleSet.of(ruleSet))
                .withInterfacesUp(up)
                .withReach(reach);
    }

    /** Returns false if no speaker reports its settings, so that the defaults are assumed. */
    public boolean hasReportedSettings() {
        return health.settings().findAny().isPresent();
    }

    /** Returns how the node ranks by its ability to forward. */
    public Forwarding forwarding(String node) {
        return nodes.node(node).map(nodes::forwarding).orElse(Forwarding.EXPECTED);
    }

    public RuleSet rules() {
        return nodes.rules();
    }

    /** Returns the election after this node is cordoned and its Pods, except the speaker, are evicted. */
    public ElectionModel ifDrained(String node) {
        return new ElectionModel(snapshot, health, node, false, Set.of());
    }

    /** Returns the election after this node has failed. */
    public ElectionModel ifDead(String node) {
        return new ElectionModel(snapshot, health, node, true, Set.of());
    }

    /** Returns the election that a stand-in runs, in which the nodes that it replies for still count as live. */
    public ElectionModel withStandIns() {
        return health.withStandIn().isEmpty()
                ? this
                : new ElectionModel(snapshot, health, "", false, health.withStandIn());
    }

    /** Returns whether the node may announce the Service. */
    public boolean isEligible(ServiceInfo service, String node) {
        return decide(service) instanceof Decision.Announce
                && excluded(service).stream().noneMatch(group -> group.nodes().contains(node));
    }

    /** Returns the elected node, unless it has the IP only for other Services and cannot serve this one. */
    public Optional<String> servingNode(ServiceInfo service) {
        return view(service).flatMap(view -> decide(service).winnerIfAny().filter(view::canServeFrom));
    }

    /** Returns the Services that have the same first IP as this one, including itself. */
    public List<ServiceInfo> sharing(ServiceInfo service) {
        return service.sharesIp() && !service.addresses().isEmpty()
                ? bySharedIp.getOrDefault(service.addresses().getFirst(), List.of(service))
                : List.of(service);
    }

    /** Returns the Services of this one's IP, with the nodes that can serve each. */
    public SharedIp sharedIp(ServiceInfo service) {
        return new SharedIp(sharerViews(service));
    }

    private List<ServiceView> sharerViews(ServiceInfo service) {
        List<ServiceInfo> sharers = sharing(service);
        return viewsByFirstSharer.computeIfAbsent(
                sharers.getFirst().key(),
                _ -> sharers.stream().flatMap(sharer -> view(sharer).stream()).toList());
    }

    /** Elects a node. For a shared IP, that is the node of the IP, which may be unable to serve this Service. */
    public Decision decide(ServiceInfo service) {
        return decide(service, UnaryOperator.identity());
    }

    /** Elects a node as if {@code home} were the home node of the Service's IPs. */
    public Decision decideWithHome(ServiceInfo service, String home) {
        return decide(service, original -> original.withHome(home));
    }

    private Decision decide(ServiceInfo service, UnaryOperator<ServiceInfo> change) {
        if (!nodes.rules().isClassic() && sharing(service).size() > 1) {
            return elect(view(change.apply(service))
                    .map(own -> Placement.of(snapshot.config(), own)
                            .map(placement -> Election.withSharers(own, sharerViews(service), placement, nodes.rules()))
                            .orElse(own)));
        }
        for (ServiceInfo candidate : nodes.rules().isClassic() ? List.of(service) : sharing(service)) {
            if (decideAlone(change.apply(candidate)) instanceof Decision.Announce decision) {
                return decision;
            }
        }
        return decideAlone(change.apply(service));
    }

    /** Elects a node without regard to Services that share the IP. */
    public Decision decideAlone(ServiceInfo service) {
        return elect(view(service));
    }

    private Decision elect(Optional<ServiceView> service) {
        ServiceView view = service.orElse(null);
        if (view == null) {
            return new Decision.Unannounced(Decision.Reason.IP_NOT_ALLOWED, List.of());
        }
        NodeOrder order = NodeOrder.of(view.rankingIp(), nodes.nodeNames());
        return Election.decide(view, snapshot.config(), nodes, order.complete());
    }

    /** Returns the ineligible nodes, each under the first rule that excludes it. */
    public List<Decision.Excluded> excluded(ServiceInfo service) {
        return view(service)
                .flatMap(view -> Placement.of(snapshot.config(), view)
                        .map(placement -> Election.excluded(view, placement, nodes)))
                .orElse(List.of());
    }

    /** Returns the L2Advertisements that select the Service and its pool. */
    public List<Layer2Advertisement> advertisements(ServiceInfo service) {
        return snapshot.config().advertisementsOf(service.pool()).stream()
                .filter(advertisement -> advertisement.selectsService(service.labels()))
                .toList();
    }

    private Optional<ServiceView> view(ServiceInfo service) {
        List<IpAddress> ips = service.ips();
        if (ips.isEmpty()) {
            return Optional.empty();
        }
        Endpoints endpoints = snapshot.endpointsOf(service.key());
        return Optional.of(new ServiceView(
                service.key().namespace(),
                service.key().name(),
                service.labels(),
                service.isLocal() && endpoints != null ? TrafficPolicy.LOCAL : TrafficPolicy.CLUSTER,
                service.sharesIp(),
                ips,
                endpoints == null ? UNREAD : remaining(endpoints),
                service.home().filter(home -> snapshot.nodes().containsKey(home.name())),
                service.pool(),
                Optional.empty()));
    }

    private Endpoints remaining(Endpoints endpoints) {
        Set<String> serving = new HashSet<>(endpoints.servingNodes());
        Set<String> ready = new HashSet<>(endpoints.readyNodes());
        serving.remove(evacuated);
        ready.remove(evacuated);
        return new Endpoints(endpoints.anyServing(), serving, ready);
    }
}
