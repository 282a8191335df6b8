package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Gateway;
import dev.metallbj.lab.simulation.network.Network;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.text.EventReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds a cluster from a {@link Layout} and a seed, and offers the changes that a user can make through the API. */
public final class Cluster {
    /** Faults begin after this time. It exceeds the 10 s for which a new speaker defers to the others' rule set. */
    public static final long WARM_UP_TIME = 14 * Scheduler.SECOND;

    private static final int FIRST_SERVICE_HOST = 120;
    private static final int LAST_SERVICE_HOST = 249;
    private static final int API_SERVER_HOST = 250;
    private static final int GATEWAY_HOST = 254;

    private final Layout layout;
    private final Optional<Reference> reference;
    private final Scheduler scheduler;
    private final Timeline timeline;
    private final SplittableRandom random;
    private final Map<Network, Segment> segments = new EnumMap<>(Network.class);
    private final Segment serviceSegment;
    private final Optional<Gateway> gateway;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<MacAddress, Node> nodesByMac = new HashMap<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<SpeakerPod> speakerPods = new ArrayList<>();
    private final Map<IpAddress, List<String>> servicesByIp = new HashMap<>();
    private final GossipNetwork gossipNetwork;
    private final ApiServer api;
    private final ControlPlane controlPlane;
    private final HomeController controller;
    private Config config;
    private Consumer<Warning> warningListener = _ -> {};

    /**
     * Makes all nodes run the model of MetalLB's speaker.
     *
     * @param firstChoices for each Service, the node that wins the election while it is a candidate. The others rank by
     *     MetalLB's hash. This gives an IP the same node in both runs of a history.
     * @param variant selects the speakers' random numbers, and so the timing of gossip
     */
    public record Reference(Map<String, String> firstChoices, int variant) {}

    /** A Warning Event from the speaker on this node. */
    public record Warning(Node node, EventReason reason, String message) {}

    /** The speakers start within the first second. */
    public Cluster(
            Layout layout,
            Optional<Reference> reference,
            Scheduler scheduler,
            Timeline timeline,
            SplittableRandom random) {
        this.layout = layout;
        this.reference = reference;
        this.scheduler = scheduler;
        this.timeline = timeline;
        this.random = random;
        long networkSeed = random.nextLong();
        for (Network network : layout.networks()) {
            segments.put(network, createSegment(network, networkSeed));
        }
        serviceSegment = segment(layout.serviceNetwork());
        boolean isUnrouted = layout.has(Layout.Option.NO_GATEWAY)
                || layout.has(Layout.Option.NO_ADDRESS) && layout.has(Layout.Option.TWO_NETWORKS);
        gateway = (isUnrouted
                        ? Optional.of(segment(Network.ETH0)).filter(segment -> !segment.equals(serviceSegment))
                        : Optional.of(serviceSegment))
                .map(segment -> new Gateway(scheduler, segment.addHost("gateway", GATEWAY_HOST)));
        gossipNetwork = new GossipNetwork(scheduler);
        config = createConfig();
        for (int number = 1; number <= 2; number++) {
            clients.add(new Client(scheduler, serviceSegment().addHost("client" + number, API_SERVER_HOST + number)));
        }
        IntStream.rangeClosed(1, layout.nodes()).forEach(this::addNode);
        api = new ApiServer(
                layout.has(Layout.Option.API_ON_NODE)
                        ? node(1).managementPort()
                        : segment(Network.ETH0).addHost("api", API_SERVER_HOST));
        api.watch(() -> nodes.forEach(Node::syncProxy));
        nodes.forEach(this::register);
        controlPlane = new ControlPlane(this);
        controller = new HomeController(this);
        controlPlane.sync();
    }

    private Segment createSegment(Network network, long seed) {
        Segment segment = new Segment(scheduler, timeline, network, seed);
        boolean isVlan = layout.has(Layout.Option.SHARED_MAC);
        if (isVlan) {
            segment.makeVlan();
        }
        if (network == Network.BR0 || (network == Network.ETH1 && layout.has(Layout.Option.ISOLATED_PORTS))) {
            segment.isolateNodes();
        }
        if (layout.has(Layout.Option.ARP_INSPECTION) && (!isVlan || network == layout.serviceNetwork())) {
            segment.dropStandInReplies();
        }
        if (network == Network.ETH1 && layout.has(Layout.Option.NO_ADDRESS)) {
            segment.omitNodeAddresses();
        }
        if (layout.has(Layout.Option.FLOATING_IP)) {
            segment.addFloatingIps();
        }
        return segment;
    }

    private Config createConfig() {
        Segment segment = serviceSegment();
        List<IpRange> ranges = layout.families().stream()
                .map(family -> new IpRange(
                        segment.address(family, FIRST_SERVICE_HOST), segment.address(family, LAST_SERVICE_HOST)))
                .toList();
        List<String> interfaces = layout.has(Layout.Option.NAMED_INTERFACE)
                ? List.of(segment.network().toString())
                : List.of();
        segments.values().forEach(any -> any.setPool(ranges));
        return new Config(
                List.of(new Pool("pool", Map.of(), ranges, true, false, Optional.empty())),
                List.of(new Layer2Advertisement(
                        "all", List.of(), List.of(), List.of(), interfaces, List.of(), List.of())));
    }

    private void addNode(int number) {
        Node node = new Node(this, number, random.split());
        nodes.add(node);
        gossipNetwork.add(node);
        node.ports().stream()
                .filter(port -> port.segment().equals(serviceSegment))
                .forEach(port -> {
                    nodesByMac.put(port.mac(), node);
                    nodesByMac.put(port.alias(), node);
                });
        scheduler.after(random.nextLong(Scheduler.SECOND), node::startSpeaker);
    }

    private void register(Node node) {
        List<IpAddress> addresses =
                List.of(node.address(), node.managementPort().address(IpFamily.IPV6));
        if (layout.hasSpeaker(node.number())) {
            speakerPods.add(new SpeakerPod(node.name(), addresses, ""));
        }
        api.update(api.state().withNode(new NodeView(node.name(), Map.of(), false, false, addresses)));
    }

    /** Creates the Services, with the homes that the controller chooses. The clients begin to use them. */
    public void createServices() {
        int firstHost = random.nextInt(FIRST_SERVICE_HOST, LAST_SERVICE_HOST - layout.services());
        for (int host = firstHost; host < firstHost + layout.services(); host++) {
            int number = host;
            List<IpAddress> ips = layout.families().stream()
                    .map(family -> serviceSegment().address(family, number))
                    .toList();
            List<String> names =
                    speakerPods.stream().map(SpeakerPod::node).collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(names, random);
            if (host == firstHost && layout.has(Layout.Option.SHARED_IP)) {
                createService("s" + host, TrafficPolicy.LOCAL, true, ips, names.subList(0, 2));
                createService("sharer", TrafficPolicy.LOCAL, true, ips, names.subList(1, Math.min(3, names.size())));
            } else if (host - firstHost < layout.localServices()) {
                int pods = random.nextInt(1, Math.min(4, names.size() + 1));
                createService("s" + host, TrafficPolicy.LOCAL, false, ips, names.subList(0, pods));
            } else if (layout.has(Layout.Option.NODE_WITHOUT_SPEAKER)) {
                createService(
                        "s" + host,
                        TrafficPolicy.CLUSTER,
                        false,
                        ips,
                        List.of(nodes.getLast().name()));
            } else {
                int pods = layout.has(Layout.Option.FEW_PODS) ? 1 + host % 2 : names.size();
                createService("s" + host, TrafficPolicy.CLUSTER, false, ips, names.subList(0, pods));
            }
            clients.forEach(client -> ips.forEach(client::use));
        }
    }

    private void createService(
            String name, TrafficPolicy policy, boolean sharesIp, List<IpAddress> ips, List<String> pods) {
        String key = "default/" + name;
        controlPlane.pods(key).addAll(pods);
        ips.forEach(
                ip -> servicesByIp.computeIfAbsent(ip, _ -> new ArrayList<>()).add(key));
        ServiceView service =
                new ServiceView("default", name, Map.of(), policy, sharesIp, ips, controlPlane.endpoints(key));
        String first = servicesOf(ips.getFirst()).getFirst();
        Optional<HomeNode> home = first.equals(key)
                ? controller.place(service)
                : api.state().service(first).home();
        api.update(api.state().withService(service.withHome(home)));
        if (pods.size() < nodes.size() || policy == TrafficPolicy.LOCAL) {
            timeline.add(ips + " of " + policy + " Service " + key + " has Pods on " + pods);
        }
    }

    /** The Services that have the IP, in the order of their names. */
    public List<String> servicesOf(IpAddress ip) {
        return Objects.requireNonNull(servicesByIp.get(ip));
    }

    /** Changes a Node object. */
    public void editNode(Node node, UnaryOperator<NodeView> edit) {
        api.update(api.state().withNode(edit.apply(api.state().node(node.name()))));
    }

    public void setHome(String service, String node) {
        timeline.add("home of " + service + " is " + node);
        ApiState state = api.state();
        api.update(
                state.withService(state.service(service).withHome(Optional.of(new HomeNode(node, state.revision())))));
    }

    /** The node with this number, counted from 1. */
    public Node node(int number) {
        return nodes.get(number - 1);
    }

    /** The node with this name. */
    public Node node(String name) {
        return node(Integer.parseInt(name.substring(1)));
    }

    /** The node to which this MAC address leads on the clients' segment. */
    public Optional<Node> nodeOf(MacAddress mac) {
        return Optional.ofNullable(nodesByMac.get(mac));
    }

    /** Whether the nodes run the model of MetalLB. */
    public boolean isReference() {
        return reference.isPresent();
    }

    /** The segment of the pool and the clients. */
    public Segment serviceSegment() {
        return serviceSegment;
    }

    public Layout layout() {
        return layout;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public Timeline timeline() {
        return timeline;
    }

    public Segment segment(Network network) {
        return Objects.requireNonNull(segments.get(network), () -> "the layout has no " + network);
    }

    /** The nodes' default gateway. */
    public Optional<Gateway> gateway() {
        return gateway;
    }

    public boolean isInPool(IpAddress ip) {
        return config.pools().getFirst().ranges().stream().anyMatch(range -> range.contains(ip));
    }

    public void onWarning(Consumer<Warning> listener) {
        warningListener = listener;
    }

    void emit(Warning warning) {
        warningListener.accept(warning);
    }

    Optional<Reference> reference() {
        return reference;
    }

    public List<Node> nodes() {
        return nodes;
    }

    public List<Client> clients() {
        return clients;
    }

    public ApiServer api() {
        return api;
    }

    public ControlPlane controlPlane() {
        return controlPlane;
    }

    public HomeController controller() {
        return controller;
    }

    Config config() {
        return config;
    }

    /** Replaces the pool and its advertisement. Call it before the speakers start. */
    void setConfig(Config newConfig) {
        config = newConfig;
    }

    GossipNetwork gossipNetwork() {
        return gossipNetwork;
    }

    List<SpeakerPod> speakerPods() {
        return speakerPods;
    }
}
