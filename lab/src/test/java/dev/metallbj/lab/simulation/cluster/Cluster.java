package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.election.ServiceView;
import dev.metallbj.lab.simulation.network.Client;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import dev.metallbj.speaker.membership.SpeakerPod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds a cluster from a {@link Layout} and a seed, and offers the changes that a user can make through the API. */
public final class Cluster {
    private static final int FIRST_SERVICE_HOST = 120;
    private static final int LAST_SERVICE_HOST = 249;
    private static final int API_SERVER_HOST = 250;

    private final Layout layout;
    private final Scheduler scheduler;
    private final Timeline timeline;
    private final SplittableRandom random;
    private final List<Segment> segments = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<SpeakerPod> speakerPods = new ArrayList<>();
    private final GossipNetwork gossipNetwork;
    private final ApiServer api;
    private final Config config;
    private final ControlPlane controlPlane;
    private final HomeController controller;

    /** The speakers start within the first second. */
    public Cluster(Layout layout, Scheduler scheduler, Timeline timeline, SplittableRandom random) {
        this.layout = layout;
        this.scheduler = scheduler;
        this.timeline = timeline;
        this.random = random;
        for (int index = 0; index < (layout.has(Layout.Option.TWO_NETWORKS) ? 2 : 1); index++) {
            segments.add(new Segment(scheduler, timeline, index, random.nextLong()));
        }
        if (layout.has(Layout.Option.ISOLATED_PORTS)) {
            segments.get(1).isolateNodes();
        }
        if (layout.has(Layout.Option.ARP_INSPECTION)) {
            segments.forEach(Segment::dropStandInReplies);
        }
        gossipNetwork = new GossipNetwork(scheduler);
        api = new ApiServer(segments.getFirst().addPort("api", API_SERVER_HOST, false));
        config = createConfig();
        for (int number = 1; number <= 2; number++) {
            clients.add(new Client(
                    scheduler, serviceSegment().addPort("client" + number, API_SERVER_HOST + number, false)));
        }
        IntStream.rangeClosed(1, layout.nodes()).forEach(this::addNode);
        controlPlane = new ControlPlane(this);
        controller = new HomeController(this);
        controlPlane.sync();
    }

    private Config createConfig() {
        Segment segment = serviceSegment();
        List<IpRange> ranges = layout.families().stream()
                .map(family -> new IpRange(
                        segment.address(family, FIRST_SERVICE_HOST), segment.address(family, LAST_SERVICE_HOST)))
                .toList();
        List<String> interfaces = layout.has(Layout.Option.NAMED_INTERFACE) ? List.of(segment.name()) : List.of();
        return new Config(
                List.of(new Pool("pool", Map.of(), ranges, true, false, Optional.empty())),
                List.of(new Layer2Advertisement(
                        "all", List.of(), List.of(), List.of(), interfaces, List.of(), List.of())));
    }

    private void addNode(int number) {
        boolean isOlder = number > layout.nodes() - layout.olderSpeakers();
        Node node = new Node(this, number, isOlder ? layout.olderRules() : RuleNegotiation.NEWEST, random.split());
        nodes.add(node);
        gossipNetwork.add(node);
        List<IpAddress> addresses =
                List.of(node.address(), node.managementPort().address(IpFamily.IPV6));
        speakerPods.add(new SpeakerPod(node.name(), addresses, ""));
        api.update(api.state().withNode(new NodeView(node.name(), Map.of(), false, false, addresses)));
        scheduler.after(random.nextLong(Scheduler.SECOND), node::startSpeaker);
    }

    /** Creates the Services, with the homes that the controller chooses. The clients begin to use them. */
    public void createServices() {
        int firstHost = random.nextInt(FIRST_SERVICE_HOST, LAST_SERVICE_HOST - layout.services());
        for (int host = firstHost; host < firstHost + layout.services(); host++) {
            int number = host;
            String key = "default/s" + host;
            boolean isLocal = host - firstHost < layout.localServices();
            List<IpAddress> ips = layout.families().stream()
                    .map(family -> serviceSegment().address(family, number))
                    .toList();
            List<String> names = nodes.stream().map(Node::name).collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(names, random);
            controlPlane
                    .pods(key)
                    .addAll(names.subList(
                            0, isLocal ? random.nextInt(1, Math.min(4, names.size() + 1)) : names.size()));
            ServiceView service = new ServiceView(
                    "default",
                    "s" + host,
                    Map.of(),
                    isLocal ? ServiceView.TrafficPolicy.LOCAL : ServiceView.TrafficPolicy.CLUSTER,
                    false,
                    ips,
                    controlPlane.endpoints(key));
            api.update(api.state().withService(service.withHome(controller.place(service))));
            clients.forEach(client -> ips.forEach(client::use));
        }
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

    /** The segment of the pool and the clients. */
    public Segment serviceSegment() {
        return segments.getLast();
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

    public List<Segment> segments() {
        return segments;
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

    GossipNetwork gossipNetwork() {
        return gossipNetwork;
    }

    List<SpeakerPod> speakerPods() {
        return speakerPods;
    }
}
