package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.OwnedAddresses;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.collect.AllocationReader;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.render.OverviewTracker;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.PoolUsage;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.NodeProblem;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.Severity;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.controller.placement.ImageArchitectures;
import dev.metallbj.controller.placement.SpeakerInfo;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.placement.choice.NodeFacts;
import dev.metallbj.controller.service.pool.PoolConfiguration;
import dev.metallbj.controller.service.request.RequestedAddresses;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeReachability;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A healthy cluster of the nodes a, b and c, as values that a test changes. Commands run through the real HTTP handler.
 */
public final class TestCluster implements StatusSource {
    static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

    Instant now = START.plus(Duration.ofHours(2));
    final Map<String, NodeInfo> nodes = new TreeMap<>();
    final Map<String, SpeakerInfo> speakers = new TreeMap<>();
    final Map<String, Report> reports = new TreeMap<>();
    final Map<ServiceKey, TestService> services = new TreeMap<>();
    final Map<ServiceKey, UnmanagedService> unmanaged = new HashMap<>();
    final List<EventInfo> events = new ArrayList<>();
    final List<DataGap> gaps = new ArrayList<>();
    final Set<Topic> unloaded = EnumSet.noneOf(Topic.class);
    final List<String> readinessProblems = new ArrayList<>();
    final Map<String, BgpState.PeerInfo> peers = new HashMap<>();
    final List<Advertisement> bgpAdvertisements = new ArrayList<>();
    final Map<String, List<BgpState.Session>> sessions = new HashMap<>();
    List<Pool> pools = List.of(pool("home", "198.18.0.0", "198.18.255.255"));
    List<Layer2Advertisement> advertisements = List.of(advertisement("all", List.of(), List.of(), List.of()));
    PoolUsage usage = new PoolUsage(1, 255, 0, 0);
    OnDemandState.Polled polled = OnDemandState.Polled.NOTHING;
    Map<String, String> namespaceLabels = Map.of();
    Map<String, Map<String, String>> namespaces = Map.of();
    OwnedAddresses owned = OwnedAddresses.NONE;
    IgnoredRequests ignored = IgnoredRequests.NONE;
    List<String> valuesObjects = List.of();
    String poolError = "";
    List<String> invalidPools = List.of();
    Optional<Instant> apiUnreachableSince = Optional.empty();
    boolean isWatched = true;

    /** The UID in the Events that are added next. */
    String uid = "1";

    private final OverviewTracker tracker = new OverviewTracker("x", "kubectl port-forward");
    private Map<Object, Instant> observedSince = Map.of();

    /** A speaker's report. */
    static final class Report {
        String version = "1.0.0";
        String configError = "";
        boolean ignoreExcludeLabel;
        int ruleSet = 3;
        List<NetworkDigest> networks = List.of();
        Set<IpFamily> families = Set.of(IpFamily.values());
        final List<NodeProblem> problems = new ArrayList<>();
        final Map<String, Instant> deadPeers = new HashMap<>();
        Set<String> standInFor = Set.of();
        Optional<Duration> failoverTime = Optional.empty();
        Optional<Instant> heartbeatExpiry = Optional.empty();
        final Map<String, Set<Cidr>> subnets = new HashMap<>();

        /** The interfaces other than eth0, and whether each is up. */
        final Map<String, Boolean> otherLinks = new TreeMap<>();

        private SpeakerReport build(String node) {
            List<SpeakerReport.Link> links = new ArrayList<>();
            List<NodeReachability.ReachableInterface> usable = new ArrayList<>();
            links.add(new SpeakerReport.Link("eth0", "02:00:00:00:00:0" + node, true));
            usable.add(new NodeReachability.ReachableInterface("eth0", families, networks));
            otherLinks.forEach((name, isUp) -> {
                links.add(new SpeakerReport.Link(name, "02:00:00:00:01:0" + node, isUp));
                List<NetworkDigest> digests = subnets.getOrDefault(name, Set.of()).stream()
                        .map(subnet -> NetworkDigest.containing(subnet.base(), subnet.prefixLength()))
                        .toList();
                if (isUp) {
                    usable.add(new NodeReachability.ReachableInterface(name, families, digests));
                }
            });
            NodeReachability reach = new NodeReachability(false, true, usable);
            return new SpeakerReport(
                    version,
                    configError,
                    links,
                    subnets,
                    problems,
                    Optional.of(new SpeakerReport.Settings(ruleSet, ignoreExcludeLabel, 7946, reach, failoverTime)),
                    deadPeers,
                    standInFor,
                    heartbeatExpiry);
        }
    }

    /** A Service with ready endpoints on every node, and the speakers' statuses for it. */
    static final class TestService {
        List<String> addresses = List.of();
        String pool = "home";
        String home = "";
        Map<String, String> labels = Map.of();
        List<String> ports = List.of("80/TCP");
        boolean isLocal;
        boolean sharesIp;
        List<String> unknownAnnotations = List.of();
        List<String> awaitedFinalizers = List.of();
        RequestedAddresses requested = ServiceInfo.NO_REQUEST;
        Optional<ServiceInfo.AllocationFailure> shortfall = Optional.empty();
        Set<String> endpoints = Set.of("a", "b", "c");
        int podsPerNode = 1;
        Set<String> unreadyEndpoints = Set.of();
        boolean hasPods = true;
        Set<String> endpointPorts = Set.of("");
        Map<IpFamily, Boolean> endpointFamilies = Map.of();
        List<Announcement> announcements = List.of();
        List<BgpState.Route> routes = List.of();

        TestService on(String node) {
            home = node;
            announcements = List.of(new Announcement(node, List.of("eth0"), START));
            return this;
        }

        void local(String... nodes) {
            isLocal = true;
            endpoints = Set.of(nodes);
        }

        void routedBy(String... nodes) {
            routes = Stream.of(nodes)
                    .map(node -> new BgpState.Route(node, List.of("tor")))
                    .toList();
        }

        private ServiceInfo build(ServiceKey key) {
            return new ServiceInfo(
                    key,
                    START,
                    labels,
                    addresses,
                    addresses.isEmpty() ? "" : pool,
                    ports,
                    home.isEmpty() ? Optional.empty() : Optional.of(new HomeNode(home, 1)),
                    isLocal,
                    sharesIp,
                    unknownAnnotations,
                    awaitedFinalizers,
                    requested,
                    shortfall);
        }
    }

    /** The result of a plugin command. */
    public record Output(int exit, String text) {
        /** Asserts the exit code, and that the text has each part. Runs of spaces count as one. */
        public void assertHas(int expectedExit, String... parts) {
            for (String part : parts) {
                assertTrue(text.replaceAll(" +", " ").contains(part), () -> part + "\nis not in:\n" + text);
            }
            assertEquals(expectedExit, exit, text);
        }
    }

    public TestCluster() {
        for (String name : List.of("a", "b", "c")) {
            node(name, true, false, Map.of());
            speaker(name, true, START, "");
            reports.put(name, new Report());
        }
    }

    /** Returns a cluster with these stored objects, in which node a announces every IP. */
    public static TestCluster with(PoolConfiguration config, OwnedAddresses owned, List<Service> stored) {
        TestCluster cluster = new TestCluster();
        cluster.pools = config.assignable();
        cluster.poolError = config.problem().orElse("");
        cluster.invalidPools = List.copyOf(config.invalidNames());
        cluster.namespaces = config.namespaces();
        cluster.owned = owned;
        for (Service object : stored) {
            ServiceAnnotations annotations = ServiceAnnotations.of(object.annotations());
            TestService service = new TestService().on("a");
            service.addresses = ServiceViews.ingress(object);
            service.pool = annotations.allocatedFrom().orElse("");
            service.unknownAnnotations = annotations.unknown();
            service.requested = AllocationReader.requested(object, annotations);
            service.shortfall = AllocationReader.failure(object, annotations);
            cluster.services.put(ServiceViews.key(object), service);
        }
        return cluster;
    }

    static Pool pool(String name, String first, String last) {
        return new Pool(
                name,
                Map.of(),
                List.of(new IpRange(IpAddress.parse(first), IpAddress.parse(last))),
                true,
                false,
                Optional.empty());
    }

    static Layer2Advertisement advertisement(
            String name, List<String> pools, List<LabelSelector> nodes, List<String> interfaces) {
        return new Layer2Advertisement(name, pools, List.of(), nodes, interfaces, List.of(), List.of());
    }

    void node(String name, boolean isReady, boolean isCordoned, Map<String, String> labels) {
        List<IpAddress> addresses = List.of(IpAddress.parse("192.0.2." + (name.charAt(0) - 'a' + 1)));
        nodes.put(
                name,
                new NodeInfo(
                        new NodeView(name, labels, false, isCordoned, addresses),
                        isReady,
                        addresses,
                        List.of(),
                        false));
    }

    void taint(String name, String taint) {
        nodes.computeIfPresent(
                name, (_, node) -> new NodeInfo(node.view(), node.isReady(), node.addresses(), List.of(taint), false));
    }

    /** Sets the taint that declares the node's machine switched off. */
    void markShutDown(String name) {
        nodes.computeIfPresent(
                name, (_, node) -> new NodeInfo(node.view(), node.isReady(), node.addresses(), node.taints(), true));
    }

    void crash(String node, String reason) {
        speakers.put(node, new SpeakerInfo("speaker-" + node, node, "1.0.0", false, "", reason, now));
    }

    void peer(String name, IpFamily... families) {
        peers.put(name, new BgpState.PeerInfo(START, Set.of(families)));
    }

    /** Adds an Event on the Service shop/NAME. */
    void event(String name, String reason, String message) {
        events.addFirst(
                new EventInfo(now, true, "Service", "shop/" + name, uid, false, reason, message, Optional.empty()));
    }

    void speaker(String node, boolean isReady, Instant since, String waitingReason) {
        speakers.put(node, new SpeakerInfo("speaker-" + node, node, "1.0.0", isReady, waitingReason, "", since));
    }

    Report report(String node) {
        return Objects.requireNonNull(reports.get(node));
    }

    void reportProblem(String node, boolean isError, String kind, String subject, String text) {
        reportProblem(node, isError ? Severity.ERROR : Severity.WARNING, kind, subject, text);
    }

    void reportProblem(String node, Severity severity, String kind, String subject, String text) {
        report(node).problems.add(new NodeProblem(severity, kind, subject, text, "Do that"));
    }

    /** Adds the Service shop/NAME, with the next free IP. */
    TestService service(String name) {
        TestService service = new TestService();
        int number = services.size() + 1;
        service.addresses = List.of("198.18." + number / 256 + "." + number % 256);
        services.put(new ServiceKey("shop", name), service);
        return service;
    }

    void pending(String name, String reason, String message) {
        TestService service = service(name);
        service.addresses = List.of();
        service.shortfall = Optional.of(new ServiceInfo.AllocationFailure(reason, message, ""));
    }

    /** Adds the Service shop/NAME of another class, with an IP of the pool "home" in its status. */
    void serviceOfClass(String name, String loadBalancerClass, String ip) {
        UnmanagedService service =
                new UnmanagedService(new ServiceKey("shop", name), "LoadBalancer", loadBalancerClass);
        unmanaged.put(service.key(), service);
        List<IgnoredRequests.UnmanagedIp> ips = new ArrayList<>(ignored.unmanagedIps());
        ips.add(new IgnoredRequests.UnmanagedIp(service, IpAddress.parse(ip), "home"));
        ignored = new IgnoredRequests(ignored.otherClass(), ignored.externalIps(), ips);
    }

    void moved(String name, String from, String to, String cause, long silentMillis) {
        events.addFirst(new EventInfo(
                now,
                false,
                "Service",
                "shop/" + name,
                uid,
                false,
                "nodeAssigned",
                "announcing from node \"" + to + "\"",
                Optional.of(new EventInfo.NodeChange(from, to, cause, silentMillis))));
    }

    /** Observes the cluster, and then lets the grace period pass. */
    void waitForGracePeriod() {
        var _ = diagnose();
        now = now.plus(Diagnosis.GRACE_PERIOD);
    }

    /** Returns each problem as {@code level id}. */
    public List<String> problems() {
        return diagnose().problems().stream()
                .map(problem -> problem.level() + " " + problem.id())
                .toList();
    }

    /** Returns the ID of each note. */
    List<String> notes() {
        return Problem.ids(diagnose().notes());
    }

    public Output run(String command) {
        try {
            URI target = new URI(command + (command.contains("?") ? "&" : "?") + "exit=true");
            InMemoryExchange exchange = new InMemoryExchange("GET", target, "localhost");
            new StatusHandler(this).at(target.getPath()).orElseThrow().handle(exchange);
            return new Output(exchange.text().charAt(0) - '0', exchange.text().substring(2));
        } catch (IOException | URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public ClusterSnapshot cached() {
        Map<ServiceKey, List<Announcement>> announcements = new HashMap<>();
        Map<ServiceKey, List<BgpState.Route>> routes = new HashMap<>();
        Map<ServiceKey, EndpointInfo> endpoints = new HashMap<>();
        List<ServiceInfo> infos = new ArrayList<>();
        services.forEach((key, service) -> {
            infos.add(service.build(key));
            announcements.put(key, service.announcements);
            routes.put(key, service.routes);
            endpoints.put(
                    key,
                    new EndpointInfo(
                            new Endpoints(!service.endpoints.isEmpty(), service.endpoints),
                            service.unreadyEndpoints,
                            service.hasPods,
                            service.endpointPorts,
                            service.endpointFamilies,
                            service.endpoints.stream()
                                    .collect(Collectors.toMap(node -> node, _ -> service.podsPerNode))));
        });
        Map<String, SpeakerReport> built = new TreeMap<>();
        reports.forEach((node, report) -> built.put(node, report.build(node)));
        Map<String, NodeFacts> facts = new HashMap<>();
        nodes.forEach((name, node) -> facts.put(
                name,
                new NodeFacts(
                        name,
                        node.view().labels(),
                        node.isReady() && !node.view().unschedulable())));
        boolean hasServices = !unloaded.contains(Topic.SERVICES);
        boolean hasAnnouncers = !unloaded.contains(Topic.SPEAKER_PODS) && !unloaded.contains(Topic.ADVERTISEMENTS);
        return new ClusterSnapshot(
                now,
                new ClusterSnapshot.Installation(
                        "1.0.0",
                        "metallb-system",
                        "",
                        namespaceLabels,
                        new ImageArchitectures(List.of("amd64")),
                        readinessProblems,
                        "",
                        valuesObjects,
                        poolError,
                        invalidPools,
                        unloaded,
                        apiUnreachableSince),
                unloaded.contains(Topic.NODES) ? Map.of() : nodes,
                unloaded.contains(Topic.SPEAKER_PODS) ? Map.of() : speakers,
                unloaded.contains(Topic.NODES) || unloaded.contains(Topic.SPEAKER_REPORTS) ? Map.of() : built,
                new Config(hasServices ? pools : List.of(), hasAnnouncers ? advertisements : List.of()),
                Map.of("home", usage),
                owned,
                namespaces,
                hasServices ? infos : List.of(),
                ignored,
                Optional.of(new Announcers(facts, speakers.keySet(), advertisements))
                        .filter(_ -> hasAnnouncers),
                isWatched
                        ? new OnDemandState(
                                true,
                                announcements,
                                key -> Optional.of(endpoints.getOrDefault(key, EndpointInfo.NONE)),
                                new BgpState(peers, bgpAdvertisements, sessions, routes, START),
                                events,
                                polled,
                                gaps)
                        : OnDemandState.NOT_WATCHED);
    }

    @Override
    public Diagnosis diagnose() {
        Diagnosis diagnosis = Diagnosis.of(cached(), observedSince);
        observedSince = diagnosis.observedSince();
        return diagnosis;
    }

    @Override
    public Overview overview(String revision) {
        tracker.update(diagnose());
        return tracker.since(revision, now);
    }

    @Override
    public Set<Topic> unloaded() {
        return unloaded;
    }

    @Override
    public List<EventInfo> events(ServiceKey service) {
        return events.stream()
                .filter(event -> event.object().equals(service.toString()))
                .toList();
    }

    @Override
    public Optional<UnmanagedService> unmanaged(ServiceKey service) {
        return Optional.ofNullable(unmanaged.get(service));
    }
}
